import type { Vocabulary } from '../api/vocabulary';
import type { Json } from '../model/json';
import { isList, objectOf, objectsOf, stringOf, stringsOf } from '../model/json';
import type { Option } from '../model/kinds';
import { text } from '../model/text';
import { ruleOf } from './describe';
import type { Names } from './paths';
import { columnAt, knownAt } from './paths';

/** Names for the fixed values in conditions and terms. */

/** Shorter than the register's names, because they appear on cards. */
const memberStates: readonly Option[] = [
  { id: 'probationary', label: text('Dự bị', 'Probationary') },
  { id: 'official', label: text('Chính thức', 'Full member') },
];

/** The rule `rating.order` has ids without labels. */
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
  if (property === 'type' || property === 'firstType') return vocabulary.types;
  if (property === 'marks') return builtIn('mark');
  return Object.hasOwn(vocabulary.builtIn?.values ?? {}, property) ? builtIn(property) : [];
}

const distinct = (options: readonly Option[]): readonly Option[] =>
  options.filter((option, index) => options.findIndex(({ id }) => id === option.id) === index);

export const gradesOf = (rule: string, vocabulary: Vocabulary): readonly Option[] =>
  ruleOf(vocabulary, rule)?.grades ?? [];

/** The options with which a condition can compare a field. */
export function optionsAt(field: Json | undefined, { paths, vocabulary, rows }: Names): readonly Option[] {
  if (objectOf(field)['rule'] === 'rating.order') return ratingOrders;
  const latest = stringsOf(objectOf(field)['latest']);
  if (latest.length > 0) return distinct(latest.flatMap((path) => optionsAt(path, { paths, vocabulary })));
  const path = stringOf(field);
  const known = columnAt(rows, path, paths) ?? knownAt(path, paths);
  if (known !== undefined && known.options.length > 0) return known.options;
  if (known?.optionsFrom?.startsWith('rule:')) return gradesOf(known.optionsFrom.slice('rule:'.length), vocabulary);
  const property = path.slice(path.lastIndexOf('.') + 1);
  // a named value has no options of its own, and usually passes on the field of the same name
  const namesakes = path.startsWith('terms.')
    ? [...paths.values()].filter((known) => known.path.endsWith(`.${property}`))
    : [];
  const options = [
    ...(path === 'subject.state' ? memberStates : []),
    ...namesakes.flatMap((known) => known.options),
    ...valuesOf(property, vocabulary),
  ];
  return distinct(options);
}

/** What a term may give: itself, or the results of its alternatives. */
export const resultsOf = (term: Json | undefined): readonly (Json | undefined)[] =>
  'first' in objectOf(term) ? objectsOf(objectOf(term)['first']).flatMap((choice) => resultsOf(choice['is'])) : [term];

/** The options of a term that only chooses between fixed values, if each of them has a name. */
export function optionsOfResults(term: Json | undefined, names: Names): readonly Option[] {
  const ids = [...new Set(resultsOf(term).map((result) => stringOf(objectOf(result)['value'])))];
  if (ids.length < 2 || ids.includes('')) return [];
  const options = withNamesFor(ids, [], names);
  return options.length === ids.length ? options : [];
}

/** Labels for the ids that the competence table and the rules use without a label. */
const unnamedValues: readonly Option[] = [
  { id: 'above', label: text('Cấp trên', 'Higher level') },
  { id: 'own', label: text('Thuộc cấp mình', 'At its own level') },
  { id: 'inside', label: text('Trong đảng bộ', 'Inside the committee') },
  { id: 'outside', label: text('Ngoài tỉnh', 'Outside the province') },
  { id: 'signedOn', label: text('Ngày ký', 'Date signed') },
  { id: 'announcedOn', label: text('Ngày công bố', 'Date announced') },
  { id: 'committee', label: text('Cấp ủy', 'Committee') },
  { id: 'province-for-committee', label: text('Tỉnh ủy, đối với đảng bộ', 'The province, for a committee') },
  { id: 'new', label: text('Cấp mới', 'Newly issued') },
  { id: 'brought', label: text('Mang từ nơi khác đến', 'Brought from elsewhere') },
];

/** Adds an option for each fixed value that has none. Its label comes from any known option with the same id. */
export function withNamesFor(
  value: Json | undefined,
  options: readonly Option[],
  { paths, vocabulary }: Names,
): readonly Option[] {
  const unnamed = stringsOf(isList(value) ? value : [value ?? null]).filter(
    (item) => /^[a-z][\w-]*$/.test(item) && options.every(({ id }) => id !== item),
  );
  if (unnamed.length === 0) return options;
  const known = [
    ...[...paths.values()].flatMap((path) => path.options),
    ...valuesOf('grade', vocabulary),
    ...vocabulary.roles,
    ...vocabulary.bodies,
    ...vocabulary.places,
    ...unnamedValues,
    ...(vocabulary.published ?? []),
  ];
  return [...options, ...unnamed.flatMap((item) => known.find(({ id }) => id === item) ?? [])];
}
