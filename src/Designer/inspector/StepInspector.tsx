import type { FocusEvent } from 'react';
import { useState } from 'react';
import { useSession } from '../session/context';
import type { ProblemIndex } from '../session/problems';
import { Icon } from '../icons/Icon';
import { iconOf } from '../icons/kinds';
import { describeStep, portsFollow, withActivity, withProperty } from '../model/edits';
import type { Json, Path } from '../model/json';
import { formatPath, isList, isObject, objectOf, objectsOf, stringOf, valueAt } from '../model/json';
import type { Input, StepKind } from '../model/kinds';
import { outcomesOf, portsOf } from '../model/kinds';
import { branchesFollow } from '../model/parallel';
import { isReferenced } from '../model/references';
import { targetOf } from '../model/rewiring';
import { kebab, textIn, textOf, uniqueId, withBothIn } from '../model/text';
import type { Activity } from '../model/workflow';
import { activitiesOf, labelOf, notesOf, unwrapped } from '../model/workflow';
import { PaperButtons } from './papers/PaperButtons';
import { PhaseSection } from './PhaseSection';
import { describeAssignees, describeDeadline, describeEffect, describeRule, labelFor } from '../words/describe';
import { localise, t } from '../words/locale';
import { describePath, withFieldNames } from '../words/paths';
import { describeCondition, describeTerm } from '../words/sentences';
import type { Edits, InspectorScope } from './context';
import { useInspector } from './context';
import { AreaField, SplitText, TextField } from './fields';
import { InputEditor, isBilingualText } from './InputEditor';
import { JsonEditor } from './JsonEditor';
import { Notes } from './Notes';
import { OfficialPage, officialPage } from './OfficialPage';
import { countSummary, GeneralProblems, Section } from './Section';
import { UnconnectedOutcomes } from './UnconnectedOutcomes';

/** Compound properties have a section of their own; the simple ones share a section. */
const plainEditors: ReadonlySet<Input['editor']> = new Set([
  'text',
  'longText',
  'choice',
  'yesNo',
  'class',
  'rule',
  'step',
  'words',
  'path',
  'place',
  'number',
  'procedure',
  'given',
  'fields',
]);
const isPlain = (input: Input): boolean => plainEditors.has(input.editor) || isBilingualText(input);

const voteProperties = ['body', 'meeting', 'elects', 'seats', 'grades', 'names', 'places', 'points', 'threshold'];
const messageProperties = ['document', 'opens', 'for', 'answerBy', 'connection', 'sends'];
/** The main properties of a step that people handle, in their order. */
const mainProperties = ['who', ...voteProperties, ...messageProperties, 'fields', 'deadline', 'outcomes', 'onlyWhen'];

function mainInputsOf(kind: StepKind | undefined): readonly Input[] {
  if (kind === undefined) return [];
  if (!kind.isHuman) return kind.inputs.filter((input) => !isPlain(input) || mainProperties.includes(input.property));
  return mainProperties.flatMap((property) => kind.inputs.filter((input) => input.property === property));
}

const isSet = (value: Json | undefined): boolean => (isList(value) ? value.length > 0 : Boolean(value));

/** The name and the main properties of a step. The others are in a collapsed section, whose summary names those in use. */
export function StepInspector({
  activity,
  kind,
  problemIndex,
}: {
  readonly problemIndex: ProblemIndex;
  readonly activity: Activity;
  readonly kind: StepKind | undefined;
}) {
  const session = useSession();
  const inspector = useInspector();
  const { workflow, locked } = inspector;
  const { id } = activity;

  const edits = (path: Path): Edits => ({
    value: valueAt(activity, path),
    path: formatPath(path),
    change: (value, undoGroup) =>
      session.edit(
        branchesFollow(id, inspector.kinds, portsFollow(id, inspector.kinds, withProperty(id, path, value))),
        '',
        undoGroup === undefined ? undefined : `${id}.${formatPath(path)}.${undoGroup}`,
      ),
  });
  const main = mainInputsOf(kind);
  const beforePapers = main.findIndex((input) => input.editor === 'document') + 1 || main.length;
  const others = (kind?.inputs ?? []).filter((input) => !main.includes(input));
  const plain = others.filter(isPlain);
  const inUse = (inputs: readonly Input[]): string =>
    inputs
      .filter((input) => isSet(activity[input.property]))
      .map((input) => localise(input.label))
      .join(' · ');
  const editorOf = (input: Input) => (
    <InputEditor key={input.property} input={input} kind={kind} edits={wrappedEdits(input, edits([input.property]))} />
  );
  const sectionOf = (input: Input) => {
    const summary = summaryOf(input, activity, kind, inspector);
    const isEmpty = summary === '' && !isSet(activity[input.property]);
    const isAutomaticAction = kind?.isHuman === false && input.editor !== 'who';
    return (
      <Section
        key={input.property}
        title={localise(input.label)}
        summary={summary}
        path={input.property}
        startsOpen={main.includes(input) && input.property !== 'onlyWhen' && (isEmpty || isAutomaticAction)}
      >
        {editorOf(input)}
        {input.property === 'onlyWhen' && <WhereSkippedLeads step={activity} />}
      </Section>
    );
  };
  // a step from a file may have only its Elsa name, which must not come back while the user clears the box
  const [isRenamed, setRenamed] = useState(false);

  // the official's page opens with the first edit of the form, unless the user has closed it or it has no room
  const [showsPage, setShowsPage] = useState<boolean>();
  const onFocus = ({ target }: FocusEvent): void => {
    if (target.closest('li[data-path^=fields]') !== null && innerWidth > 1000) setShowsPage(showsPage ?? true);
  };
  return (
    <div className="inspector-body" onFocus={onFocus}>
      {showsPage === true && <OfficialPage close={() => setShowsPage(false)} />}
      <p className="kind-line">
        <Icon name={iconOf(kind)} size={16} />
        {kind === undefined ? t('Loại bước hệ thống chưa biết', 'Unknown step type') : localise(kind.name)}
        {kind?.isHuman === true && (
          <button
            type="button"
            className="pick small"
            aria-pressed={showsPage === true}
            onClick={() => setShowsPage(showsPage !== true)}
          >
            {officialPage}
          </button>
        )}
        {kind?.isHuman === false && <small>{localise(kind.description)}</small>}
      </p>
      <SplitText
        label={t('Tên bước', 'Step name')}
        property="displayText"
        path="name"
        control={AreaField}
        value={isRenamed ? textIn(activity, 'displayText') : labelOf(activity)}
        change={(name, undoGroup) => {
          setRenamed(true);
          inspector.changeStep((step) => withBothIn(step, 'displayText', name), undoGroup);
        }}
      />
      <GeneralProblems />

      {kind?.isTerminal === true && <UnconnectedOutcomes id={id} />}
      {main.slice(0, beforePapers).map(sectionOf)}
      <PaperButtons problemIndex={problemIndex} />
      {main.slice(beforePapers).map(sectionOf)}
      <Section
        title={t('Thiết lập khác', 'More settings')}
        summary={inUse(others)}
        properties={others.map((input) => input.property)}
      >
        <Section title={t('Chung', 'General')} summary={inUse(plain)} properties={plain.map((input) => input.property)}>
          {plain.map(editorOf)}
          <StepId activity={activity} />
        </Section>
        {others.filter((input) => !isPlain(input)).map(sectionOf)}
        <PhaseSection activity={activity} edits={edits} />
        <Section title={t('Bản ghi JSON', 'JSON')} whileOpen>
          <JsonEditor
            label={t('Toàn bộ bước', 'Step definition')}
            help={t(
              'Dành cho người quen định dạng này; thay đổi có hiệu lực khi rời ô.',
              'For advanced users. Changes apply when you leave the field.',
            )}
            edits={{
              value: activity,
              path: '',
              change: (value) => {
                if (isObject(value) && typeof value['type'] === 'string')
                  session.edit(
                    portsFollow(
                      id,
                      inspector.kinds,
                      withActivity(id, () => ({ ...value, id, type: stringOf(value['type']) })),
                    ),
                  );
              },
            }}
          />
        </Section>
      </Section>
      <Section
        title={t('Ghi chú', 'Comments')}
        summary={notesOf(activity).length === 0 ? '' : `${notesOf(activity).length}`}
        path="metadata.comments"
      >
        <Notes activity={activity} locked={locked} />
      </Section>
      <p className="inspector-acts">
        {activitiesOf(workflow).length > 0 && !locked && (
          <button type="button" className="button plain" onClick={() => session.select([])}>
            {t('Thuộc tính của quy trình', 'Procedure properties')}
          </button>
        )}
      </p>
    </div>
  );
}

/** Says where the case goes if the step is skipped: it follows the first connected outcome. */
function WhereSkippedLeads({ step }: { readonly step: Activity }) {
  const { workflow, kinds } = useInspector();
  const targets = portsOf(step, kinds.get(step.type))
    .filter((port) => port.kind !== 'overdue')
    .flatMap((port) => targetOf(workflow, { step: step.id, port: port.id }) ?? []);
  if (targets[0] === undefined) return null;
  const next = localise(describeStep(workflow, targets[0]));
  return (
    <p className="hint">
      {t(`Nếu không, hồ sơ đi thẳng đến “${next}”.`, `Otherwise the case goes straight to “${next}”.`)}
    </p>
  );
}

function StepId({ activity }: { readonly activity: Activity }) {
  const session = useSession();
  const { workflow } = useInspector();
  const [typed, setTyped] = useState<string>();
  const taken = new Set(
    activitiesOf(workflow)
      .map((step) => step.id)
      .filter((id) => id !== activity.id),
  );
  const wanted = typed === undefined ? activity.id : kebab(typed);
  const isInvalid = wanted === '' || taken.has(wanted);
  const suggested = uniqueId(kebab(labelOf(activity).vi), taken);
  const rename = (to: string) => session.rename(activity.id, to);
  return (
    <div
      onBlur={() => {
        if (typed !== undefined && !isInvalid && wanted !== activity.id) rename(wanted);
        setTyped(undefined);
      }}
    >
      <TextField
        label={t('Mã bước', 'Step ID')}
        mono
        help={
          isInvalid
            ? t('Mã này trống hoặc đã có bước khác dùng.', 'This ID is empty or already used by another step.')
            : isReferenced(workflow, activity.id)
              ? t(
                  'Nơi nào nhắc đến bước này cũng đổi theo. Hồ sơ đang chạy ở bản đã công bố không đổi.',
                  'References to this step are updated automatically. Running cases are not affected.',
                )
              : t('Chữ thường không dấu, nối bằng gạch.', 'Use lower-case letters without accents, and hyphens.')
        }
        edits={{ value: typed ?? activity.id, path: 'id', change: (value) => setTyped(stringOf(value)) }}
      />
      {suggested !== activity.id && !isReferenced(workflow, activity.id) && (
        <button type="button" className="pick small" onClick={() => rename(suggested)}>
          {t(`Đặt mã theo tên: ${suggested}`, `Use the name as ID: ${suggested}`)}
        </button>
      )}
    </div>
  );
}

/**
 * Elsa wraps some inputs in an expression object. This unwraps the value for the editor, and wraps each change in the
 * same way.
 */
function wrappedEdits(input: Input, edits: Edits): Edits {
  const stored = edits.value;
  const isWrapped = isObject(stored) && 'expression' in stored;
  if (!isWrapped && !(input.isWrapped && stored === undefined)) return edits;
  const before = objectOf(stored);
  const expression = objectOf(before['expression']);
  const type = stringOf(expression['type']) || input.syntax;
  return {
    ...edits,
    value: unwrapped(stored),
    change: (value, undoGroup) =>
      edits.change(
        value === undefined
          ? undefined
          : {
              ...(isWrapped ? before : { typeName: input.typeName || null }),
              expression: {
                ...expression,
                type,
                value: type === 'Object' && typeof expression['value'] === 'string' ? JSON.stringify(value) : value,
              },
            },
        undoGroup,
      ),
  };
}

/** Sums up a property in one line, for its closed section. */
function summaryOf(
  input: Input,
  activity: Activity,
  kind: StepKind | undefined,
  { vocabulary, paths }: InspectorScope,
): string {
  const value = unwrapped(activity[input.property]);
  switch (input.editor) {
    case 'who':
      return describeAssignees(value, vocabulary);
    case 'form':
      return objectsOf(value)
        .map((field) => localise(textOf(field)) || describePath(stringOf(field['id']), paths))
        .join(' · ');
    case 'dossier':
      return countSummary(value, 'giấy tờ', 'paper');
    case 'outcomes':
      return kind === undefined
        ? ''
        : outcomesOf(activity, kind)
            .map((outcome) => localise(textOf(outcome)))
            .join(' · ');
    case 'checks':
      return countSummary(value, 'điều kiện', 'check');
    case 'deadline':
      return describeDeadline(value, vocabulary);
    case 'reminders':
      return countSummary(value, 'việc nhắc', 'reminder');
    case 'effects':
      return objectsOf(value)
        .map((effect) => describeEffect(effect, vocabulary))
        .join('; ');
    case 'condition':
      if (input.property === 'onlyWhen' && value === undefined) return '';
      return input.scope === undefined
        ? describeCondition(value, { paths, vocabulary })
        : value === undefined
          ? ''
          : t('đã đặt', 'set');
    case 'cases':
      return countSummary(value, 'trường hợp', 'condition');
    case 'branches':
      return countSummary(value, 'nhánh', 'branch', 'branches');
    case 'list':
      return countSummary(value, 'dòng', 'row');
    case 'term':
      return value === undefined
        ? ''
        : input.scope === undefined
          ? describeTerm(value, { paths, vocabulary })
          : t('đã đặt', 'set');
    case 'document':
      return localise(textOf(value));
    case 'mail':
      return withFieldNames(localise(textOf(objectOf(value)['subject'])), paths, vocabulary);
    case 'choice':
      return labelFor(vocabulary.connections ?? [], stringOf(value));
    case 'rule':
      return labelFor(input.options, describeRule(vocabulary, stringOf(value)));
    case 'body':
      return labelFor(
        [...vocabulary.bodies, ...vocabulary.places, ...input.options],
        stringOf(objectOf(value)['kind'] ?? value),
      );
    case 'path':
      return describePath(stringOf(value), paths);
    default:
      return '';
  }
}
