// On a phone a long form is shown part by part. It stays one form: every part is saved and sent with the others.
// The last part is what follows the fields: the papers, the outcome and the button that sends.

/**
 * @param {HTMLFormElement} form
 * @param {Element} way the bar with the two buttons
 */
function showInParts(form, way) {
  const parts = [...form.querySelectorAll('.part')];
  const back = way.querySelector('[data-back]');
  const next = way.querySelector('[data-next]');
  let current = 0;

  /** @param {number} index */
  function show(index) {
    current = index;
    const isLast = index === parts.length;
    form.setAttribute('data-part', isLast ? 'last' : 'fields');
    parts.forEach((part, at) => part.classList.toggle('is-current', at === index));
    back?.toggleAttribute('hidden', index === 0);
    next?.toggleAttribute('hidden', isLast);
    way.querySelector('[data-position]')?.replaceChildren([index + 1, parts.length + 1].join('/'));
  }

  /** @param {number} step */
  function turn(step) {
    show(current + step);
    const top = parts[current] ?? back;
    if (top instanceof HTMLElement) top.focus({ preventScroll: true });
    form.scrollIntoView();
  }

  /**
   * Shows the part with the field that an address names, or else the part with the first error.
   * @param {string} hash
   */
  function reveal(hash) {
    const named = document.getElementById(hash.slice(1));
    const field = form.contains(named) ? named : form.querySelector('.wrong');
    const index = field ? parts.findIndex((part) => part.contains(field)) : current;
    show(index < 0 ? parts.length : index);
    named?.scrollIntoView();
  }

  back?.addEventListener('click', () => {
    turn(-1);
  });
  next?.addEventListener('click', () => {
    turn(1);
  });
  document.querySelector('.errors')?.addEventListener('click', ({ target }) => {
    if (target instanceof HTMLAnchorElement) reveal(target.hash);
  });
  reveal(location.hash);
}

const partWay = document.querySelector('.part-way');
const longForm = partWay?.closest('form');
if (partWay && longForm && matchMedia('(max-width: 40rem)').matches) showInParts(longForm, partWay);
