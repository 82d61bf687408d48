// The one reader of typed numbers in the browser, for the designer and the portal. The host has the same reader (`TypedNumber`).
// Both are tested against `tests/Examples/numbers.json`.

// The portal bundles this file too, so it imports nothing of the designer.
type Language = 'vi' | 'en';

export type NumberProblem = 'NotANumber' | 'WrongGroups' | 'Unclear' | 'NotWhole';

const Currency = String.raw`\s*(?:đ|₫|đồng|dong|vnd|vnđ)?`;
const Grouped = String.raw`[1-9]\d{0,2}(?<group>[.,\s])\d{3}(?<more>(?:\k<group>\d{3})*)`;
const Parts = new RegExp(
  String.raw`^(?:\+|(?<minus>[-−]))?(?<whole>${Grouped}|\d+|(?=[.,]))(?:(?<point>[.,])(?<decimals>\d+))?${Currency}$`,
  'i',
);
const SeparatedDigits = new RegExp(String.raw`^[-+−]?\d+(?:[.,\s]\d+)+${Currency}$`, 'i');
const FullWidthSigns = /[\uff01-\uff5e]/g;
const GroupLength = 3;

const groupSigns = { vi: '.', en: ',' } as const;

const isZero = (digits: string): boolean => !/[1-9]/.test(digits);

/** Reads a number as a person typed it, or says why it cannot be read. */
export function parseNumber(typed: string, language: Language, isWhole = false): number | NumberProblem {
  const text = typed
    .normalize()
    .replace(FullWidthSigns, (sign) => sign.normalize('NFKC'))
    .trim();
  const parts = Parts.exec(text)?.groups;
  if (parts === undefined) return SeparatedDigits.test(text) ? 'WrongGroups' : 'NotANumber';
  const { minus, whole = '', group, more, point, decimals } = parts;
  const number = Number(`${minus === undefined ? '' : '-'}${whole.replace(/\D/g, '')}.${decimals ?? '0'}`);
  if (decimals === undefined) {
    const couldBeDecimals = !isWhole && (group === '.' || group === ',') && more === '';
    return couldBeDecimals && group !== groupSigns[language] ? 'Unclear' : number;
  }
  if (group === point) return 'WrongGroups';
  // 1500.000 may be a million and a half that lacks its first separator
  if (decimals.length % GroupLength === 0 && !isZero(whole)) return 'Unclear';
  if (!isWhole) return number;
  if (!isZero(decimals)) return 'NotWhole';
  // accounts write 1,500.00, but 500.00 may be half a million that lacks a zero
  return group !== undefined && decimals.length < GroupLength ? number : 'Unclear';
}

/** Returns undefined for a text that is not a number, or that could be two different numbers. */
export function readNumber(typed: string, language: Language, isWhole = false): number | undefined {
  const read = parseNumber(typed, language, isWhole);
  return typeof read === 'number' ? read : undefined;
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
