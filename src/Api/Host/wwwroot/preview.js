// On a wide screen, shows a step's paper beside its form and renews it after each save of the draft.
// Without this script, and on a phone, a button leads to the page of the preview.

/** @typedef {HTMLTextAreaElement | HTMLInputElement} Box */

const boxes = '.passage textarea, .blanks [name]';
const wide = matchMedia('(min-width: 1200px)');
const pane = document.querySelector('[data-preview]');
const form = pane?.parentElement?.querySelector('form');

/** Counts the requests, so that a slow answer cannot replace a newer one. */
let asked = 0;

/** The paper was not renewed, because the user was writing in it. */
let isBehind = false;

/**
 * The outcome whose fold is open, or else that of the main button.
 * @param {HTMLFormElement} form
 */
function outcomeOf(form) {
  const opened = form.querySelector('.ending[open] [name=outcome]') ?? form.querySelector('[name=straight]');
  return opened?.getAttribute('value') ?? null;
}

/**
 * The step's form holds the words of a passage or a blank in a hidden field. An empty one means the standard words.
 * A blank that stands for a field of the form goes into that field.
 * @param {HTMLFormElement} form
 * @param {Box} box
 */
function fieldOf(form, box) {
  return /** @type {HTMLInputElement | null} */ (form.elements.namedItem(box.name.replace(/^fill\./, 'f.')));
}

/**
 * The step's name is the page's only main heading, so a paper's title ranks below it.
 * @param {HTMLHeadingElement} title
 */
function demote(title) {
  const lower = Object.assign(document.createElement('h2'), { className: 'title' });
  lower.append(...title.childNodes);
  title.replaceWith(lower);
}

/**
 * The form shows some of the paper's blanks as its own fields. They are not asked for twice.
 * @param {HTMLFormElement} form
 * @param {Element} papers
 */
function removeBlanksInSight(form, papers) {
  for (const box of /** @type {NodeListOf<Box>} */ (papers.querySelectorAll('.blanks [name^="fill."]'))) {
    if (fieldOf(form, box)?.closest('details:not([open])') === null) box.closest('.field')?.remove();
  }
  if (!papers.querySelector('.blanks .field')) papers.querySelector('.blanks')?.remove();
}

async function renew() {
  if (!pane || !form || !wide.matches) return;
  const request = ++asked;
  const outcome = outcomeOf(form);
  const query = outcome === null ? '' : `?outcome=${encodeURIComponent(outcome)}`;
  pane.setAttribute('aria-busy', 'true');
  const page = await fetch(`${pane.getAttribute('data-preview')}${query}`)
    .then((answer) => answer.text())
    .catch(() => '');
  const papers = new DOMParser().parseFromString(page, 'text/html').querySelector('[data-papers]');
  if (request !== asked) return;
  pane.removeAttribute('aria-busy');
  if (!papers) return;
  isBehind = pane.querySelector(':focus')?.matches(boxes) === true;
  if (isBehind) return;
  // words that are not saved yet stay
  for (const box of /** @type {NodeListOf<Box>} */ (papers.querySelectorAll(boxes))) {
    const field = fieldOf(form, box);
    if (field) box.value = field.value.replace(/^……$/, '') || box.placeholder;
  }
  removeBlanksInSight(form, papers);
  papers.querySelectorAll('h1').forEach(demote);
  pane.replaceChildren(...papers.children);
  pane.toggleAttribute('hidden', pane.childElementCount === 0);
}

/**
 * @param {HTMLFormElement} form
 * @param {Box} box
 */
function copyToForm(form, box) {
  const field =
    fieldOf(form, box) ??
    form.appendChild(Object.assign(document.createElement('input'), { type: 'hidden', name: box.name }));
  field.value = box.value === box.placeholder ? '' : box.value;
  form.dispatchEvent(new Event('input'));
}

/**
 * The browser prints the paragraphs that lie beside the box.
 * @param {HTMLTextAreaElement} box
 */
function copyToPrint(box) {
  const printed = box.parentElement?.lastElementChild;
  const first = printed?.firstElementChild;
  if (!printed || !first) return;
  const lines = (box.value.trim() || box.placeholder).split('\n').filter((line) => line.trim() !== '');
  if (lines.length === 0) lines.push('');
  printed.replaceChildren(...lines.map((line) => Object.assign(first.cloneNode(), { textContent: line })));
}

document.addEventListener('input', ({ target }) => {
  if (!(target instanceof HTMLTextAreaElement || target instanceof HTMLInputElement) || !target.matches(boxes)) return;
  if (target instanceof HTMLTextAreaElement && target.closest('.passage')) copyToPrint(target);
  if (form) copyToForm(form, target);
});
form?.addEventListener('kept', () => void renew());
form?.addEventListener(
  'toggle',
  ({ target }) => {
    if (target instanceof Element && target.matches('.ending')) void renew();
  },
  { capture: true },
);
pane?.addEventListener('focusout', () => {
  if (isBehind) void renew();
});
wide.addEventListener('change', () => void renew());
void renew();
