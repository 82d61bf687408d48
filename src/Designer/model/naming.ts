import type { Json } from './json';
import { isObject, listOf } from './json';
import type { Kinds } from './kinds';
import type { Language, Text } from './text';
import { text, textIn, textOf, withBothIn } from './text';
import type { Activity } from './workflow';

const textsIn = (value: Json | undefined): readonly Text[] =>
  isObject(value) ? [textOf(value), ...Object.values(value).flatMap(textsIn)] : listOf(value).flatMap(textsIn);

/** Whether this is still one of the default texts of a new step. */
const isDefault = (name: Text, kinds: Kinds): boolean =>
  [...kinds.values()]
    .flatMap((kind) => [kind.name, ...kind.outcomes.map((outcome) => outcome.label), ...textsIn(kind.initial)])
    .some((given) => given.vi === name.vi && given.en === name.en);

/** Whether somebody has written the text in each language. */
export const isTranslated = (name: Text, kinds: Kinds): boolean =>
  name.en !== undefined && name.en !== name.vi && !isDefault(name, kinds);

/** Applies what somebody typed. If the text is translated, only their language changes. Otherwise both languages show it. */
export function retyped(before: Text, typed: string, language: Language, kinds: Kinds): Text {
  if (isTranslated(before, kinds)) return { ...before, [language]: typed };
  return language === 'en' ? text(typed, typed) : text(typed);
}

export const withTypedName = (step: Activity, typed: string, language: Language, kinds: Kinds): Activity =>
  withBothIn(step, 'displayText', retyped(textIn(step, 'displayText'), typed, language, kinds));
