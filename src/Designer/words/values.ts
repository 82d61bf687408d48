import type { Vocabulary } from '../api/vocabulary';
import type { Json } from '../model/json';
import { objectOf, stringOf } from '../model/json';
import type { Option } from '../model/kinds';
import { text } from '../model/text';
import { columnAt, knownAt } from './describe';
import type { Names } from './sentences';

/** Names for the fixed values in conditions and terms. */

/** Shorter than the register's names, because they stand on cards. */
const memberStates: readonly Option[] = [
  { id: 'probationary', label: text('Dự bị', 'Probationary') },
  { id: 'official', label: text('Chính thức', 'Official') },
];

/** A rule that lists words has no names for them. */
const ratingOrders: readonly Option[] = [
  { id: 'stage', label: text('Tập thể trước ở mỗi bước', 'The collective first at each stage') },
  { id: 'final', label: text('Sau quyết định về tập thể', 'After the decision on the collective') },
];

/** The values that the system knows for a property of this name. */
export function valuesOf(property: string, vocabulary: Vocabulary): readonly Option[] {
  const builtIn = (name: string) => vocabulary.builtIn?.values[name] ?? [];
  if (/(grade|^band|^ceiling)$/i.test(property)) return vocabulary.rules.flatMap((rule) => rule.grades ?? []);
  if (/body$/i.test(property)) return vocabulary.bodies;
  if (/^(role|posts?)$/.test(property)) return vocabulary.roles;
  if (property === 'type') return vocabulary.types;
  if (property === 'marks') return builtIn('mark');
  return Object.hasOwn(vocabulary.builtIn?.values ?? {}, property) ? builtIn(property) : [];
}

/** What a field may be compared with. */
export function optionsAt(field: Json | undefined, { paths, vocabulary, rows }: Names): readonly Option[] {
  if (objectOf(field)['rule'] === 'rating.order') return ratingOrders;
  const path = stringOf(field);
  const known = columnAt(rows, path, paths) ?? knownAt(path, paths);
  if (known !== undefined && known.options.length > 0) return known.options;
  const property = path.slice(path.lastIndexOf('.') + 1);
  // a named value has no options of its own, and usually passes on the field of the same name
  const namesakes = path.startsWith('terms.')
    ? [...paths.values()].filter((each) => each.path.endsWith(`.${property}`))
    : [];
  const options = [
    ...(path === 'subject.state' ? memberStates : []),
    ...namesakes.flatMap((each) => each.options),
    ...valuesOf(property, vocabulary),
  ];
  return options.filter((option, index) => options.findIndex(({ id }) => id === option.id) === index);
}
