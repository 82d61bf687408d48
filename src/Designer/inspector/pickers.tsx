import { useState } from 'react';
import type { Rule, Vocabulary } from '../api/vocabulary';
import { inForce } from '../api/vocabulary';
import type { Choice } from '../controls/Picker';
import { Picker } from '../controls/Picker';
import { Icon } from '../icons/Icon';
import { iconOf } from '../icons/kinds';
import type { JsonObject } from '../model/json';
import { stringOf, stringsOf } from '../model/json';
import { outcomesOf } from '../model/kinds';
import { stepsAfter } from '../model/laterSteps';
import { textOf } from '../model/text';
import { activitiesOf, activityOf, labelOf } from '../model/workflow';
import { ruleOf } from '../words/describe';
import { formatDate, localise, t } from '../words/locale';
import { describePath, rowFieldsOf } from '../words/paths';
import { AddButton, ClearButton, RemoveButton } from './buttons';
import type { Edits, InspectorScope } from './context';
import { useInspector } from './context';
import { FieldPicker } from './FieldPicker';
import type { Control } from './fields';
import { Field } from './fields';
import { fittingRules } from './fittingRules';

/** Paths that fit, in the order: this step, other steps, the case. */
export const pathChoices = (
  { paths }: InspectorScope,
  wants: ((type: string) => boolean) | undefined,
  fields: InspectorScope['fields'] = [],
): readonly Choice[] => [
  ...fields.map((field) => ({
    id: stringOf(field['id']),
    label: localise(textOf(field)) || stringOf(field['id']),
    group: t('Dòng này', 'This row'),
  })),
  ...[...paths.values()]
    .filter((path) => !path.isUnlisted)
    .filter((path) => wants === undefined || wants(path.type) || path.type === 'any')
    .map((path) => ({ id: path.path, label: path.label, group: path.group, detail: '' })),
];

/** Accepts typed text that has the form of a path or an id. */
export const asTyped = (typed: string): Choice | undefined =>
  /^\p{L}[\p{L}\p{N}_.-]*$/u.test(typed)
    ? { id: typed, label: typed, detail: t('Dùng đúng như đã gõ', 'Use as typed') }
    : undefined;

/** A button that shows what is chosen in words and opens the list. */
export function PathButton({
  id,
  value,
  choose,
  wants,
  describedBy,
  rows,
  label,
  extra = [],
}: {
  readonly extra?: readonly Choice[];
  readonly id?: string | undefined;
  readonly value: string;
  readonly choose: (path: string) => void;
  readonly wants?: ((type: string) => boolean) | undefined;
  readonly describedBy?: string | undefined;
  readonly rows?: InspectorScope['fields'] | undefined;
  readonly label: string;
}) {
  const inspector = useInspector();
  const [picking, setPicking] = useState(false);
  const row = rows?.find((field) => field['id'] === value);
  return (
    <>
      <button
        type="button"
        id={id}
        className="pick"
        disabled={inspector.locked}
        aria-describedby={describedBy}
        aria-haspopup="dialog"
        onClick={() => setPicking(true)}

        aria-label={`${label}: ${row === undefined ? describePath(value, inspector.paths) || t('Chọn trường…', 'Choose a field…') : localise(textOf(row))}`}
      >
        <span>
          {value === ''
            ? t('Chọn trường…', 'Choose a field…')
            : row === undefined
              ? describePath(value, inspector.paths)
              : localise(textOf(row))}
        </span>
        <Icon name="chevronDown" size={16} />
      </button>
      {picking && (
        <FieldPicker
          title={t('Chọn trường', 'Choose a field')}
          choices={[
            ...extra,
            ...pathChoices(inspector, wants, rows ?? rowFieldsOf(inspector.paths, inspector.list ?? '')),
          ]}
          close={() => setPicking(false)}
          choose={(path) => {
            choose(path);
            setPicking(false);
          }}
          customChoice={asTyped}
        />
      )}
    </>
  );
}

export function PathField({ label, help, edits, wants }: Control & { readonly wants?: (type: string) => boolean }) {
  return (
    <Field label={label} path={edits.path} help={help}>
      {({ id, describedBy }) => (
        <div className="row">
          <PathButton
            id={id}
            label={label}
            value={stringOf(edits.value)}
            choose={(path) => edits.change(path)}
            describedBy={describedBy}
            wants={wants}
          />
          {edits.value !== undefined && <ClearButton label={label} edits={edits} />}
        </div>
      )}
    </Field>
  );
}

const stateWords = {
  confirmed: t('đã đọc văn bản', 'confirmed'),
  reported: t('đọc gián tiếp', 'from a secondary source'),
  assumed: t('giả định', 'assumed'),
} as const;

/** Offers rule values by name. Each shows today's value, its source and how certain it is. */
const ruleChoices = (vocabulary: Vocabulary, rules: readonly Rule[]): readonly Choice[] =>
  rules.map((rule) => {
    const now = inForce(rule, vocabulary.today);
    const label = localise(rule.label);
    if (now === undefined) return { id: rule.id, label, detail: rule.id };
    const details = [now.basis ?? t('chưa có căn cứ', 'no source'), stateWords[now.state]];
    if (now.short) details.unshift(localise(now.short));
    // two rules may read the same: their ids tell them apart
    const hasTwin = rules.some((other) => other !== rule && localise(other.label) === label);
    if (hasTwin) details.push(rule.id);
    return { id: rule.id, label, detail: details.join(' · ') };
  });

/** Chooses a rule value by name. Below, it shows today's value, its source and how certain it is. */
export function RuleField({
  label,
  help,
  edits,
  kinds,
  extra = [],
}: Control & {
  readonly kinds?: readonly string[];
  readonly extra?: readonly { readonly id: string; readonly label: string }[];
}) {
  const { vocabulary, locked, workflow, step = '' } = useInspector();
  const [picking, setPicking] = useState(false);
  const id = stringOf(edits.value);
  const rule = ruleOf(vocabulary, id);
  const value = rule === undefined ? undefined : inForce(rule, vocabulary.today);
  const named = extra.find((choice) => choice.id === id);
  const ruleName = rule === undefined ? id || t('Chọn quy định…', 'Choose a rule…') : localise(rule.label);
  const caption = named?.label ?? ruleName;
  const ofKinds = vocabulary.rules.filter((candidate) => kinds === undefined || kinds.includes(candidate.kind));
  const fitting = picking ? fittingRules(ofKinds, edits.path, activityOf(workflow, step)?.type ?? '') : [];
  const choices: readonly Choice[] = [...extra, ...ruleChoices(vocabulary, fitting)];
  return (
    <Field label={label} path={edits.path} help={help}>
      {({ id: control, describedBy }) => (
        <>
          <div className="row">
            <button
              type="button"
              id={control}
              className="pick"
              disabled={locked}
              aria-describedby={describedBy}
              aria-haspopup="dialog"
              onClick={() => setPicking(true)}
              aria-label={`${label}: ${caption}`}
            >
              <span>{caption}</span>
              <Icon name="chevronDown" size={16} />
            </button>
            {edits.value !== undefined && <ClearButton label={label} edits={edits} />}
          </div>
          {value !== undefined && (
            <p className="source">
              {value.short && <strong>{localise(value.short)}</strong>}{' '}
              <span className={`tag ${value.state === 'assumed' ? 'soon' : value.state === 'confirmed' ? 'done' : ''}`}>
                {stateWords[value.state]}
              </span>
              <small>
                {value.basis ?? t('Chưa có căn cứ', 'No source')} · {t('từ', 'from')} {formatDate(value.from)}
                {value.to === null ? '' : ` ${t('đến', 'to')} ${formatDate(value.to)}`}
              </small>
            </p>
          )}
          {picking && (
            <Picker
              title={t('Chọn quy định', 'Choose a rule')}
              placeholder={t('Tên hoặc nội dung quy định', 'Search rules')}
              choices={choices}
              close={() => setPicking(false)}
              choose={(chosen) => {
                edits.change(chosen);
                setPicking(false);
              }}
            />
          )}
        </>
      )}
    </Field>
  );
}

/** Chooses several rule values from a searchable list. It shows the source document of each. */
export function RulesField({
  label,
  edits,
  extra = [],
}: {
  readonly label: string;
  readonly edits: Edits;
  readonly extra?: readonly { readonly id: string; readonly label: string }[];
}) {
  const { vocabulary, locked } = useInspector();
  const [picking, setPicking] = useState(false);
  const ids = stringsOf(edits.value);
  const name = (id: string) =>
    extra.find((choice) => choice.id === id)?.label ?? localise(ruleOf(vocabulary, id)?.label ?? { vi: id });
  const source = (id: string) => {
    const rule = ruleOf(vocabulary, id);
    return rule === undefined ? undefined : inForce(rule, vocabulary.today)?.basis;
  };
  const setIds = (next: readonly string[]) => edits.change(next.length === 0 ? undefined : next);
  return (
    <Field label={label} path={edits.path}>
      {({ id, describedBy }) => (
        <>
          {ids.length > 0 && (
            <ul className="taken">
              {ids.map((ruleId) => (
                <li key={ruleId}>
                  <span>
                    {name(ruleId)}
                    {source(ruleId) && <small>{source(ruleId)}</small>}
                  </span>
                  {!locked && (
                    <RemoveButton
                      label={t(`Bỏ ${name(ruleId)}`, `Remove ${name(ruleId)}`)}
                      remove={() => setIds(ids.filter((other) => other !== ruleId))}
                    />
                  )}
                </li>
              ))}
            </ul>
          )}
          <AddButton
            id={id}
            disabled={locked}
            aria-describedby={describedBy}
            aria-haspopup="dialog"
            onClick={() => setPicking(true)}
            aria-label={t(`${label}: thêm căn cứ`, `${label}: add a legal basis`)}
          >
            {t('Thêm căn cứ', 'Add a legal basis')}
          </AddButton>
          {picking && (
            <Picker
              title={label}
              placeholder={t('Tên hoặc nội dung quy định', 'Search rules')}
              choices={[...extra, ...ruleChoices(vocabulary, vocabulary.rules)].filter(
                (choice) => !ids.includes(choice.id),
              )}
              staysOpen
              close={() => setPicking(false)}
              choose={(chosen) => setIds([...ids, chosen])}
            />
          )}
        </>
      )}
    </Field>
  );
}

/** Steps to choose from: by name, in the order of the workflow. */
export const stepChoices = (
  { workflow, kinds }: Pick<InspectorScope, 'workflow' | 'kinds'>,
  wants?: (type: string) => boolean,
): readonly Choice[] =>
  activitiesOf(workflow)
    .filter((activity) => wants === undefined || wants(activity.type))
    .map((activity) => {
      const kind = kinds.get(activity.type);
      return {
        id: activity.id,
        label: localise(labelOf(activity)),
        group: kind === undefined ? activity.type : localise(kind.name),
        icon: iconOf(kind),
      };
    });

/** One of several outcomes of a step, written as `step.outcome`. */
const outcomeChoices = ({ workflow, kinds }: InspectorScope): readonly Choice[] =>
  activitiesOf(workflow).flatMap((activity) => {
    const kind = kinds.get(activity.type);
    const outcomes = kind?.isHuman === true ? outcomesOf(activity, kind) : [];
    return outcomes.length < 2
      ? []
      : outcomes.map((outcome) => ({
          id: `${activity.id}.${stringOf(outcome['id'])}`,
          label: `${localise(labelOf(activity))}: ${localise(textOf(outcome))}`,
          group: t('Chỉ khi có kết quả', 'Specific outcome'),
        }));
  });

/** One step, or several. */
export function StepField({
  label,
  help,
  edits,
  many = false,
  back = false,
  itself = back,
  outcomes = false,
  typed = false,
  interrupts = [],
}: Control & {
  readonly many?: boolean;
  /** Offers only the steps that a case can go back to: those that people handle, including this one. */ readonly back?: boolean;
  /** The step that is edited may be chosen too. */
  readonly itself?: boolean;
  /** The user may choose one outcome of a step instead of the step. */ readonly outcomes?: boolean;
  /** The user may type an id, because the workflow that has the step may not be available. */ readonly typed?: boolean;
  /** These are offered in addition to the steps. */ readonly interrupts?: readonly JsonObject[];
}) {
  const inspector = useInspector();
  const [picking, setPicking] = useState(false);
  const ids = typeof edits.value === 'string' ? [edits.value] : stringsOf(edits.value);
  const others = [
    // several interrupts may share an id
    ...interrupts
      .filter(({ id }, index) => interrupts.findIndex((other) => other['id'] === id) === index)
      .map((interrupt): Choice => ({
        id: stringOf(interrupt['id']),
        label: localise(textOf(interrupt)),
        detail: stringOf(interrupt['id']),
        group: t('Sự việc giữa chừng', 'Interrupts'),
      })),
    ...(outcomes ? outcomeChoices(inspector) : []),
  ];
  const name = (id: string) => {
    const activity = activitiesOf(inspector.workflow).find((candidate) => candidate.id === id);
    return activity === undefined
      ? (others.find((choice) => choice.id === id)?.label ?? describePath(id, inspector.paths))
      : localise(labelOf(activity));
  };
  const later = back ? stepsAfter(inspector.workflow, inspector.step ?? '', inspector.kinds) : new Set<string>();
  const setIds = (next: readonly string[]) => edits.change(next.length === 0 ? undefined : many ? next : next.at(-1));
  return (
    <Field label={label} path={edits.path} help={help}>
      {({ id, describedBy }) => (
        <>
          <div className="chips">
            {ids.map((stepId) => (
              <span key={stepId} className="chip">
                {name(stepId)}
                {!inspector.locked && (
                  <button
                    type="button"
                    onClick={() => setIds(ids.filter((other) => other !== stepId))}
                    aria-label={t(`Bỏ ${name(stepId)}`, `Remove ${name(stepId)}`)}
                  >
                    <Icon name="x" size={14} />
                  </button>
                )}
              </span>
            ))}
            <AddButton
              id={id}
              disabled={inspector.locked}
              aria-describedby={describedBy}
              aria-haspopup="dialog"
              onClick={() => setPicking(true)}
              aria-label={t(`${label}: chọn bước`, `${label}: choose a step`)}
            >
              {t('Chọn bước', 'Choose a step')}
            </AddButton>
          </div>
          {picking && (
            <Picker
              title={label}
              placeholder={t('Tên bước', 'Step name')}
              choices={[
                ...stepChoices(inspector, back ? (type) => inspector.kinds.get(type)?.isHuman === true : undefined),
                ...others,
              ].filter(
                (choice) =>
                  !later.has(choice.id) && !ids.includes(choice.id) && (itself || choice.id !== inspector.step),
              )}
              {...(typed ? { customChoice: asTyped } : {})}
              staysOpen={many}
              close={() => setPicking(false)}
              choose={(chosen) => {
                setIds([...ids, chosen]);
                if (!many) setPicking(false);
              }}
            />
          )}
        </>
      )}
    </Field>
  );
}
