// Reads the numbers in a form while they are typed, as the host will read them.
import { readNumber } from '../../../Designer/model/typedNumber';

type Box = { readonly value: string } | null | undefined;

const language = document.documentElement.lang === 'en' ? 'en' : 'vi';

/** Gives null for a box that is missing or empty, or that the host would refuse. */
export const numberIn = (box: Box, isWhole = false): number | null =>
  readNumber(box?.value ?? '', language, isWhole) ?? null;

/** A count is whole and not negative. */
export function countIn(box: Box): number | null {
  const count = numberIn(box, true);
  return count !== null && count >= 0 ? count : null;
}
