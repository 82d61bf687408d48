import type { KnownPath, Names, Paths } from './paths';
import { knownAt, describePath } from './paths';
import { t, localise } from './locale';

/** The mark of each merge field in an edited text, such as "[Số hồ sơ]", by path. No two marks are equal. */
export type Marks = ReadonlyMap<string, string>;

const MergeField = /\{([^{}\s]+)\}/g;

type Named = Pick<KnownPath, 'path' | 'label' | 'group'>;

/** A name for each path. Fields with the same name get their group added, and then a number if needed. */
export function distinctNames(fields: readonly Named[]): ReadonlyMap<string, string> {
  const firstOfLabel = new Map(fields.toReversed().map(({ label, path }) => [label, path]));
  const shared = new Set(
    fields.filter(({ label, path }) => firstOfLabel.get(label) !== path).map(({ label }) => label),
  );
  const names = new Map<string, string>();
  const taken = new Set<string>();
  for (const { path, label, group } of fields) {
    if (names.has(path)) continue;
    const wanted = (shared.has(label) && group !== '' ? `${label} (${group})` : label).replace(/[[\]{}]/g, '');
    let name = wanted;
    for (let number = 2; taken.has(name); number++) name = `${wanted} (${number})`;
    taken.add(name);
    names.set(path, name);
  }
  return names;
}

export const namedMarks = (fields: readonly Named[]): Marks =>
  new Map([...distinctNames(fields)].map(([path, name]) => [path, `[${name}]`]));

const cache = new WeakMap<Paths, Marks>();

/** The marks for an email or a message: the paths of the case and the rule values. */
export function marksFor(stored: string, names: Names): Marks {
  const { paths } = names;
  const used = [...stored.matchAll(MergeField)].map(([, path = '']) => path);
  const previousCasePaths = used.filter((path) => !paths.has(path) && knownAt(path, paths) !== undefined);
  if (previousCasePaths.length > 0) return marksOfPaths([...paths.keys(), ...previousCasePaths], names);
  const marks = cache.get(paths) ?? marksOfPaths([...paths.keys()], names);
  cache.set(paths, marks);
  return marks;
}

function marksOfPaths(known: readonly string[], { paths, vocabulary }: Names): Marks {
  const rules = t('quy định', 'rule');
  return namedMarks([
    ...known.map((path) => {
      const { label = path, group = '' } = knownAt(path, paths) ?? {};
      return { path, label, group: describePath(path, paths) === label ? '' : group };
    }),
    ...vocabulary.rules.map((rule) => ({ path: `rule.${rule.id}`, label: localise(rule.label), group: rules })),
    { path: 'name', label: t('Tên đối tượng', 'Subject name'), group: '' },
  ]);
}

/** Replaces paths with names, which people read and type. The file stores paths, so that a field can be renamed. */
export const shownText = (stored: string, marks: Marks): string =>
  stored.replace(MergeField, (whole, path: string) => marks.get(path) ?? whole);

export function storedText(shown: string, marks: Marks): string {
  const stored = new Map([...marks].map(([path, mark]) => [mark, `{${path}}`]));
  return shown.replace(/\[[^[\]]+\]/g, (mark) => stored.get(mark) ?? mark);
}
