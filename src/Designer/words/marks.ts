import type { KnownPath, Names, Paths } from './paths';
import { knownAt, pathWords } from './paths';
import { t, words } from './say';

/** The mark of each merge field in an edited text, such as "[Số hồ sơ]", by path. No two marks are equal. */
export type Marks = ReadonlyMap<string, string>;

const MergeField = /\{([^{}\s]+)\}/g;
const markOf = (name: string): string => `[${name.replace(/[[\]{}]/g, '')}]`;

/** Fields of one name are told apart by their group, and then by a number. */
export function namedMarks(fields: readonly Pick<KnownPath, 'path' | 'label' | 'group'>[]): Marks {
  const marks = new Map<string, string>();
  const taken = new Set<string>();
  for (const { path, label, group } of fields) {
    if (marks.has(path)) continue;
    let mark = markOf(label);
    if (taken.has(mark) && group !== '') mark = markOf(`${label} – ${group}`);
    for (let number = 2; taken.has(mark); number++) mark = markOf(`${label} (${number})`);
    taken.add(mark);
    marks.set(path, mark);
  }
  return marks;
}

const cache = new WeakMap<Paths, Marks>();

/** The marks for a mail or a message: the paths of the case and the rule values. */
export function marksFor(stored: string, names: Names): Marks {
  const { paths } = names;
  const used = [...stored.matchAll(MergeField)].map(([, path = '']) => path);
  const ofLastCase = used.filter((path) => !paths.has(path) && knownAt(path, paths) !== undefined);
  if (ofLastCase.length > 0) return marksOfPaths([...paths.keys(), ...ofLastCase], names);
  const marks = cache.get(paths) ?? marksOfPaths([...paths.keys()], names);
  cache.set(paths, marks);
  return marks;
}

function marksOfPaths(known: readonly string[], { paths, vocabulary }: Names): Marks {
  const rules = t('quy định', 'rule');
  return namedMarks([
    ...known.map((path) => ({ path, label: pathWords(path, paths), group: '' })),
    ...vocabulary.rules.map((rule) => ({ path: `rule.${rule.id}`, label: words(rule.label), group: rules })),
    { path: 'name', label: t('Tên đối tượng', 'Name of the subject'), group: '' },
  ]);
}

/** The file has paths, so a field may be renamed. People read and type names. */
export const shownText = (stored: string, marks: Marks): string =>
  stored.replace(MergeField, (whole, path: string) => marks.get(path) ?? whole);

export function storedText(shown: string, marks: Marks): string {
  const stored = new Map([...marks].map(([path, mark]) => [mark, `{${path}}`]));
  return shown.replace(/\[[^[\]]+\]/g, (mark) => stored.get(mark) ?? mark);
}
