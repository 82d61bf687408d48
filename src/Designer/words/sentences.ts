import type { Vocabulary } from '../api/vocabulary';
import type { Json, JsonObject } from '../model/json';
import { isList, isObject, listOf, objectOf, objectsOf, stringOf } from '../model/json';
import type { Kinds, Option } from '../model/kinds';
import { writeNumber } from '../model/typedNumber';
import type { Activity, Workflow } from '../model/workflow';
import { unwrapped } from '../model/workflow';
import { describeEffect, describeJoin, labelFor, describeAssignees } from './describe';
import { pathsFor } from './workflowPaths';
import type { KnownPath, Names } from './paths';
import { columnAt, columnsOf, describePath } from './paths';
import { recordColumns } from './recordPaths';
import { formatDate, language, localise, t } from './locale';
import { optionsAt, resultsOf, withNamesFor } from './values';

/** One line under the step's name: its assignees, or what happens automatically. */
export function stepSummary(activity: Activity, vocabulary: Vocabulary, workflow: Workflow, kinds: Kinds): string {
  const names = (): Names => ({ paths: pathsFor(workflow, vocabulary, kinds, undefined), vocabulary });
  switch (activity.type) {
    case 'Elsa.FlowDecision':
      return describeCondition(objectOf(unwrapped(activity['condition'])), names());
    case 'Procedures.Notice':
      return t('gửi ', 'to ') + describeAssignees(activity['to'], vocabulary);
    case 'Procedures.Send':
      return t('gửi ', 'to ') + (labelFor(vocabulary.connections ?? [], stringOf(activity['connection'])) || '…');
    case 'Procedures.RegisterChange':
      return objectsOf(activity['effects'])
        .map((effect) => describeEffect(effect, vocabulary))
        .join('; ');
    case 'Procedures.Wait':
      return t('đến ', 'until ') + describeTerm(activity['until'], names());
    case 'Elsa.FlowJoin':
      return describeJoin(stringOf(unwrapped(activity['mode'])));
    case 'Elsa.FlowSwitch':
      return unwrapped(activity['mode']) === 'MatchAny'
        ? t('mọi trường hợp đúng', 'all matching conditions')
        : t('trường hợp đúng đầu tiên', 'first matching condition');
    default:
      return activity['who'] === undefined && kinds.get(activity.type)?.unattended !== undefined
        ? t('hệ thống tự làm', 'automatic')
        : describeAssignees(activity['who'], vocabulary);
  }
}

/** Describes a term as readable text, for cards and the outline. */
export function describeTerm(term: Json | undefined, names: Names): string {
  if (typeof term === 'string')
    return columnAt(names.rows, term, names.paths)?.label ?? describePath(term, names.paths);
  if (!isObject(term)) return describeLiteral(term);
  if (isFixedRows(term))
    return objectsOf(term['value'])
      .map((row) => describeFixedRow(row, names))
      .join('; ');
  if ('value' in term) return describeLiteral(term['value'], withNamesFor(term['value'], names.options ?? [], names));
  if ('holds' in term) return t('có khi ', 'yes if ') + describeCondition(term['holds'], names);
  if ('members' in term)
    return t('các đảng viên', 'the members') + describeFilters([describeCondition(term['members'], names)]);
  if ('records' in term) return describeRecords(term, names);
  if ('first' in term)
    return objectsOf(term['first'])
      .map((choice) => describeAlternative(choice, names))
      .join('; ');
  if ('cases' in term) {
    const procedure = labelFor(names.vocabulary.published ?? [], stringOf(term['cases']));
    return t(`số liệu các hồ sơ “${procedure}”`, `statistics of “${procedure}” cases`);
  }
  return describeRuleTerm(term, names) ?? describeRows(term, names) ?? describeComputation(term, names) ?? '…';
}

export const isFixedRows = (term: Json | undefined): boolean => objectsOf(objectOf(term)['value']).length > 0;

/** Whether a term gives fixed rows, at least in one of its alternatives. */
export const mayGiveFixedRows = (term: Json | undefined): boolean => resultsOf(term).some(isFixedRows);

const describeFixedRow = (row: JsonObject, names: Names): string =>
  Object.entries(row)
    .map(([column, value]) => `${describeTerm(column, names)}: ${describeLiteral(value, optionsAt(column, names))}`)
    .join(', ');

export function describeAlternative(choice: JsonObject, names: Names): string {
  const value = describeTerm(choice['is'], names);
  if (choice['when'] === undefined) return t(`còn lại là ${value}`, `otherwise ${value}`);
  const condition = describeCondition(choice['when'], names);
  return t(`nếu ${condition} thì ${value}`, `if ${condition} then ${value}`);
}

function describeRecords(term: JsonObject, names: Names): string {
  const id = stringOf(term['records']);
  const kind = labelFor(names.vocabulary.records ?? [], id);
  const wanted: JsonObject = { member: term['member'], keptBy: term['keptBy'], ...objectOf(term['where']) };
  const columns = recordColumns(id, names.vocabulary);
  const records =
    t(`dòng sổ “${kind}” còn hiệu lực`, `the records “${kind}” in force`) +
    describeFilters(describeEqualities(wanted, columns, names));
  if (term['give'] === 'count') return t('số ', 'number of ') + records;
  const given = columns.find(({ path }) => path === term['give']);
  return given === undefined ? records : given.label + t(' của ', ' of ') + records;
}

const describeEqualities = (wanted: JsonObject, columns: readonly KnownPath[], names: Names): readonly string[] =>
  columns
    .filter(({ path }) => wanted[path] !== undefined)
    .map(({ path, label, options }) => label + t(' là ', ' is ') + describeTerm(wanted[path], { ...names, options }));

/** Joins filters after "có" (with). A condition on rows already begins with "có", so the word is not repeated. */
const describeFilters = (filters: readonly string[]): string =>
  filters.length === 0 ? '' : t(' có ', ' with ') + filters.join(t(' và ', ' and ')).replace(/^có /, '');

function describeRuleTerm(term: JsonObject, names: Names): string | undefined {
  const id = stringOf(term['rule'] ?? term['cap'] ?? term['needed'] ?? term['reached'] ?? term['rank']);
  const rule = `“${labelFor(names.vocabulary.rules, id)}”`;
  const of = describeTerm(term['of'], names);
  if ('rule' in term) return t(`mức quy định ${rule}`, `the rule ${rule}`);
  if ('cap' in term) return t(`nhiều nhất theo ${rule} của ${of}`, `the maximum of ${of} allowed by ${rule}`);
  if ('needed' in term) return t(`số phiếu cần theo ${rule} của ${of}`, `votes required by ${rule} out of ${of}`);
  if ('rank' in term) return t(`thứ bậc của ${of} trong ${rule}`, `the position of ${of} in ${rule}`);
  if ('reached' in term) return t(`mốc của ${rule} mà ${of} đã đạt`, `the threshold of ${rule} reached by ${of}`);
  return undefined;
}

function describeRows(term: JsonObject, names: Names): string | undefined {
  const list = term['count'] ?? term['run'] ?? term['values'];
  if (list === undefined) return undefined;
  const inRow = { ...names, rows: stringOf(list) };
  const conditions = term['that'] === undefined ? [] : [describeCondition(term['that'], inRow)];
  const rows =
    describeTerm(list, names) +
    describeFilters([
      ...conditions,
      ...describeEqualities(objectOf(term['where']), columnsOf(names.paths, inRow.rows), names),
    ]);
  if ('count' in term) return t(`số dòng ${rows}`, `number of rows in ${rows}`);
  if ('run' in term) return t(`số năm liền trong ${rows}`, `consecutive years in ${rows}`);
  return term['of'] === undefined ? rows : describeTerm(term['of'], inRow) + t(' của ', ' of ') + rows;
}

/** The text for each operator. Each function receives the descriptions of the operands. */
const computations: Readonly<Record<string, (...parts: string[]) => string>> = {
  field: (path) => path,
  plain: (number) => number,
  minus: (number) => `−${number}`,
  sum: (...parts) => parts.join(' + '),
  share: (part, whole) => `${part} / ${whole}`,
  min: (...parts) => t('nhỏ nhất của ', 'minimum of ') + parts.join(', '),
  max: (...parts) => t('lớn nhất của ', 'maximum of ') + parts.join(', '),
  distinct: (...parts) => t('các giá trị khác nhau của ', 'distinct values of ') + parts.join(', '),
  mean: (...parts) => t('bình quân của ', 'average of ') + parts.join(', '),
  latest: (...parts) => t('giá trị mới nhất của ', 'latest of ') + parts.join(', '),
  figures: (path) => t('số chữ số của ', 'number of digits in ') + path,
  within: (inner, outer) => t(`${inner} thuộc ${outer}`, `${inner} is within ${outer}`),
  addDays: (from, days) => `${from} + ${days} ${t('ngày', days === '1' ? 'day' : 'days')}`,
  addWorkingDays: (from, days) =>
    `${from} + ${days} ${t('ngày làm việc', days === '1' ? 'working day' : 'working days')}`,
  addMonths: (from, months) => `${from} + ${months} ${t('tháng', months === '1' ? 'month' : 'months')}`,
  daysBetween: (from, to) => t(`số ngày từ ${from} đến ${to}`, `days from ${from} to ${to}`),
  monthsBetween: (from, to) => t(`số tháng từ ${from} đến ${to}`, `months from ${from} to ${to}`),
  yearsBetween: (from, to) => t(`số năm từ ${from} đến ${to}`, `years from ${from} to ${to}`),
  startOfYear: (date) => t('ngày đầu năm của ', 'first day of the year of ') + date,
  startOfQuarter: (date) => t('ngày đầu quý của ', 'first day of the quarter of ') + date,
  endOfYear: (year) => t('ngày cuối của ', 'last day of ') + year,
  words: (...parts) => t('ghép chữ từ ', 'text made of ') + parts.join(', '),
  years: (...parts) => t('các năm của ', 'years of ') + parts.join(', '),
  nextDay: (number) => t(`ngày ${number} sắp tới`, `the next day ${number}`),
  dayOfPeriod: (number) => t(`ngày ${number} của kỳ`, `day ${number} of the period`),
  firstWorkingDayOnOrAfter: (date) => t('ngày làm việc đầu tiên từ ', 'first working day on or after ') + date,
  lastWorkingDayOnOrBefore: (date) => t('ngày làm việc cuối cùng đến ', 'last working day on or before ') + date,
};

function describeComputation(term: JsonObject, names: Names): string | undefined {
  const [name, describe] = Object.entries(computations).find(([known]) => known in term) ?? [];
  const given = term[name ?? ''];
  const parts = isList(given) ? given : [given];
  return describe?.(...parts.map((part) => describeTerm(part, names)));
}

export function describeLiteral(value: Json | undefined, options: readonly Option[] = []): string {
  if (value === true) return t('có', 'yes');
  if (value === false) return t('không', 'no');
  if (typeof value === 'string')
    return /^\d{4}-\d{2}-\d{2}$/.test(value) ? formatDate(value) : labelFor(options, value);
  if (typeof value === 'number') return writeNumber(value, language);
  if (isList(value)) return value.map((item) => describeLiteral(item, options)).join(', ');
  return value === null || value === undefined ? '…' : JSON.stringify(value);
}

export const operatorLabels: Readonly<Record<string, readonly [string, string]>> = {
  is: ['là', 'is'],
  'is-not': ['không phải là', 'is not'],
  'at-least': ['từ … trở lên', 'is at least'],
  'at-most': ['không quá', 'is at most'],
  'more-than': ['hơn', 'is more than'],
  'less-than': ['dưới', 'is less than'],
  in: ['là một trong', 'is one of'],
  'not-in': ['không thuộc', 'is none of'],
  'is-empty': ['chưa có', 'is empty'],
  'is-not-empty': ['đã có', 'is not empty'],
};

export function describeCondition(condition: Json | undefined, names: Names): string {
  const none = t('chưa có điều kiện', 'no condition yet');
  if (!isObject(condition)) return none;
  const group = (name: 'all' | 'any', joint: string): string => {
    const parts = listOf(condition[name]).map((part) => describeCondition(part, names));
    if (parts.length < 2) return parts[0] ?? none;
    return parts.map((part) => (/ (và|hoặc|and|or) |^(không phải|not):/.test(part) ? `(${part})` : part)).join(joint);
  };
  const ofRows = (name: 'each' | 'some'): string => {
    const rows = stringOf(condition[name]);
    return `${describePath(rows, names.paths)}: ${describeCondition(condition['that'], { ...names, rows })}`;
  };
  if ('all' in condition) return group('all', t(' và ', ' and '));
  if ('any' in condition) return group('any', t(' hoặc ', ' or '));
  if ('not' in condition) return t('không phải: ', 'not: ') + describeCondition(condition['not'], names);
  if ('each' in condition) return t('mọi dòng ', 'every row of ') + ofRows('each');
  if ('some' in condition) return t('có dòng ', 'any row of ') + ofRows('some');
  return describeComparison(condition, names);
}

function describeComparison({ field, op, value }: JsonObject, names: Names): string {
  // a fixed value on the left is an option of the field on the right
  const left = describeTerm(field, { ...names, options: optionsAt(objectOf(value)['field'], names) });
  // the label of a yes/no field already reads as a statement
  if (op === 'is' && value === true) return left;
  if ((op === 'is' && value === false) || (op === 'is-not' && value === true)) return t('không phải: ', 'not: ') + left;
  const labels = operatorLabels[stringOf(op)];
  const operator = labels === undefined ? stringOf(op) : t(...labels);
  if (op === 'is-empty' || op === 'is-not-empty') return `${left} ${operator}`;
  const options = withNamesFor(value, optionsAt(field, names), names);
  const describeValue = (item: Json | undefined): string => {
    const option = options.find(({ id }) => id === item);
    if (option !== undefined) return localise(option.label);
    return isObject(item) ? describeTerm(item, names) : describeLiteral(item);
  };
  const right = isList(value) ? value.map(describeValue).join(', ') : describeValue(value);
  return op === 'at-least'
    ? t(`${left} từ ${right} trở lên`, `${left} is at least ${right}`)
    : `${left} ${operator} ${right}`;
}
