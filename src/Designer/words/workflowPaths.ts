import type { Vocabulary } from '../api/vocabulary';
import { hasTotal, TotalSuffix } from '../model/fieldTypes';
import type { Json, JsonObject } from '../model/json';
import { objectOf, objectsOf, stringOf } from '../model/json';
import type { StepOutput, Kinds, Option } from '../model/kinds';
import { outputsOf, outcomesOf } from '../model/kinds';
import { memoizeByWorkflow } from '../model/memoizeByWorkflow';
import { termNameOf } from '../model/terms';
import { textOf } from '../model/text';
import type { Activity, Workflow } from '../model/workflow';
import { activitiesOf, activityOf, labelOf, procedureOf } from '../model/workflow';
import { relatedCasePaths, dossierPaths, handlerPath, interruptPaths, issuedPaths } from './casePaths';
import type { KnownPath, Names, Paths } from './paths';
import { caseGroup, columnsOf, idLists, knownPath, rowFieldsOf, stepGroup, unlisted } from './paths';
import { openedRecordPaths, termColumnPaths } from './recordPaths';
import { t, localise } from './locale';
import { builtInPaths, stepDayPaths, unlistedPaths } from './unlistedPaths';
import { optionsAt, optionsOfResults } from './values';

const pathsByStep = memoizeByWorkflow(() => new Map<string, Paths>());

/** Every path that a condition or a term of a step may read. Without a step, the paths of the procedure. */
export function pathsFor(workflow: Workflow, vocabulary: Vocabulary, kinds: Kinds, step: string | undefined): Paths {
  const cache = pathsByStep(workflow);
  const known = cache.get(step ?? '');
  if (known !== undefined) return known;
  const paths = new Map(listedPaths(workflow, vocabulary, kinds, step).map((known) => [known.path, known]));
  const currentStep = activityOf(workflow, step ?? '');
  const builtIn =
    currentStep === undefined
      ? []
      : [...builtInPaths('', currentStep, stepGroup, vocabulary), ...stepDayPaths(currentStep, workflow)];
  for (const extra of [...builtIn, ...answerPaths(workflow), ...unlistedPaths(workflow, vocabulary)]) {
    const listed = paths.get(extra.path);
    if (listed === undefined) paths.set(extra.path, extra);
    // a workflow may refine a built-in field without naming it again
    else if (listed.label === extra.path.split('.').at(-1)) paths.set(extra.path, { ...listed, label: extra.label });
  }
  for (const pending of activitiesOf(workflow).flatMap((other) => pendingRowPaths(other, paths)))
    paths.set(pending.path, pending);
  for (const column of termColumnPaths(procedureOf(workflow), { paths, vocabulary })) paths.set(column.path, column);
  for (const known of pathsWithOptions(procedureOf(workflow), { paths, vocabulary })) paths.set(known.path, known);
  // a step that goes through rows one by one may refer to the current row
  const listPath = stringOf(currentStep?.['each']);
  for (const field of rowFieldsOf(paths, listPath))
    paths.set(
      `row.${stringOf(field['id'])}`,
      knownPath(
        `row.${stringOf(field['id'])}`,
        stringOf(field['vi']),
        t('Mỗi dòng', 'Each row'),
        stringOf(field['type']),
      ),
    );
  cache.set(step ?? '', paths);
  return paths;
}

/** The paths whose options no form lists: the system's lists of ids, and named values that choose between ids. */
function pathsWithOptions(procedure: JsonObject, names: Names): readonly KnownPath[] {
  const lists = idLists
    .flatMap((path) => names.paths.get(path) ?? [])
    .map((list) => ({ ...list, options: optionsAt(list.path, names) }));
  const choices = Object.entries(objectOf(procedure['terms'])).flatMap(([name, term]) => {
    const known = names.paths.get(`terms.${name}`);
    const options = optionsOfResults(term, names);
    return known === undefined || options.length === 0 || optionsAt(known.path, names).length > 0
      ? []
      : [{ ...known, options }];
  });
  return [...lists, ...choices];
}

/** The values that are computed from a field of scores. */
const scoreOutputs = [
  { id: 'sum', type: 'number', label: { vi: 'tổng điểm', en: 'total score' } },
  { id: 'band', type: 'text', label: { vi: 'mức theo điểm', en: 'grade by score' } },
  { id: 'ceiling', type: 'text', label: { vi: 'mức cao nhất được xếp', en: 'highest eligible grade' } },
  { id: 'differs', type: 'yesNo', label: { vi: 'khác cột trước', en: 'differs from the previous column' } },
] as const;

/** The paths of a form's fields and of the columns of its groups. Each begins with `prefix`. */
export function formPaths(prefix: string, fields: Json | undefined, group: string): readonly KnownPath[] {
  return objectsOf(fields).flatMap((field) => {
    const id = stringOf(field['id']);
    const label = localise(textOf(field)) || id;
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
          ? scoreOutputs.map((score) =>
              knownPath(`${prefix}${id}.${score.id}`, `${label} › ${localise(score.label)}`, group, score.type),
            )
          : [];
    const fieldPath = knownPath(`${prefix}${id}`, label, group, stringOf(field['type']), options);
    const totals = objectsOf(field['fields'])
      .filter(hasTotal)
      .map((column) => totalPath(fieldPath, column));
    return [{ ...fieldPath, optionsFrom: stringOf(field['optionsFrom']) }, ...totals, ...inside];
  });
}

function totalPath(table: KnownPath, column: JsonObject): KnownPath {
  const name = localise(textOf(column)).toLocaleLowerCase();
  const path = `${table.path}.${stringOf(column['id'])}${TotalSuffix}`;
  return knownPath(
    path,
    t(`${table.label}: tổng ${name}`, `${table.label}: total ${name}`),
    table.group,
    stringOf(column['type']),
  );
}

/** A step that opens a case for each row lists, under `left`, the rows whose cases are not done. */
function pendingRowPaths(step: Activity, paths: Paths): readonly KnownPath[] {
  const lists = objectsOf(step['opens']).map((opens) => stringOf(objectOf(opens['for'])['rows']));
  return lists
    .flatMap((list) => columnsOf(paths, list))
    .map((column) =>
      unlisted(
        `${step.id}.left.${column.path}`,
        `${t('Dòng chưa xong', 'Unfinished rows')} › ${column.label}`,
        localise(labelOf(step)),
      ),
    );
}

/** The form of a consultation gives the columns of its answers. */
const answerPaths = (workflow: Workflow): readonly KnownPath[] =>
  activitiesOf(workflow)
    .filter((step) => step.type === 'Procedures.Consultation')
    .flatMap((step) => formPaths(`${step.id}.answers.`, step['fields'], localise(labelOf(step))))
    .map((known) => ({ ...known, isUnlisted: true }));

/** The paths of a value that a step produces, and of its columns. */
const outputPaths = (prefix: string, output: StepOutput, group: string): readonly KnownPath[] => [
  knownPath(`${prefix}${output.path}`, localise(output.label), group, output.type),
  ...output.columns.map((column) =>
    knownPath(
      `${prefix}${output.path}.${column.path}`,
      `${localise(output.label)} › ${localise(column.label)}`,
      group,
      column.type,
    ),
  ),
];

/** A workflow may refine a field of the kind without naming it again. */
function namedFields(step: Activity, kinds: Kinds): readonly JsonObject[] {
  const ofKind = outputsOf(step, kinds.get(step.type));
  return objectsOf(step['fields']).map((field) =>
    field['vi'] === undefined ? { ...ofKind.find((output) => output.path === field['id'])?.label, ...field } : field,
  );
}

function listedPaths(
  workflow: Workflow,
  vocabulary: Vocabulary,
  kinds: Kinds,
  step: string | undefined,
): readonly KnownPath[] {
  const currentStep = step === undefined ? undefined : activityOf(workflow, step);
  const steps = activitiesOf(workflow).filter((activity) => kinds.get(activity.type)?.isHuman === true);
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
  const named = steps.map((activity): Option => ({ id: activity.id, label: labelOf(activity) }));
  return [
    ...(currentStep === undefined
      ? []
      : [
          ...formPaths('', namedFields(currentStep, kinds), stepGroup),
          knownPath('outcome', t('Kết quả được chọn', 'Selected outcome'), stepGroup, 'choice', outcomes(currentStep)),
        ]),
    ...steps.flatMap((activity) => {
      const name = localise(labelOf(activity));
      return [
        ...formPaths(`${activity.id}.`, namedFields(activity, kinds), name),
        ...outputsOf(activity, kinds.get(activity.type))
          .filter((output) => !objectsOf(activity['fields']).some((field) => field['id'] === output.path))
          .flatMap((output) => outputPaths(`${activity.id}.`, output, name)),
        knownPath(`${activity.id}.outcome`, t('Kết quả', 'Outcome'), name, 'choice', outcomes(activity)),
        knownPath(`${activity.id}.eventDate`, t('Ngày thực hiện', 'Event date'), name, 'date'),
        handlerPath(activity),
      ];
    }),
    ...interrupts.flatMap((interrupt) => [
      ...formPaths(`${stringOf(interrupt['id'])}.`, interrupt['fields'], localise(textOf(interrupt))),
      ...interruptPaths(interrupt),
    ]),
    ...issuedPaths(workflow),
    ...openedRecordPaths(procedureOf(workflow), vocabulary),
    ...Object.entries(objectOf(procedureOf(workflow)['terms'])).map(([name, term]) =>
      knownPath(
        `terms.${name}`,
        localise(termNameOf(procedureOf(workflow), name)),
        t('Giá trị tính sẵn', 'Named values'),
        'holds' in objectOf(term) ? 'yesNo' : 'any',
      ),
    ),
    ...vocabulary.paths.map((systemPath) =>
      knownPath(
        systemPath.path,
        localise(systemPath.label),
        caseGroup,
        systemPath.type,
        systemPath.path === 'outcome' && currentStep !== undefined ? choices(currentStep) : [],
      ),
    ),
    ...[
      ...steps.map((activity) => [activity.id, localise(labelOf(activity))] as const),
      ...interrupts.map((interrupt) => [stringOf(interrupt['id']), localise(textOf(interrupt))] as const),
    ].flatMap(([id, name]) => [
      knownPath(`visits.${id}`, t(`Số lần qua “${name}”`, `Number of visits to “${name}”`), counts, 'number'),
      knownPath(`opened.${id}`, t(`Ngày mở “${name}”`, `Start date of “${name}”`), counts, 'date'),
      knownPath(`deadline.${id}.due`, t(`Hạn của “${name}”`, `Due date of “${name}”`), counts, 'date'),
    ]),
    ...steps.flatMap((activity) =>
      outcomes(activity)
        .filter((_, __, all) => all.length > 1)
        .map((outcome) =>
          knownPath(
            `visits.${activity.id}.${outcome.id}`,
            t(
              `Số lần “${localise(labelOf(activity))}” có kết quả “${localise(outcome.label)}”`,
              `Times “${localise(labelOf(activity))}” ended with “${localise(outcome.label)}”`,
            ),
            counts,
            'number',
          ),
        ),
    ),
    ...steps.map((activity) =>
      knownPath(
        `from.${activity.id}`,
        t(
          `Bước chuyển đến “${localise(labelOf(activity))}”`,
          `Step that sent the case to “${localise(labelOf(activity))}”`,
        ),
        counts,
        'choice',
        named,
      ),
    ),
    ...objectsOf(procedureOf(workflow)['spans']).map((span) =>
      knownPath(
        `deadline.${stringOf(span['id'])}.due`,
        t(`Hạn của “${localise(textOf(span))}”`, `Due date of “${localise(textOf(span))}”`),
        counts,
        'date',
      ),
    ),
    knownPath('place.proposer', t('Tổ chức đề nghị', 'Proposing organisation'), caseGroup, 'organisation'),
    knownPath('place.decider', t('Tổ chức quyết định', 'Deciding organisation'), caseGroup, 'organisation'),
    ...(currentStep?.['group'] === undefined
      ? []
      : [knownPath('group', t('Nhóm đang xét', 'Current group'), stepGroup, 'text')]),
    ...dossierPaths(workflow),
    ...relatedCasePaths(workflow, vocabulary),
  ];
}
