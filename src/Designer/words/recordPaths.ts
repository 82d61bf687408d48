import type { Vocabulary } from '../api/vocabulary';
import type { JsonObject } from '../model/json';
import { objectOf, objectsOf, stringOf } from '../model/json';
import { text } from '../model/text';
import { labelFor } from './describe';
import type { KnownPath, Names } from './paths';
import { columnsOf, formColumns, knownPath, describePath } from './paths';
import { t, localise } from './locale';
import { gradesOf } from './values';

/** The names of what a workflow reads from records, and of the columns of its named values. */

const column = (path: string, label: string, type: string): KnownPath => knownPath(path, label, '', type);

const member = column('member', t('Đảng viên', 'Member'), 'member');

const commonColumns = [
  column('id', t('Dòng ghi nhận', 'Record'), 'number'),
  column('from', t('Từ ngày', 'From'), 'date'),
  column('to', t('Đến ngày', 'To'), 'date'),
];

const memberColumns = [
  member,
  column('name', t('Họ và tên', 'Name'), 'text'),
  {
    ...column('sex', t('Giới tính', 'Sex'), 'choice'),
    options: [
      { id: 'female', label: text('Nữ', 'Female') },
      { id: 'male', label: text('Nam', 'Male') },
    ],
  },
  column('birthDate', t('Ngày sinh', 'Date of birth'), 'date'),
];

export function recordFields(kind: string, vocabulary: Vocabulary): readonly KnownPath[] {
  const values = vocabulary.records?.find(({ id }) => id === kind)?.values ?? [];
  return values.map(({ name, label, type, options }) => ({
    ...column(name, localise(label), type),
    options: gradesOf(options ?? '', vocabulary),
  }));
}

/** The columns of the rows that the term `records` gives. */
export const recordColumns = (kind: string, vocabulary: Vocabulary): readonly KnownPath[] => [
  ...memberColumns,
  ...recordFields(kind, vocabulary),
  ...commonColumns,
];

/** The paths of the record for which the case was opened automatically (see `start.openings`). */
export function openedRecordPaths(procedure: JsonObject, vocabulary: Vocabulary): readonly KnownPath[] {
  const kinds = objectsOf(objectOf(procedure['start'])['openings']).map((opening) => stringOf(opening['records']));
  return kinds.filter(Boolean).flatMap((kind) => {
    const group = labelFor(vocabulary.records ?? [], kind);
    return [...recordFields(kind, vocabulary), ...commonColumns].map((field) => ({
      ...field,
      path: `record.${field.path}`,
      group,
    }));
  });
}

/** The columns of the named values that give rows. */
export function termColumnPaths(procedure: JsonObject, { paths, vocabulary }: Names): readonly KnownPath[] {
  const terms = new Map(Object.entries(objectOf(procedure['terms'])).map(([key, term]) => [`terms.${key}`, term]));
  const columnsAt = (list: string, visited: readonly string[]): readonly KnownPath[] => {
    if (visited.includes(list)) return [];
    if (!terms.has(list)) return columnsOf(paths, list);
    const term = objectOf(terms.get(list));
    const computed = Object.keys(objectOf(term['with'])).flatMap(
      (id) => formColumns(paths).find(({ path }) => path === id) ?? column(id, id, 'any'),
    );
    if ('records' in term && !('give' in term)) return recordColumns(stringOf(term['records']), vocabulary);
    if ('members' in term) return [member, ...computed];
    if (!('values' in term) || 'of' in term) return [];
    return [...columnsAt(stringOf(term['values']), [...visited, list]), ...computed];
  };
  return [...terms.keys()].flatMap((list) =>
    columnsAt(list, []).map(({ path, label, type, options }) => ({
      path: `${list}.${path}`,
      label: `${describePath(list, paths)} › ${label}`,
      group: t('Giá trị tính sẵn', 'Named values'),
      type,
      options,
    })),
  );
}
