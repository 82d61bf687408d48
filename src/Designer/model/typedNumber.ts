import type { Language } from './text';

const Grouped = String.raw`[1-9]\d{0,2}(?<group>[.,\s])\d{3}(?<more>(?:\k<group>\d{3})*)`;
const Parts = new RegExp(
  String.raw`^(?:\+|(?<minus>[-−]))?(?<whole>${Grouped}|\d+|(?=[.,]))(?:(?<point>[.,])(?<decimals>\d+))?\s*(?:đ|₫|đồng|dong|vnd|vnđ)?$`,
  'i',
);

const groupSigns = { vi: '.', en: ',' } as const;

/**
 * Reads a number as a person typed it. It gives nothing for a text that is no number, or that could be two different numbers.
 * The host has the same reader (`TypedNumber`). Both are tested against `tests/Examples/numbers.json`.
 */
export function readNumber(typed: string, language: Language, isWhole = false): number | undefined {
  const parts = Parts.exec(typed.normalize('NFKC').trim())?.groups;
  if (parts === undefined) return undefined;
  const { minus, whole = '', group, more, point, decimals = '0' } = parts;
  if (group !== undefined && group === point) return undefined;
  const couldBeDecimals = (group === '.' || group === ',') && point === undefined && more === '';
  if (couldBeDecimals && !isWhole && group !== groupSigns[language]) return undefined;
  if (whole === '' && point === undefined) return undefined;
  return Number(`${minus === undefined ? '' : '-'}${whole.replace(/\D/g, '')}.${decimals}`);
}

/** Longer numbers are easier to check with separators. A year has none. */
const LeastGrouped = 10_000;

/** The text of an input. `readNumber` reads it back. */
export function writeNumber(number: number, language: Language): string {
  const useGrouping = Math.abs(number) >= LeastGrouped;
  const text = number.toLocaleString(language, { useGrouping, maximumFractionDigits: 10 });
  // exactly three decimals would look like thousands
  return readNumber(text, language) === number ? text : `${text}0`;
}
