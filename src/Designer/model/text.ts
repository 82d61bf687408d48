import type { JsonObject } from './json';
import { objectOf, stringOf, withValueAt } from './json';

/** A text in both languages. Without English, the Vietnamese text is used. */
export interface Text {
  readonly vi: string;
  readonly en?: string | undefined;
}
export type Language = 'vi' | 'en';

export const text = (vi: string, en?: string): Text => (en === undefined ? { vi } : { vi, en });
export const inLanguage = (words: Text, language: Language): string =>
  language === 'en' && words.en ? words.en : words.vi || words.en || '';

/** A count in English: "1 step", "1,200 steps". Vietnamese has no plural forms. */
export const plural = (count: number, singular: string, several = `${singular}s`): string =>
  `${count.toLocaleString('en-GB')} ${count === 1 ? singular : several}`;

/** Reads the properties `vi` and `en` of an object. */
export const textOf = (value: unknown): Text => {
  const { vi, en } = objectOf(value as JsonObject);
  return { vi: stringOf(vi), en: stringOf(en) || undefined };
};

/** Reads a text of an activity. The Vietnamese is in Elsa's own field, and the English under the same name in `en`. */
export const textIn = (owner: JsonObject, property: string): Text => ({
  vi: stringOf(property === 'displayText' ? objectOf(owner['metadata'])['displayText'] : owner[property]),
  en: stringOf(objectOf(owner['en'])[property]) || undefined,
});

/** An empty text removes the property. */
export function withTextIn<T extends JsonObject>(owner: T, property: string, language: Language, to: string): T {
  if (language === 'en') {
    const changed = withValueAt(owner, ['en', property], to || undefined);
    return Object.keys(objectOf(changed['en'])).length === 0 ? withValueAt(changed, ['en'], undefined) : changed;
  }
  return withValueAt(owner, property === 'displayText' ? ['metadata', 'displayText'] : [property], to || undefined);
}

export const withBothIn = <T extends JsonObject>(owner: T, property: string, { vi, en = '' }: Text): T =>
  withTextIn(withTextIn(owner, property, 'vi', vi), property, 'en', en);

/** Folds accents and case, as every search of the product does: "Đảng uỷ" → "dang uy". */
export const foldAccents = (words: string): string =>
  words.normalize('NFD').replace(/\p{M}/gu, '').replace(/đ/g, 'd').replace(/Đ/g, 'd').toLowerCase();

/** ASCII kebab-case for ids. */
export const kebab = (words: string): string =>
  foldAccents(words)
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-+|-+$/g, '')
    .slice(0, 40)
    .replace(/-+$/, '');

/** Makes a camelCase id for use in paths. Text that is already camelCase stays as it is. */
export const camel = (words: string): string =>
  /^[a-z][A-Za-z0-9]*$/.test(words)
    ? words
    : kebab(words).replace(/-(\w)/g, (_, letter: string) => letter.toUpperCase());

/** Elsa's name for a step id: `tham-dinh` → `ThamDinh`. */
export const pascal = (id: string): string =>
  id
    .split('-')
    .map((word) => word.charAt(0).toUpperCase() + word.slice(1))
    .join('');

/** An id that is not taken: `tham-dinh`, `tham-dinh-2`. */
export function uniqueId(wanted: string, taken: ReadonlySet<string>, separator = '-'): string {
  const base = wanted || 'x';
  for (let number = 1; ; number++) {
    const id = number === 1 ? base : `${base}${separator}${number}`;
    if (!taken.has(id)) return id;
  }
}
