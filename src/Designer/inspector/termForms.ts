import type { Json } from '../model/json';
import { isList, isObject, stringOf } from '../model/json';
import { t } from '../words/locale';
import { isFixedRows } from '../words/sentences';

/** The forms of a term, as the list offers them. Forms of one shape share their editor. */
export const formGroups = [
  {
    name: t('Thường dùng', 'Common'),
    forms: [
      { id: 'path', shape: 'path', name: t('trường của hồ sơ', 'a case field') },
      { id: 'value', shape: 'literal', name: t('giá trị cố định', 'a fixed value') },
      { id: 'rule', shape: 'rule', name: t('quy định', 'a rule value') },
      { id: 'daysBetween', shape: 'between', name: t('số ngày giữa hai ngày', 'days between two dates') },
      { id: 'yesNo', shape: 'literal', name: t('cố định: có hoặc không', 'a fixed yes or no') },
      { id: 'first', shape: 'first', name: t('tùy trường hợp', 'depending on conditions') },
      { id: 'holds', shape: 'holds', name: t('có hay không', 'yes or no') },
      { id: 'latest', shape: 'many', name: t('giá trị được ghi sau cùng', 'the most recent value') },
      { id: 'within', shape: 'two', name: t('tổ chức này thuộc tổ chức kia', 'one organisation is within another') },
    ],
  },
  {
    name: t('Ngày', 'Dates'),
    forms: [
      { id: 'addDays', shape: 'later', name: t('ngày + số ngày', 'date + days') },
      { id: 'addWorkingDays', shape: 'later', name: t('ngày + số ngày làm việc', 'date + working days') },
      { id: 'addMonths', shape: 'later', name: t('ngày + số tháng', 'date + months') },
      { id: 'monthsBetween', shape: 'between', name: t('số tháng giữa hai ngày', 'months between two dates') },
      { id: 'yearsBetween', shape: 'between', name: t('số năm tròn giữa hai ngày', 'whole years between two dates') },
      {
        id: 'lastWorkingDayOnOrBefore',
        shape: 'date',
        name: t('ngày làm việc cuối cùng đến', 'last working day on or before'),
      },
      {
        id: 'firstWorkingDayOnOrAfter',
        shape: 'date',
        name: t('ngày làm việc đầu tiên từ', 'first working day on or after'),
      },
      { id: 'startOfYear', shape: 'date', name: t('ngày đầu năm của', 'first day of the year of') },
      { id: 'startOfQuarter', shape: 'date', name: t('ngày đầu quý của', 'first day of the quarter of') },
      { id: 'endOfYear', shape: 'one', name: t('ngày cuối của năm', 'last day of the year') },
      { id: 'words', shape: 'many', name: t('ghép chữ từ', 'the text made of') },
      { id: 'years', shape: 'many', name: t('các năm, như 2027–2032, của', 'the years, as in 2027–2032, of') },
      { id: 'dayOfPeriod', shape: 'day', name: t('ngày trong tháng đầu của kỳ', 'day of the period’s first month') },
      { id: 'nextDay', shape: 'day', name: t('ngày sắp tới trong tháng', 'next occurrence of a day of the month') },
    ],
  },
  {
    name: t('Số', 'Numbers'),
    forms: [
      { id: 'sum', shape: 'many', name: t('tổng của', 'the sum of') },
      { id: 'min', shape: 'many', name: t('nhỏ nhất trong', 'the minimum of') },
      { id: 'max', shape: 'many', name: t('lớn nhất trong', 'the maximum of') },
      { id: 'mean', shape: 'many', name: t('bình quân của', 'the average of') },
      { id: 'minus', shape: 'one', name: t('số âm của', 'the negative of') },
      { id: 'share', shape: 'two', name: t('tỷ lệ', 'the ratio of') },
      { id: 'plain', shape: 'one', name: t('số viết liền, như năm 2026', 'a number without separators') },
      { id: 'figures', shape: 'figures', name: t('số chữ số của', 'number of digits in') },
      { id: 'cap', shape: 'byRule', name: t('nhiều nhất theo quy định', 'the maximum allowed by a rule') },
      { id: 'needed', shape: 'byRule', name: t('số phiếu cần theo quy định', 'the votes required by a rule') },
      { id: 'reached', shape: 'byRule', name: t('mốc đã đạt theo quy định', 'the threshold reached under a rule') },
    ],
  },
  {
    name: t('Danh sách', 'Lists'),
    forms: [
      { id: 'count', shape: 'count', name: t('số dòng của', 'number of rows in') },
      { id: 'values', shape: 'values', name: t('lọc một danh sách', 'a filtered list') },
      { id: 'distinct', shape: 'many', name: t('các giá trị khác nhau của', 'the distinct values of') },
      { id: 'rank', shape: 'byRule', name: t('thứ bậc trong danh mục', 'the position in a rule’s list') },
      { id: 'run', shape: 'run', name: t('số năm liền có', 'consecutive years with') },
      { id: 'members', shape: 'members', name: t('các đảng viên', 'the members') },
      { id: 'records', shape: 'records', name: t('các dòng của sổ theo dõi', 'the records in force') },
      { id: 'cases', shape: 'cases', name: t('số liệu các hồ sơ', 'case statistics') },
      { id: 'several', shape: 'literal', name: t('cố định: nhiều giá trị', 'several fixed values') },
      { id: 'fixedRows', shape: 'fixedRows', name: t('cố định: các dòng', 'fixed rows') },
    ],
  },
] as const;

export type TermForm = (typeof formGroups)[number]['forms'][number];

export const termForms = formGroups.flatMap((group): readonly TermForm[] => group.forms);

function idOf(term: Json | undefined): string | undefined {
  if (!isObject(term)) return 'path';
  if (isFixedRows(term)) return 'fixedRows';
  if (isList(term['value'])) return 'several';
  if (typeof term['value'] === 'boolean') return 'yesNo';
  return termForms.find(({ id }) => id in term)?.id;
}

/** Undefined for an operator that this version does not know. */
export function formOf(term: Json | undefined): TermForm | undefined {
  const id = idOf(term);
  return termForms.find((form) => form.id === id);
}

export const mayGiveDate = ({ id, shape }: TermForm): boolean =>
  ['path', 'rule', 'first', 'later', 'date', 'day', 'records'].includes(shape) ||
  ['value', 'latest', 'min', 'max', 'endOfYear'].includes(id);

const freshLiterals = { value: '', yesNo: true, several: [] };

/** The initial value of a new term. A path that was chosen before becomes its first operand. */
export function initialTerm({ id, shape }: TermForm, before: Json | undefined): Json {
  const path = stringOf(before);
  const date = path || 'today';
  const condition = { field: '', op: 'is', value: '' };
  switch (shape) {
    case 'path':
      return path;
    case 'literal':
      return { value: freshLiterals[id] };
    case 'fixedRows':
      return { value: [{}] };
    case 'rule':
    case 'records':
      return { [id]: '' };
    case 'one':
    case 'figures':
    case 'count':
    case 'values':
      return { [id]: path };
    case 'date':
      return { [id]: date };
    case 'day':
      return { [id]: { value: 1 } };
    case 'later':
      return { [id]: [date, { value: 1 }] };
    case 'between':
      return { [id]: [date, 'today'] };
    case 'two':
      return { [id]: [path, ''] };
    case 'many':
      return { [id]: [path] };
    case 'byRule':
      return { [id]: '', of: path };
    case 'first':
      return { first: [] };
    case 'holds':
      return { holds: { field: path, op: 'is-not-empty' } };
    case 'run':
      return { run: path, by: 'year', that: condition };
    case 'members':
      return { members: condition };
    case 'cases':
      return { cases: '', since: date };
    default:
      return shape satisfies never;
  }
}
