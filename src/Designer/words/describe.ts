import type { Rule, Vocabulary } from '../api/vocabulary';
import { inForce } from '../api/vocabulary';
import type { Json, JsonObject } from '../model/json';
import { isList, isObject, listOf, objectOf, objectsOf, stringOf, stringsOf } from '../model/json';
import type { Found, Input, Kinds, Option } from '../model/kinds';
import { foundBy, outcomesOf } from '../model/kinds';
import type { Text } from '../model/text';
import { textOf } from '../model/text';
import type { Activity, Workflow } from '../model/workflow';
import { activitiesOf, activityOf, labelOf, procedureOf, unwrapped } from '../model/workflow';
import { besidePaths, dossierPaths, handlerPath, interruptPaths, issuedPaths } from './casePaths';
import { day, t, words } from './say';

/** Help of a property. What is for who types ids and JSON in Elsa Studio says nothing to who chooses from a list. */
export function helpOf(input: Input): string {
  const help = words(input.help);
  if (help.includes('{"')) return '';
  if (input.editor !== 'rule') return help;
  const rest = help.replace(/^(Mã quy định|A rule id)[;:,]?\s*/, '');
  return input.options.length > 0 || /^(hoặc|or) /.test(rest) ? '' : rest.charAt(0).toUpperCase() + rest.slice(1);
}

export const labelFor = (options: readonly Option[], id: string): string => {
  const option = options.find((each) => each.id === id);
  return option === undefined ? id : words(option.label);
};

export const ruleOf = (vocabulary: Vocabulary, id: string): Rule | undefined =>
  vocabulary.rules.find((rule) => rule.id === id);

/** "10 ngày làm việc": the value in force today, else the rule's name. */
export function ruleWords(vocabulary: Vocabulary, id: string): string {
  const rule = ruleOf(vocabulary, id);
  if (rule === undefined) return id;
  const value = inForce(rule, vocabulary.today);
  return value === undefined ? words(rule.label) : words(value.short ?? value.words);
}

/** "Bí thư · chi bộ", "Văn thư · cấp quyết định"; several: "… hoặc …". */
export function whoWords(value: Json | undefined, vocabulary: Vocabulary): string {
  return objectsOf(value)
    .map((who) => oneWho(who, vocabulary))
    .join(t(' hoặc ', ' or '));
}

export function oneWho(who: JsonObject, vocabulary: Vocabulary): string {
  if (who['members'] !== undefined)
    return t('mọi đảng viên · ', 'every member · ') + labelFor(vocabulary.places, stringOf(who['members']));
  if (who['person'] !== undefined) return t('người được nêu trong hồ sơ', 'a person named in the case');
  return `${labelFor(vocabulary.roles, stringOf(who['role']))} · ${who['every'] === true ? t('mọi nơi trong tỉnh: ', 'everywhere in the province: ') : ''}${labelFor(vocabulary.places, stringOf(who['of']))}`;
}

/** Units of a time limit. */
export const unitWords: Readonly<Record<string, Text>> = {
  'working-days': { vi: 'ngày làm việc', en: 'working days' },
  days: { vi: 'ngày', en: 'days' },
  months: { vi: 'tháng', en: 'months' },
  years: { vi: 'năm', en: 'years' },
};

/** "15 ngày làm việc"; of several lengths the usual one. */
export function lengthWords(value: Json | undefined): string {
  const length = isList(value)
    ? (objectsOf(value).find((each) => each['when'] === undefined) ?? objectsOf(value)[0])
    : value;
  if (!isObject(length) || typeof length['amount'] !== 'number') return '';
  const unit = unitWords[stringOf(length['unit'])];
  return `${length['amount']} ${unit === undefined ? '' : words(unit)}`;
}

/** How long a step may take; empty without a deadline. */
export function deadlineWords(value: Json | undefined, vocabulary: Vocabulary): string {
  if (!isObject(value)) return '';
  if (value['lasts'] !== undefined) return lengthWords(value['lasts']);
  if (value['due'] !== undefined && value['rule'] === undefined) return t('đến ngày đã định', 'to a fixed day');
  return ruleWords(vocabulary, stringOf(value['rule']));
}

/** One line under the step's name: who, or what happens by itself. */
export function doneBy(activity: Activity, vocabulary: Vocabulary, workflow: Workflow, kinds: Kinds): string {
  switch (activity.type) {
    case 'Elsa.FlowDecision':
      return conditionWords(
        objectOf(unwrapped(activity['condition'])),
        pathsFor(workflow, vocabulary, kinds, undefined),
      );
    case 'Procedures.Notice':
      return t('gửi ', 'to ') + whoWords(activity['to'], vocabulary);
    case 'Procedures.RegisterChange':
      return objectsOf(activity['effects'])
        .map((effect) => effectWords(effect, vocabulary))
        .join('; ');
    case 'Procedures.Wait':
      return t('đến ', 'until ') + termWords(activity['until'], pathsFor(workflow, vocabulary, kinds, undefined));
    case 'Elsa.FlowJoin':
      return joinWords(stringOf(unwrapped(activity['mode'])));
    case 'Elsa.FlowSwitch':
      return unwrapped(activity['mode']) === 'MatchAny'
        ? t('mọi trường hợp đúng', 'every case that holds')
        : t('trường hợp đúng đầu tiên', 'the first case that holds');
    default:
      return activity['who'] === undefined && kinds.get(activity.type)?.unattended !== undefined
        ? t('hệ thống tự làm', 'by itself')
        : whoWords(activity['who'], vocabulary);
  }
}

export const joinWords = (mode: string): string => {
  switch (mode) {
    case 'WaitAll':
      return t('chờ đủ mọi nhánh', 'waits for every branch');
    case 'WaitAny':
      return t('nhánh xong trước, các nhánh khác đóng lại', 'the first branch closes the others');
    default:
      return t('chờ các nhánh còn mở', 'waits for the open branches');
  }
};

export const effectWords = (effect: JsonObject, vocabulary: Vocabulary): string => {
  const known = vocabulary.effects.find((each) => each.kind === effect['kind']);
  return known === undefined ? stringOf(effect['kind']) : words(known.label);
};

/** A path that may stand in a term, in words: "Ngày sinh (Lập hồ sơ)". */
export interface KnownPath {
  readonly path: string;
  readonly label: string;
  readonly group: string;
  readonly type: string;
  readonly options: readonly Option[];
}
export type Paths = ReadonlyMap<string, KnownPath>;

const caches = new WeakMap<Workflow, Map<string, Paths>>();

/** Everything that a condition or a term of a step may look at; of the procedure when no step is named. */
export function pathsFor(workflow: Workflow, vocabulary: Vocabulary, kinds: Kinds, step: string | undefined): Paths {
  const cache = caches.get(workflow) ?? new Map<string, Paths>();
  caches.set(workflow, cache);
  const known = cache.get(step ?? '');
  if (known !== undefined) return known;
  const paths = new Map(gather(workflow, vocabulary, kinds, step).map((each) => [each.path, each]));
  // a step that goes through rows one by one may speak of the row that it is at
  const each = step === undefined ? '' : stringOf(activityOf(workflow, step)?.['each']);
  for (const field of rowFieldsOf(paths, each))
    paths.set(
      `row.${stringOf(field['id'])}`,
      path(`row.${stringOf(field['id'])}`, stringOf(field['vi']), t('Mỗi dòng', 'Each row'), stringOf(field['type'])),
    );
  cache.set(step ?? '', paths);
  return paths;
}

const path = (at: string, label: string, group: string, type: string, options: readonly Option[] = []): KnownPath => ({
  path: at,
  label,
  group,
  type,
  options,
});

/** What follows from points. */
const scored = [
  { id: 'sum', type: 'number', label: { vi: 'tổng điểm', en: 'sum' } },
  { id: 'band', type: 'text', label: { vi: 'mức theo điểm', en: 'grade by points' } },
  { id: 'ceiling', type: 'text', label: { vi: 'mức cao nhất được xếp', en: 'best grade open' } },
  { id: 'differs', type: 'yesNo', label: { vi: 'khác cột trước', en: 'differs from the column before' } },
] as const;

/** The fields of a form, and the columns of its groups, as paths that begin so. */
export function formPaths(prefix: string, fields: Json | undefined, group: string): readonly KnownPath[] {
  return objectsOf(fields).flatMap((field) => {
    const id = stringOf(field['id']);
    const label = words(textOf(field)) || id;
    const options = objectsOf(field['options']).map((option) => ({
      id: stringOf(option['id']),
      label: textOf(option),
    }));
    const inside =
      field['type'] === 'repeat'
        ? objectsOf(field['fields']).map((inner) =>
            path(
              `${prefix}${id}.${stringOf(inner['id'])}`,
              `${label} › ${words(textOf(inner))}`,
              group,
              stringOf(inner['type']),
              objectsOf(inner['options']).map((option) => ({ id: stringOf(option['id']), label: textOf(option) })),
            ),
          )
        : field['type'] === 'scores'
          ? scored.map((each) => path(`${prefix}${id}.${each.id}`, `${label} › ${words(each.label)}`, group, each.type))
          : [];
    return [path(`${prefix}${id}`, label, group, stringOf(field['type']), options), ...inside];
  });
}

/** Of what every case has. */
export const caseGroup = t('Hồ sơ', 'The case');

/** What a step finds, and the columns of its rows. */
const foundPaths = (prefix: string, found: Found, group: string): readonly KnownPath[] => [
  path(`${prefix}${found.path}`, words(found.label), group, found.type),
  ...found.columns.map((column) =>
    path(`${prefix}${found.path}.${column.path}`, `${words(found.label)} › ${words(column.label)}`, group, column.type),
  ),
];

/** The fields of a row of such a list, to choose from. */
export const rowFieldsOf = (paths: Paths, list: string): readonly JsonObject[] =>
  list === ''
    ? []
    : [...paths.values()]
        .filter((each) => each.path.startsWith(`${list}.`))
        .map((each) => ({
          id: each.path.slice(list.length + 1),
          vi: each.label.split(' › ').at(-1) ?? each.label,
          type: each.type,
        }));

/** Rows to ask of one by one: a group of a form, or what a step finds. */
export const isRows = (type: string): boolean => type === 'repeat' || type === 'rows';

function gather(
  workflow: Workflow,
  vocabulary: Vocabulary,
  kinds: Kinds,
  step: string | undefined,
): readonly KnownPath[] {
  const own = step === undefined ? undefined : activityOf(workflow, step);
  const steps = activitiesOf(workflow).filter((each) => kinds.get(each.type)?.isHuman === true);
  const outcomes = (activity: Activity): readonly Option[] => {
    const kind = kinds.get(activity.type);
    return kind === undefined
      ? []
      : outcomesOf(activity, kind).map((outcome) => ({ id: stringOf(outcome['id']), label: textOf(outcome) }));
  };
  const here = t('Bước này', 'This step');
  const counts = t('Số lần, thời hạn', 'Counts and deadlines');
  const interrupts = objectsOf(procedureOf(workflow)['interrupts']);
  const named = steps.map((each): Option => ({ id: each.id, label: labelOf(each) }));
  return [
    ...(own === undefined
      ? []
      : [
          ...formPaths('', own['fields'], here),
          path('outcome', t('Kết quả được chọn', 'The outcome chosen'), here, 'choice', outcomes(own)),
        ]),
    ...steps.flatMap((each) => {
      const name = words(labelOf(each));
      return [
        ...formPaths(`${each.id}.`, each['fields'], name),
        ...foundBy(each, kinds.get(each.type))
          .filter((own) => !objectsOf(each['fields']).some((field) => field['id'] === own.path))
          .flatMap((own) => foundPaths(`${each.id}.`, own, name)),
        path(`${each.id}.outcome`, t('Kết quả', 'Outcome'), name, 'choice', outcomes(each)),
        path(`${each.id}.eventDate`, t('Ngày thực hiện', 'Event date'), name, 'date'),
        handlerPath(each),
      ];
    }),
    ...interrupts.flatMap((each) => [
      ...formPaths(`${stringOf(each['id'])}.`, each['fields'], words(textOf(each))),
      ...interruptPaths(each),
    ]),
    ...issuedPaths(workflow),
    ...Object.keys(objectOf(procedureOf(workflow)['terms'])).map((name) =>
      path(`terms.${name}`, name, t('Giá trị tính sẵn', 'Named values'), 'any'),
    ),
    ...vocabulary.paths.map((each) => path(each.path, words(each.label), caseGroup, each.type)),
    ...[
      ...steps.map((each) => [each.id, words(labelOf(each))] as const),
      ...interrupts.map((each) => [stringOf(each['id']), words(textOf(each))] as const),
    ].flatMap(([id, name]) => [
      path(`visits.${id}`, t(`Số lần qua “${name}”`, `Times through “${name}”`), counts, 'number'),
      path(`opened.${id}`, t(`Ngày mở “${name}”`, `Day “${name}” opened`), counts, 'date'),
      path(`deadline.${id}.due`, t(`Hạn của “${name}”`, `Due day of “${name}”`), counts, 'date'),
    ]),
    ...steps.flatMap((each) =>
      outcomes(each)
        .filter((_, __, all) => all.length > 1)
        .map((outcome) =>
          path(
            `visits.${each.id}.${outcome.id}`,
            t(
              `Số lần “${words(labelOf(each))}” có kết quả “${words(outcome.label)}”`,
              `Times “${words(labelOf(each))}” ended with “${words(outcome.label)}”`,
            ),
            counts,
            'number',
          ),
        ),
    ),
    ...steps.map((each) =>
      path(
        `from.${each.id}`,
        t(`Bước chuyển đến “${words(labelOf(each))}”`, `Step that sent the case to “${words(labelOf(each))}”`),
        counts,
        'choice',
        named,
      ),
    ),
    ...objectsOf(procedureOf(workflow)['spans']).map((span) =>
      path(
        `deadline.${stringOf(span['id'])}.due`,
        t(`Hạn của “${words(textOf(span))}”`, `Due day of “${words(textOf(span))}”`),
        counts,
        'date',
      ),
    ),
    ...dossierPaths(workflow),
    ...besidePaths(workflow),
  ];
}

export function pathWords(path: string, paths: Paths): string {
  const known = paths.get(path);
  if (known === undefined) return path;
  return known.group === caseGroup ||
    known.group === t('Bước này', 'This step') ||
    /^(terms|visits|opened|deadline|from|dossier|document|campaign|related)\./.test(path)
    ? known.label
    : `${known.label} (${known.group})`;
}

/** A term in words, for cards and the outline. */
export function termWords(term: Json | undefined, paths: Paths): string {
  if (typeof term === 'string') return pathWords(term, paths);
  if (!isObject(term)) return term === undefined || term === null ? '…' : JSON.stringify(term);
  const two = (name: string) => listOf(term[name]).map((each) => termWords(each, paths));
  if ('value' in term) return literalWords(term['value']);
  if ('rule' in term) return t(`quy định ${stringOf(term['rule'])}`, `rule ${stringOf(term['rule'])}`);
  if ('addMonths' in term) return two('addMonths').join(' + ') + t(' tháng', ' months');
  if ('addDays' in term) return two('addDays').join(' + ') + t(' ngày', ' days');
  if ('addWorkingDays' in term) return two('addWorkingDays').join(' + ') + t(' ngày làm việc', ' working days');
  if ('monthsBetween' in term) return t('số tháng từ ', 'months from ') + two('monthsBetween').join(t(' đến ', ' to '));
  if ('count' in term)
    return (
      t('số dòng ', 'rows of ') +
      termWords(term['count'], paths) +
      (term['that'] === undefined ? '' : t(' có ', ' with ') + conditionWords(term['that'], paths))
    );
  if ('run' in term)
    return (
      t('số năm liền trong ', 'years in a row of ') +
      termWords(term['run'], paths) +
      t(' có ', ' with ') +
      conditionWords(term['that'], paths)
    );
  if ('share' in term) return two('share').join(' / ');
  if ('dayOfPeriod' in term)
    return t('ngày ', 'day ') + termWords(term['dayOfPeriod'], paths) + t(' của kỳ', ' of the period');
  if ('firstWorkingDayOnOrAfter' in term)
    return (
      t('ngày làm việc đầu tiên từ ', 'first working day from ') + termWords(term['firstWorkingDayOnOrAfter'], paths)
    );
  if ('figures' in term) return t('số chữ số của ', 'figures of ') + termWords(term['figures'], paths);
  if ('sum' in term) return two('sum').join(' + ');
  if ('min' in term) return t('nhỏ nhất của ', 'least of ') + two('min').join(', ');
  if ('max' in term) return t('lớn nhất của ', 'greatest of ') + two('max').join(', ');
  if ('holds' in term) return t('có khi ', 'yes if ') + conditionWords(term['holds'], paths);
  if ('cap' in term)
    return (
      t(`nhiều nhất theo ${stringOf(term['cap'])} của `, `the most that ${stringOf(term['cap'])} allows of `) +
      termWords(term['of'], paths)
    );
  if ('needed' in term)
    return (
      t(`số phiếu cần theo ${stringOf(term['needed'])} của `, `votes that ${stringOf(term['needed'])} needs of `) +
      termWords(term['of'], paths)
    );
  if ('minus' in term) return `−${termWords(term['minus'], paths)}`;
  if ('latest' in term) return t('giá trị mới nhất của ', 'latest of ') + two('latest').join(', ');
  if ('lastWorkingDayOnOrBefore' in term)
    return (
      t('ngày làm việc cuối cùng đến ', 'last working day to ') + termWords(term['lastWorkingDayOnOrBefore'], paths)
    );
  if ('field' in term) return termWords(term['field'], paths);
  return JSON.stringify(term);
}

export function literalWords(value: Json | undefined): string {
  if (value === true) return t('có', 'yes');
  if (value === false) return t('không', 'no');
  if (typeof value === 'string') return /^\d{4}-\d{2}-\d{2}$/.test(value) ? day(value) : value;
  if (isList(value)) return value.map((each) => literalWords(each)).join(', ');
  return value === null || value === undefined ? '…' : JSON.stringify(value);
}

export const operatorWords: Readonly<Record<string, readonly [string, string]>> = {
  is: ['là', 'is'],
  'is-not': ['không phải là', 'is not'],
  'at-least': ['từ … trở lên', 'at least'],
  'at-most': ['không quá', 'at most'],
  'more-than': ['hơn', 'more than'],
  'less-than': ['dưới', 'less than'],
  in: ['là một trong', 'is one of'],
  'not-in': ['không thuộc', 'is none of'],
  'is-empty': ['chưa có', 'is empty'],
  'is-not-empty': ['đã có', 'is given'],
};

export function conditionWords(condition: Json | undefined, paths: Paths): string {
  if (!isObject(condition)) return t('chưa có điều kiện', 'no condition yet');
  const group = (name: 'all' | 'any', joint: string) => {
    const parts = listOf(condition[name]).map((each) => conditionWords(each, paths));
    return parts.length === 0
      ? t('chưa có điều kiện', 'no condition yet')
      : parts.length === 1
        ? (parts[0] ?? '')
        : parts.map((part) => (/ (và|hoặc|and|or) /.test(part) ? `(${part})` : part)).join(joint);
  };
  if ('all' in condition) return group('all', t(' và ', ' and '));
  if ('any' in condition) return group('any', t(' hoặc ', ' or '));
  if ('not' in condition) return t('không phải: ', 'not: ') + conditionWords(condition['not'], paths);
  if ('each' in condition)
    return (
      t(
        `mọi dòng ${pathWords(stringOf(condition['each']), paths)}: `,
        `every row of ${pathWords(stringOf(condition['each']), paths)}: `,
      ) + conditionWords(condition['that'], paths)
    );
  if ('some' in condition)
    return (
      t(
        `có dòng ${pathWords(stringOf(condition['some']), paths)}: `,
        `some row of ${pathWords(stringOf(condition['some']), paths)}: `,
      ) + conditionWords(condition['that'], paths)
    );
  const field = termWords(condition['field'], paths);
  const op = stringOf(condition['op']);
  const says = operatorWords[op];
  const operator = says === undefined ? op : t(says[0].replace(' … trở lên', ''), says[1]);
  if (op === 'is-empty' || op === 'is-not-empty') return `${field} ${operator}`;
  const known = typeof condition['field'] === 'string' ? paths.get(condition['field']) : undefined;
  const option = (value: Json | undefined): string =>
    known?.options.find((each) => each.id === value) === undefined
      ? valueWords(value, paths)
      : labelFor(known.options, stringOf(value));
  const value = condition['value'];
  const right = isList(value) ? value.map((each) => option(each)).join(', ') : option(value);
  return op === 'at-least'
    ? t(`${field} từ ${right} trở lên`, `${field} at least ${right}`)
    : `${field} ${operator} ${right}`;
}

const valueWords = (value: Json | undefined, paths: Paths): string =>
  isObject(value) ? termWords(value, paths) : literalWords(value);

/** Steps that a value names. */
export const stepsWords = (workflow: Workflow, value: Json | undefined): string =>
  stringsOf(value)
    .map((id) => {
      const activity = activityOf(workflow, id);
      return activity === undefined ? id : words(labelOf(activity));
    })
    .join(', ');
