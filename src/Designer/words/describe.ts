import type { Rule, Vocabulary } from '../api/vocabulary';
import { inForce } from '../api/vocabulary';
import type { Json, JsonObject } from '../model/json';
import { isList, isObject, objectOf, objectsOf, stringOf, stringsOf } from '../model/json';
import type { Found, Input, Kinds, Option } from '../model/kinds';
import { foundBy, outcomesOf } from '../model/kinds';
import { perDrawing } from '../model/perDrawing';
import { termNameOf } from '../model/terms';
import type { Text } from '../model/text';
import { textOf } from '../model/text';
import type { Activity, Workflow } from '../model/workflow';
import { activitiesOf, activityOf, labelOf, procedureOf } from '../model/workflow';
import { besidePaths, dossierPaths, handlerPath, interruptPaths, issuedPaths } from './casePaths';
import { openedRecordPaths, termColumnPaths } from './recordPaths';
import { t, words } from './say';
import { builtInPaths, unlisted, unlistedPaths } from './unlistedPaths';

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

/** The vocabulary does not offer this post, but a notice may go to it. */
export const administrator: Option = { id: 'administrator', label: { vi: 'Quản trị', en: 'Administrator' } };

export function oneWho(who: JsonObject, vocabulary: Vocabulary): string {
  if (who['members'] !== undefined)
    return t('mọi đảng viên · ', 'every member · ') + labelFor(vocabulary.places, stringOf(who['members']));
  if (who['person'] !== undefined) return t('người được nêu trong hồ sơ', 'a person named in the case');
  const role = stringOf(who['role']);
  const of = stringOf(who['of']);
  const post = labelFor([...vocabulary.roles, administrator], role);
  const place = of.includes('.')
    ? t('nơi được nêu trong hồ sơ', 'a place named in the case')
    : labelFor(vocabulary.places, of);
  const everywhere = who['every'] === true ? t('mọi nơi trong tỉnh: ', 'everywhere in the province: ') : '';
  return `${post} · ${everywhere}${place}`;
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
  /** Of a field whose options are not drawn. */
  readonly optionsFrom?: string;
  /** It has a name, but no list offers it. */
  readonly isUnlisted?: boolean;
}
export type Paths = ReadonlyMap<string, KnownPath>;

const pathsByStep = perDrawing(() => new Map<string, Paths>());

/** Everything that a condition or a term of a step may look at; of the procedure when no step is named. */
export function pathsFor(workflow: Workflow, vocabulary: Vocabulary, kinds: Kinds, step: string | undefined): Paths {
  const cache = pathsByStep(workflow);
  const known = cache.get(step ?? '');
  if (known !== undefined) return known;
  const paths = new Map(gather(workflow, vocabulary, kinds, step).map((each) => [each.path, each]));
  const own = activityOf(workflow, step ?? '');
  const builtIn = own === undefined ? [] : builtInPaths('', own, stepGroup, vocabulary);
  for (const each of [...builtIn, ...answerPaths(workflow), ...unlistedPaths(workflow, vocabulary)]) {
    const drawn = paths.get(each.path);
    if (drawn === undefined) paths.set(each.path, each);
    // a drawing may refine a built-in field without naming it again
    else if (drawn.label === each.path.split('.').at(-1)) paths.set(each.path, { ...drawn, label: each.label });
  }
  for (const each of activitiesOf(workflow).flatMap((other) => leftPaths(other, paths))) paths.set(each.path, each);
  for (const column of termColumnPaths(procedureOf(workflow), { paths, vocabulary })) paths.set(column.path, column);
  // a step that goes through rows one by one may speak of the row that it is at
  const each = stringOf(own?.['each']);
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
        ? formPaths(`${prefix}${id}.`, field['fields'], group).map((column) => ({
            ...column,
            label: `${label} › ${column.label}`,
          }))
        : field['type'] === 'scores'
          ? scored.map((each) => path(`${prefix}${id}.${each.id}`, `${label} › ${words(each.label)}`, group, each.type))
          : [];
    const own = path(`${prefix}${id}`, label, group, stringOf(field['type']), options);
    return [{ ...own, optionsFrom: stringOf(field['optionsFrom']) }, ...inside];
  });
}

/** Of what every case has. */
export const caseGroup = t('Hồ sơ', 'The case');
export const stepGroup = t('Bước này', 'This step');

/** A step that opens a case for each row knows the rows whose cases are not done. */
function leftPaths(step: Activity, paths: Paths): readonly KnownPath[] {
  const lists = objectsOf(step['opens']).map((opens) => stringOf(objectOf(opens['for'])['rows']));
  return lists
    .flatMap((list) => columnsOf(paths, list))
    .map((column) =>
      unlisted(
        `${step.id}.left.${column.path}`,
        `${t('Dòng chưa xong', 'Rows not done')} › ${column.label}`,
        words(labelOf(step)),
      ),
    );
}

/** The form of a consultation gives the columns of its answers. */
const answerPaths = (workflow: Workflow): readonly KnownPath[] =>
  activitiesOf(workflow)
    .filter((step) => step.type === 'Procedures.Consultation')
    .flatMap((step) => formPaths(`${step.id}.answers.`, step['fields'], words(labelOf(step))))
    .map((each) => ({ ...each, isUnlisted: true }));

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
        .filter((each) => !each.isUnlisted && each.path.startsWith(`${list}.`))
        .map((each) => ({
          id: each.path.slice(list.length + 1),
          vi: each.label.split(' › ').at(-1) ?? each.label,
          type: each.type,
        }));

/** Rows to ask of one by one: a group of a form, or what a step finds. */
export const isRows = (type: string): boolean => type === 'repeat' || type === 'rows';

/** A drawing may refine a field of the kind without naming it again. */
function namedFields(step: Activity, kinds: Kinds): readonly JsonObject[] {
  const ofKind = foundBy(step, kinds.get(step.type));
  return objectsOf(step['fields']).map((field) =>
    field['vi'] === undefined ? { ...ofKind.find((found) => found.path === field['id'])?.label, ...field } : field,
  );
}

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

  // the form of a consultation is filled in by whoever answers
  const choices = (activity: Activity): readonly Option[] =>
    activity.type === 'Procedures.Consultation'
      ? objectsOf(activity['answers']).map((answer) => ({ id: stringOf(answer['id']), label: textOf(answer) }))
      : outcomes(activity);
  const counts = t('Số lần, thời hạn', 'Counts and deadlines');
  const interrupts = objectsOf(procedureOf(workflow)['interrupts']);
  const named = steps.map((each): Option => ({ id: each.id, label: labelOf(each) }));
  return [
    ...(own === undefined
      ? []
      : [
          ...formPaths('', namedFields(own, kinds), stepGroup),
          path('outcome', t('Kết quả được chọn', 'The outcome chosen'), stepGroup, 'choice', outcomes(own)),
        ]),
    ...steps.flatMap((each) => {
      const name = words(labelOf(each));
      return [
        ...formPaths(`${each.id}.`, namedFields(each, kinds), name),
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
    ...openedRecordPaths(procedureOf(workflow), vocabulary),
    ...Object.entries(objectOf(procedureOf(workflow)['terms'])).map(([name, term]) =>
      path(
        `terms.${name}`,
        words(termNameOf(procedureOf(workflow), name)),
        t('Giá trị tính sẵn', 'Named values'),
        'holds' in objectOf(term) ? 'yesNo' : 'any',
      ),
    ),
    ...vocabulary.paths.map((each) =>
      path(
        each.path,
        words(each.label),
        caseGroup,
        each.type,
        each.path === 'outcome' && own !== undefined ? choices(own) : [],
      ),
    ),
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
    path('place.proposer', t('Tổ chức đề nghị', 'The organisation that proposes'), caseGroup, 'organisation'),
    path('place.decider', t('Tổ chức quyết định', 'The organisation that decides'), caseGroup, 'organisation'),
    ...(own?.['group'] === undefined
      ? []
      : [path('group', t('Nhóm đang xét', 'The group in hand'), stepGroup, 'text')]),
    ...dossierPaths(workflow),
    ...besidePaths(workflow, vocabulary),
  ];
}

export function knownAt(path: string, paths: Paths): KnownPath | undefined {
  if (!path.startsWith('previous.')) return paths.get(path);
  const known = paths.get(path.slice('previous.'.length));
  return known && { ...known, group: t(`${known.group}, hồ sơ lần trước`, `${known.group}, last case`) };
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
    .map((each) => asColumn(each, each.path.slice(each.path.lastIndexOf('.') + 1))),
  unlisted('name', t('Họ và tên', 'Name')),
];

/** The columns of a list, by their bare ids. Where those of a named value are not known, the forms' columns stand in. */
export function columnsOf(paths: Paths, list: string): readonly KnownPath[] {
  const known = paths.get(list);
  if (known?.type === 'multiChoice') return [unlisted('row', t('Mục được chọn', 'The chosen item'), '', known.options)];
  const prefix = `${list.replace(/^previous\./, '')}.`;
  const columns = [...paths.values()]
    .filter((each) => each.path.startsWith(prefix))
    .map((each) => asColumn(each, each.path.slice(prefix.length)));
  return columns.length === 0 && list.startsWith('terms.') ? formColumns(paths) : columns;
}

export const columnAt = (list: string | undefined, id: string, paths: Paths): KnownPath | undefined =>
  list === undefined ? undefined : columnsOf(paths, list).find((column) => column.path === id);

export const withPaths = (paths: Paths, more: readonly KnownPath[]): Paths =>
  more.length === 0 ? paths : new Map([...paths, ...more.map((each) => [each.path, each] as const)]);

/** The paths as a row of a list sees them: its columns, with or without "row." in front. */
export function withRow(paths: Paths, list: string): Paths {
  // a step and its list may have one id, so a column with a dot never hides a known path
  const columns = columnsOf(paths, list)
    .filter((column) => !(column.path.includes('.') && paths.has(column.path)))
    .toReversed();
  return withPaths(
    paths,
    columns.flatMap((column) => [column, paths.get(`row.${column.path}`) ?? { ...column, path: `row.${column.path}` }]),
  );
}

export const mergeFieldWords = (name: string, paths: Paths, vocabulary: Vocabulary): string =>
  name.startsWith('rule.') ? ruleWords(vocabulary, name.slice('rule.'.length)) : pathWords(name, paths);

/** A text with its merge fields in words: "Hồ sơ [Số hồ sơ]". */
export const mergedWords = (text: string, paths: Paths, vocabulary: Vocabulary): string =>
  text.replace(/\{([^{}\s]+)\}/g, (_, name: string) => `[${mergeFieldWords(name, paths, vocabulary)}]`);

export function pathWords(path: string, paths: Paths): string {
  const known = knownAt(path, paths);
  if (known === undefined) return path;
  return known.group === caseGroup ||
    known.group === stepGroup ||
    known.group === '' ||
    /^(terms|visits|opened|deadline|from|dossier|document|campaign|related)\./.test(path)
    ? known.label
    : `${known.label} (${known.group})`;
}

/** Steps that a value names. */
export const stepsWords = (workflow: Workflow, value: Json | undefined): string =>
  stringsOf(value)
    .map((id) => {
      const activity = activityOf(workflow, id);
      return activity === undefined ? id : words(labelOf(activity));
    })
    .join(', ');
