// The ballots of a sheet: one tap gives a row all its votes, and an exception is then taken from those votes.
import { countIn } from '../../Browser/forms/numbers';

/** @param {Element} row */
const boxesOf = (row) => [...row.querySelectorAll('input')].filter((box) => box.matches('[data-grade]:enabled'));

/** @param {Element} row */
const isCounted = (row) => boxesOf(row).some((box) => box.value.trim() !== '');

/** @param {Element} row */
function usualBoxOf(row) {
  const grade = row.querySelector('[data-usual]')?.getAttribute('data-usual');
  return boxesOf(row).find((box) => box.dataset['grade'] === grade);
}

/**
 * The valid ballots of a row: its own count, or else the most exact count of the meeting.
 * @param {Element} row
 */
function validOf(row) {
  const shared = ['valid', 'collected', 'issued', 'present'].map((count) => `[name='f.${count}']`);
  const boxes = [row.querySelector("[name$='.valid']"), ...shared.map((selector) => document.querySelector(selector))];
  const counts = boxes.map((box) => (box instanceof HTMLInputElement ? countIn(box) : null));
  return counts.find((count) => count !== null) ?? null;
}

/**
 * Whether the row's ballots can be shared out: their number is known, and no more than those who count.
 * @param {Element} row
 */
function hasPossibleCount(row) {
  const valid = validOf(row);
  const base = row.querySelector('[data-base]')?.getAttribute('data-base');
  return valid !== null && valid <= Number(base ?? valid);
}

/** @param {Element} row */
const isSplit = (row) => boxesOf(row).some((box) => box !== usualBoxOf(row) && !/^0?$/.test(box.value.trim()));

/** The rows in which the user has given all votes to the usual grade. An empty row is never filled in by itself. */
const filledRows = new WeakSet();

/** @param {Element} row */
const isUnanimous = (row) => isCounted(row) && !isSplit(row) && countIn(usualBoxOf(row)) === validOf(row);

/** @param {Element} row */
function giveRestToUsualGrade(row) {
  const usual = usualBoxOf(row);
  const valid = validOf(row);
  if (!usual || valid === null) return;
  const others = boxesOf(row).filter((box) => box !== usual);
  const rest = others.reduce((left, box) => left - (countIn(box) ?? 0), valid);
  usual.value = rest > 0 ? String(rest) : '';
}

/** @param {HTMLTableElement} table */
function followBallots(table) {
  const rows = [...table.querySelectorAll('tr[data-ballot]')];
  for (const row of rows.filter(isUnanimous)) filledRows.add(row);
  const total = document.querySelector('[data-entered]');
  const showTotal = () => {
    const words = total?.getAttribute('data-entered') ?? '';
    const entered = rows.filter(isCounted).length;
    total?.replaceChildren(words.replace('{entered}', String(entered)).replace('{all}', String(rows.length)));
  };

  document.addEventListener('click', (event) => {
    const button = event.target instanceof Element && event.target.closest('[data-usual], [data-usual-votes]');
    if (!button) return;
    const own = button.closest('tr');
    const unanimous = (own ? [own] : rows).filter((row) => !isSplit(row));
    // without a possible number the form is posted, and the server says what is wrong
    if (!unanimous.every(hasPossibleCount)) return;
    event.preventDefault();
    for (const row of unanimous) {
      giveRestToUsualGrade(row);
      filledRows.add(row);
    }
    table.dispatchEvent(new Event('input', { bubbles: true }));
  });
  table.addEventListener('input', ({ target }) => {
    const row = target instanceof HTMLInputElement && target.matches('[data-grade]') ? target.closest('tr') : null;
    if (row && usualBoxOf(row) === target) filledRows.delete(row);
    if (row && filledRows.has(row)) giveRestToUsualGrade(row);
    showTotal();
  });
  showTotal();
}

const ballots = document.querySelector('table[data-ballots]');
if (ballots instanceof HTMLTableElement) followBallots(ballots);
