// Saves taps and page loads on a step's form. Without this script each of its buttons posts the form, with the same result.

/** @param {Element} input */
const announce = (input) => input.dispatchEvent(new Event('input', { bubbles: true }));

/** @param {HTMLElement} button */
function enterDay(button) {
  const box = button.parentElement?.querySelector('input');
  if (!box) return;
  box.value = button.dataset['day'] ?? '';
  announce(box);
}

/**
 * The button's value lists what it enters: "fill:issued=17,valid=17".
 * @param {HTMLButtonElement} button
 */
function enterValues(button) {
  for (const input of button.value.slice('fill:'.length).split(',')) {
    const [path, value = ''] = input.split('=');
    const box = button.form?.elements.namedItem(`f.${path}`);
    if (!(box instanceof HTMLInputElement)) continue;
    if (box.type === 'checkbox') box.checked = true;
    else box.value = value;
    announce(box);
  }
}

/** Marks the likely day that a date box holds. */
function markChosenDays() {
  for (const button of document.querySelectorAll('[data-day]')) {
    const typed = button.parentElement?.querySelector('input')?.value;
    button.ariaPressed = String(typed === button.getAttribute('data-day'));
  }
}

/** @param {HTMLElement} button */
function tickAllPapers(button) {
  for (const box of button.parentElement?.querySelectorAll('input') ?? []) {
    if (box.type === 'checkbox') box.checked = true;
  }
  announce(button);
}

/**
 * A short list always has one free line.
 * @param {HTMLSelectElement} chosen
 */
function addFreeLine(chosen) {
  const list = chosen.closest('.short-list');
  const count = list?.querySelector('input');
  const lines = [...(list?.querySelectorAll('select') ?? [])];
  const isFull = lines.length >= Number(list?.getAttribute('data-most'));
  if (!count || isFull || lines.at(-1) !== chosen || chosen.value === '') return;
  const free = /** @type {HTMLSelectElement} */ (chosen.cloneNode(true));
  free.name = chosen.name.replace(/\[\d+\](?=[^[]*$)/, `[${lines.length}]`);
  free.id = `${list?.id}-line-${lines.length}`;
  free.ariaLabel = (chosen.ariaLabel ?? '').replace(/\d+$/, String(lines.length + 1));
  free.value = '';
  chosen.after(free);
  count.value = String(lines.length + 1);
}

/**
 * Shows or removes the fields, papers and outcomes that the saved answers have changed. All others keep what is typed in them.
 * @param {HTMLFormElement} form
 */
async function renewSlots(form) {
  const answer = await fetch(location.pathname).catch(() => null);
  if (!answer?.ok) return;
  const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
  for (const slot of form.querySelectorAll('[data-slot]')) {
    const name = CSS.escape(slot.getAttribute('data-slot') ?? '');
    const renewed = page.querySelector(`[data-slot=${name}]`);
    if (!renewed || renewed.getAttribute('data-state') === slot.getAttribute('data-state')) continue;
    // a field that the server would fold is shown open, so that the user notices it
    const folded = page.querySelector(`[data-field=${name}]`);
    if (folded) renewed.append(...folded.childNodes);
    for (const old of form.querySelectorAll(`[data-field=${name}], [data-words=${name}]`)) old.remove();
    slot.replaceWith(renewed);
  }
  renewRulesOfVote(form, page);
  showScriptButtons();
}

/**
 * The tellers' sums are computed in the browser, from the base and the thresholds in the attributes of their sheet.
 * @param {HTMLFormElement} form
 * @param {Document} page
 */
function renewRulesOfVote(form, page) {
  const sheet = form.querySelector('.tellers');
  const renewed = page.querySelector('.tellers');
  if (!sheet || !renewed) return;
  const changed = [...renewed.attributes].filter(({ name, value }) => sheet.getAttribute(name) !== value);
  for (const { name, value } of changed) sheet.setAttribute(name, value);
  if (changed.length > 0) announce(sheet);
}

function showScriptButtons() {
  for (const button of document.querySelectorAll('[data-all-papers]')) button.removeAttribute('hidden');
}

document.addEventListener('click', (event) => {
  const button = event.target instanceof Element && event.target.closest('[data-day], [data-fill], [data-all-papers]');
  if (!(button instanceof HTMLButtonElement)) return;
  event.preventDefault();
  if (button.hasAttribute('data-day')) enterDay(button);
  else if (button.hasAttribute('data-fill')) enterValues(button);
  else tickAllPapers(button);
});
document.addEventListener('input', ({ target }) => {
  if (target instanceof HTMLSelectElement) addFreeLine(target);
  markChosenDays();
});
document.addEventListener('kept', ({ target }) => {
  if (target instanceof HTMLFormElement && target.hasAttribute('data-follows')) void renewSlots(target);
});
showScriptButtons();
markChosenDays();
