import type { FocusEvent } from 'react';
import { useState } from 'react';
import { useSession } from '../editor/context';
import type { Found } from '../editor/problems';
import { Icon } from '../icons/Icon';
import { iconOf } from '../icons/kinds';
import { portsFollow, withActivity, withProperty } from '../model/edits';
import type { Json, Path } from '../model/json';
import { isList, isObject, objectOf, objectsOf, stringOf, valueAt, written } from '../model/json';
import type { Input, StepKind } from '../model/kinds';
import { outcomesOf } from '../model/kinds';
import { isSpokenOf } from '../model/spoken';
import { free, kebab, textIn, textOf, withBothIn } from '../model/text';
import type { Activity } from '../model/workflow';
import { activitiesOf, labelOf, notesOf, unwrapped } from '../model/workflow';
import { deadlineWords, effectWords, labelFor, ruleWords, whoWords } from '../words/describe';
import { mergedWords, pathWords } from '../words/paths';
import { conditionWords, termWords } from '../words/sentences';
import { t, words } from '../words/say';
import { PaperButtons } from '../papers/PaperButtons';
import { PhaseSection } from '../phases/PhaseSection';
import { AreaField, SplitText, TextField } from './fields';
import type { Edits, Frame } from './frame';
import { useFrame } from './frame';
import { InputEditor, isWords } from './InputEditor';
import { Notes } from './Notes';
import { OfficialPage, officialPage } from './OfficialPage';
import { OpenWays } from './OpenWays';
import { JsonEditor } from './others';
import { Section } from './Section';

/** Compound properties have a section of their own; the plain ones stand together. */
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
const isPlain = (input: Input): boolean => plainEditors.has(input.editor) || isWords(input);

const ofVotes = ['body', 'meeting', 'elects', 'seats', 'grades', 'names', 'places', 'points', 'threshold'];
const ofMessages = ['document', 'opens', 'for', 'answerBy', 'connection', 'sends'];
/** The main properties of a step that people handle, in their order. */
const mainProperties = ['who', ...ofVotes, ...ofMessages, 'fields', 'deadline', 'outcomes'];

function mainInputsOf(kind: StepKind | undefined): readonly Input[] {
  if (kind === undefined) return [];
  if (!kind.isHuman) return kind.inputs.filter((input) => !isPlain(input) || mainProperties.includes(input.property));
  return mainProperties.flatMap((property) => kind.inputs.filter((input) => input.property === property));
}

const isSet = (value: Json | undefined): boolean => (isList(value) ? value.length > 0 : Boolean(value));

/** The name and the main properties of a step. One line holds all others, and names those in use. */
export function StepInspector({
  activity,
  kind,
  found,
}: {
  readonly found: Found;
  readonly activity: Activity;
  readonly kind: StepKind | undefined;
}) {
  const session = useSession();
  const frame = useFrame();
  const { workflow, problems, locked } = frame;
  const { id } = activity;

  const general = problems.filter((problem) => problem.path === null || problem.path === '');
  const edits = (path: Path): Edits => ({
    value: valueAt(activity, path),
    path: written(path),
    change: (value, burst) =>
      session.edit(
        portsFollow(id, frame.kinds, withProperty(id, path, value)),
        '',
        burst === undefined ? undefined : `${id}.${written(path)}.${burst}`,
      ),
  });
  const main = mainInputsOf(kind);
  const beforePapers = main.findIndex((input) => input.editor === 'document') + 1 || main.length;
  const others = (kind?.inputs ?? []).filter((input) => !main.includes(input));
  const plain = others.filter(isPlain);
  const inUse = (inputs: readonly Input[]): string =>
    inputs
      .filter((input) => isSet(activity[input.property]))
      .map((input) => words(input.label))
      .join(' · ');
  const editorOf = (input: Input) => (
    <InputEditor key={input.property} input={input} kind={kind} edits={wrappedEdits(input, edits([input.property]))} />
  );
  const sectionOf = (input: Input) => {
    const summary = summaryOf(input, activity, kind, frame);
    const isEmpty = summary === '' && !isSet(activity[input.property]);
    const isWholePoint = kind?.isHuman === false && input.editor !== 'who';
    return (
      <Section
        key={input.property}
        title={words(input.label)}
        summary={summary}
        path={input.property}
        startsOpen={main.includes(input) && (isEmpty || isWholePoint)}
      >
        {editorOf(input)}
      </Section>
    );
  };
  // the official's page opens with the first edit of the form, unless the user has closed it or it has no room
  const [showsPage, setShowsPage] = useState<boolean>();
  const focused = ({ target }: FocusEvent): void => {
    if (target.closest('li[data-path^=fields]') !== null && innerWidth > 1000) setShowsPage(showsPage ?? true);
  };
  return (
    <div className="inspector-body" onFocus={focused}>
      {showsPage === true && <OfficialPage close={() => setShowsPage(false)} />}
      <p className="kind-line">
        <Icon name={iconOf(kind)} size={16} />
        {kind === undefined ? t('Loại bước hệ thống chưa biết', 'A kind of step that is not known') : words(kind.name)}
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
        {kind?.isHuman === false && <small>{words(kind.description)}</small>}
      </p>
      <SplitText
        label={t('Tên bước', 'Name of the step')}
        property="displayText"
        path="name"
        control={AreaField}
        value={textIn(activity, 'displayText')}
        change={(name, burst) => frame.changeStep((step) => withBothIn(step, 'displayText', name), burst)}
      />
      {general.length > 0 && (
        <ul className="general">
          {general.map((problem, index) => (
            <li key={index} className={problem.severity}>
              <Icon name="triangleAlert" size={15} />
              {words(problem.text)}
            </li>
          ))}
        </ul>
      )}

      {kind?.isTerminal === true && <OpenWays id={id} />}
      {main.slice(0, beforePapers).map(sectionOf)}
      <PaperButtons found={found} />
      {main.slice(beforePapers).map(sectionOf)}
      <Section
        title={t('Thiết lập khác', 'More settings')}
        summary={inUse(others)}
        of={others.map((input) => input.property)}
      >
        <Section title={t('Chung', 'General')} summary={inUse(plain)} of={plain.map((input) => input.property)}>
          {plain.map(editorOf)}
          <StepId activity={activity} />
        </Section>
        {others.filter((input) => !isPlain(input)).map(sectionOf)}
        <PhaseSection activity={activity} edits={edits} />
        <Section title={t('Bản ghi JSON', 'As JSON')} whileOpen>
          <JsonEditor
            label={t('Toàn bộ bước', 'The whole step')}
            help={t(
              'Dành cho người quen định dạng này; thay đổi có hiệu lực khi rời ô.',
              'For who knows the format; taken when the field is left.',
            )}
            edits={{
              value: activity,
              path: '',
              change: (value) => {
                if (isObject(value) && typeof value['type'] === 'string')
                  session.edit(
                    portsFollow(
                      id,
                      frame.kinds,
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
          <button type="button" className="button plain" onClick={() => session.choose([])}>
            {t('Thuộc tính của quy trình', 'Properties of the procedure')}
          </button>
        )}
      </p>
    </div>
  );
}

function StepId({ activity }: { readonly activity: Activity }) {
  const session = useSession();
  const { workflow } = useFrame();
  const [typed, setTyped] = useState<string>();
  const taken = new Set(
    activitiesOf(workflow)
      .map((each) => each.id)
      .filter((id) => id !== activity.id),
  );
  const wanted = typed === undefined ? activity.id : kebab(typed);
  const wrong = wanted === '' || taken.has(wanted);
  const suggested = free(kebab(labelOf(activity).vi), taken);
  const rename = (to: string) => session.rename(activity.id, to);
  return (
    <div
      onBlur={() => {
        if (typed !== undefined && !wrong && wanted !== activity.id) rename(wanted);
        setTyped(undefined);
      }}
    >
      <TextField
        label={t('Mã bước', 'Id of the step')}
        mono
        help={
          wrong
            ? t('Mã này trống hoặc đã có bước khác dùng.', 'Empty, or another step has it.')
            : isSpokenOf(workflow, activity.id)
              ? t(
                  'Nơi nào nhắc đến bước này cũng đổi theo. Hồ sơ đang chạy ở bản đã công bố không đổi.',
                  'Whatever speaks of the step changes with it.',
                )
              : t('Chữ thường không dấu, nối bằng gạch.', 'Lower-case ASCII with hyphens.')
        }
        edits={{ value: typed ?? activity.id, path: 'id', change: (value) => setTyped(stringOf(value)) }}
      />
      {suggested !== activity.id && !isSpokenOf(workflow, activity.id) && (
        <button type="button" className="pick small" onClick={() => rename(suggested)}>
          {t(`Đặt mã theo tên: ${suggested}`, `Take the name: ${suggested}`)}
        </button>
      )}
    </div>
  );
}

/** Inputs that Elsa wraps are edited bare and wrapped again as they were. */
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
    change: (value, burst) =>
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
        burst,
      ),
  };
}

/** Sums up a property in one line, for its closed section. */
function summaryOf(input: Input, activity: Activity, kind: StepKind | undefined, { vocabulary, paths }: Frame): string {
  const value = unwrapped(activity[input.property]);
  switch (input.editor) {
    case 'who':
      return whoWords(value, vocabulary);
    case 'form':
      return objectsOf(value)
        .map((field) => words(textOf(field)) || pathWords(stringOf(field['id']), paths))
        .join(' · ');
    case 'dossier':
      return count(value, t('giấy tờ', 'papers'));
    case 'outcomes':
      return kind === undefined
        ? ''
        : outcomesOf(activity, kind)
            .map((outcome) => words(textOf(outcome)))
            .join(' · ');
    case 'checks':
      return count(value, t('điều kiện', 'checks'));
    case 'deadline':
      return deadlineWords(value, vocabulary);
    case 'reminders':
      return count(value, t('việc nhắc', 'reminders'));
    case 'effects':
      return objectsOf(value)
        .map((effect) => effectWords(effect, vocabulary))
        .join('; ');
    case 'condition':
      return input.asks === undefined
        ? conditionWords(value, { paths, vocabulary })
        : value === undefined
          ? ''
          : t('đã đặt', 'set');
    case 'cases':
      return count(value, t('trường hợp', 'cases'));
    case 'branches':
      return count(value, t('nhánh', 'branches'));
    case 'list':
      return count(value, t('dòng', 'rows'));
    case 'term':
      return value === undefined
        ? ''
        : input.asks === undefined
          ? termWords(value, { paths, vocabulary })
          : t('đã đặt', 'set');
    case 'document':
      return words(textOf(value));
    case 'mail':
      return mergedWords(words(textOf(objectOf(value)['subject'])), paths, vocabulary);
    case 'choice':
      return labelFor(vocabulary.connections ?? [], stringOf(value));
    case 'rule':
      return labelFor(input.options, ruleWords(vocabulary, stringOf(value)));
    case 'body':
      return labelFor(
        [...vocabulary.bodies, ...vocabulary.places, ...input.options],
        stringOf(objectOf(value)['kind'] ?? value),
      );
    case 'path':
      return pathWords(stringOf(value), paths);
    default:
      return '';
  }
}

const count = (value: Json | undefined, noun: string): string =>
  isList(value) && value.length > 0 ? `${value.length} ${noun}` : '';
