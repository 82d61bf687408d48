import type { Vocabulary } from '../api/vocabulary';
import type { Json } from '../model/json';
import { isList, isObject, stringOf } from '../model/json';
import { textOf } from '../model/text';
import { unwrapped } from '../model/workflow';
import { labelFor, describeDuration, describeRule } from './describe';
import { localise } from './locale';

/** The names of the posts, fields, options and outcomes inside a step, with its rule values and durations. */
export function keywordsOf(content: Json | undefined, vocabulary: Vocabulary): string {
  const value = unwrapped(content);
  if (isList(value)) return value.map((item) => keywordsOf(item, vocabulary)).join(' ');
  if (!isObject(value)) return '';
  return [
    localise(textOf(value)),
    labelFor(vocabulary.roles, stringOf(value['role'])),
    describeRule(vocabulary, stringOf(value['rule'])),
    describeDuration(value),
    ...Object.values(value).map((inner) => keywordsOf(inner, vocabulary)),
  ]
    .filter(Boolean)
    .join(' ');
}
