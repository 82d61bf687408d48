import type { Vocabulary } from '../api/vocabulary';
import { isMultipleChoice, TotalSuffix } from '../model/fieldTypes';
import type { JsonObject } from '../model/json';
import type { Option } from '../model/kinds';
import { describeRule } from './describe';
import { t } from './locale';

/** A path that a term may use, with its label: "Ngày sinh (Lập hồ sơ)". */
export interface KnownPath {
  readonly path: string;
  readonly label: string;
  readonly group: string;
  readonly type: string;
  readonly options: readonly Option[];
  /** The source of the options, for a field that does not list them. */
  readonly optionsFrom?: string;
  /** The path has a label, but pickers do not offer it. */
  readonly isUnlisted?: boolean;
}
export type Paths = ReadonlyMap<string, KnownPath>;

/** The names of paths, rules and options, for describing terms and conditions. */
export interface Names {
  readonly paths: Paths;
  readonly vocabulary: Vocabulary;
  /** Inside a condition on rows: the path of their list. */
  readonly rows?: string;
  /** The names of the fixed values that a term may give. */
  readonly options?: readonly Option[] | undefined;
}

export const knownPath = (
  path: string,
  label: string,
  group: string,
  type: string,
  options: readonly Option[] = [],
): KnownPath => ({ path, label, group, type, options });

export const unlisted = (path: string, label: string, group = '', options: readonly Option[] = []): KnownPath => ({
  ...knownPath(path, label, group, 'any', options),
  isUnlisted: true,
});

/** The group of the paths that every case has. */
export const caseGroup = t('Hồ sơ', 'Case');
export const stepGroup = t('Bước này', 'This step');
export const interruptGroup = t('Sự việc này', 'This interrupt');

const isColumnOf = (list: string, { path }: KnownPath): boolean =>
  path.startsWith(`${list}.`) && !path.endsWith(TotalSuffix);

/** The columns of a list, in the shape of form fields. */
export const rowFieldsOf = (paths: Paths, list: string): readonly JsonObject[] =>
  list === ''
    ? []
    : [...paths.values()]
        .filter((known) => !known.isUnlisted && isColumnOf(list, known))
        .map((known) => ({
          id: known.path.slice(list.length + 1),
          vi: known.label.split(' › ').at(-1) ?? known.label,
          type: known.type,
        }));

/** Whether the type is a list of rows: a group of a form, or rows that a step produces. */
export const isRows = (type: string): boolean => type === 'repeat' || type === 'rows';

export function knownAt(path: string, paths: Paths): KnownPath | undefined {
  if (!path.startsWith('previous.')) return paths.get(path);
  const known = paths.get(path.slice('previous.'.length));
  return known && { ...known, group: t(`${known.group}, hồ sơ lần trước`, `${known.group}, previous case`) };
}

const asColumn = (known: KnownPath, id: string): KnownPath => ({
  ...known,
  path: id,
  label: known.label.split(' › ').at(-1) ?? id,
  group: '',
  isUnlisted: true,
});

/** The columns of all lists, by their bare ids. */
export const formColumns = (paths: Paths): readonly KnownPath[] => [
  unlisted('member', t('Đảng viên', 'Member')),
  ...[...paths.values()]
    .filter(({ label }) => label.includes(' › '))
    .map((known) => asColumn(known, known.path.slice(known.path.lastIndexOf('.') + 1))),
  unlisted('name', t('Họ và tên', 'Name')),
];

/** The system's lists of ids. A condition treats their items like the items of a multiple choice. */
export const idLists: readonly string[] = ['subject.marks', 'organisation.flags'];

/** The columns of a list, by their bare ids. If those of a named value are unknown, the forms' columns are used. */
export function columnsOf(paths: Paths, list: string): readonly KnownPath[] {
  const known = paths.get(list);
  if (known !== undefined && isMultipleChoice(known.type))
    return [unlisted('row', t('Mục được chọn', 'Selected item'), '', known.options)];
  if (known !== undefined && idLists.includes(list))
    return [unlisted('row', t('Mục đang xét', 'Current item'), '', known.options)];
  const prefix = `${list.replace(/^previous\./, '')}.`;
  const columns = [...paths.values()]
    .filter((entry) => isColumnOf(prefix.slice(0, -1), entry))
    .map((entry) => asColumn(entry, entry.path.slice(prefix.length)));
  return columns.length === 0 && list.startsWith('terms.') ? formColumns(paths) : columns;
}

/** A condition on a row may read this beside the row's columns. */
const rowNumber = unlisted('rowNumber', t('Số thứ tự của dòng', 'Row number'));

export const columnAt = (list: string | undefined, id: string, paths: Paths): KnownPath | undefined =>
  list === undefined ? undefined : [...columnsOf(paths, list), rowNumber].find((column) => column.path === id);

export const withPaths = (paths: Paths, more: readonly KnownPath[]): Paths =>
  more.length === 0 ? paths : new Map([...paths, ...more.map((known) => [known.path, known] as const)]);

/** The paths as a row of a list sees them: its columns, with or without "row." in front. */
export function withRow(paths: Paths, list: string): Paths {
  // a step and its list may have the same id, so a column with a dot never hides a known path
  const columns = columnsOf(paths, list)
    .filter((column) => !(column.path.includes('.') && paths.has(column.path)))
    .toReversed();
  return withPaths(paths, [
    rowNumber,
    ...columns.flatMap((column) => [
      column,
      paths.get(`row.${column.path}`) ?? { ...column, path: `row.${column.path}` },
    ]),
  ]);
}

export const describeMergeField = (name: string, paths: Paths, vocabulary: Vocabulary): string =>
  name.startsWith('rule.') ? describeRule(vocabulary, name.slice('rule.'.length)) : describePath(name, paths);

/** Replaces the merge fields of a text with their names: "Hồ sơ [Số hồ sơ]". */
export const withFieldNames = (text: string, paths: Paths, vocabulary: Vocabulary): string =>
  text.replace(/\{([^{}\s]+)\}/g, (_, name: string) => `[${describeMergeField(name, paths, vocabulary)}]`);

export function describePath(path: string, paths: Paths): string {
  const known = knownAt(path, paths);
  if (known === undefined) return path;
  return known.group === caseGroup ||
    known.group === stepGroup ||
    known.group === '' ||
    /^(terms|visits|opened|deadline|from|dossier|document|campaign|related)\./.test(path)
    ? known.label
    : `${known.label} (${known.group})`;
}
