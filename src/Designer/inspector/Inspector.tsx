import type { KeyboardEvent } from 'react';
import { useEffect, useMemo, useRef, useState } from 'react';
import { useSession, useSessionState, useSurroundings, useWorkflow } from '../editor/context';
import { showEnglish, useEnglish } from '../editor/english';
import type { Found } from '../editor/problems';
import { Icon } from '../icons/Icon';
import { iconOf } from '../icons/kinds';
import { portsFollow, withActivity, withProperty } from '../model/edits';
import type { Json, Path } from '../model/json';
import { isList, isObject, objectOf, objectsOf, stringOf, written } from '../model/json';
import type { Input, StepKind } from '../model/kinds';
import { outcomesOf } from '../model/kinds';
import { isSpokenOf } from '../model/spoken';
import { free, kebab, textIn, textOf, withBothIn } from '../model/text';
import type { Activity } from '../model/workflow';
import { activitiesOf, activityOf, labelOf, notesOf, procedureOf, unwrapped } from '../model/workflow';
import { deadlineWords, effectWords, labelFor, ruleWords, whoWords } from '../words/describe';
import { pathsFor } from '../words/drawingPaths';
import { mergedWords, withPaths } from '../words/paths';
import { conditionWords, termWords } from '../words/sentences';
import { t, words } from '../words/say';
import { PaperButtons } from '../papers/PaperButtons';
import { PhaseSection } from '../phases/PhaseSection';
import { AreaField, SplitText, TextField } from './fields';
import type { Edits, Frame } from './frame';
import { FrameContext, useFrame } from './frame';
import { InputEditor, isWords } from './InputEditor';
import { Notes } from './Notes';
import { OpenWays } from './OpenWays';
import { JsonEditor } from './others';
import { ProcedureInspector } from './ProcedureInspector';
import { addRow, keepFocus, neighbour, outwards } from './reach';
import { Section } from './Section';
import { relatedPaths } from '../words/relatedPaths';
import { useDrawn } from './drawn';

/** Shows the properties of the chosen step, or of the procedure. Escape goes one level out, and finally back to the drawing. */
export function Inspector({
  found,
  close,
  leave,
}: {
  readonly found: Found;
  readonly close: () => void;
  readonly leave: () => void;
}) {
  const session = useSession();
  const { kinds, vocabulary } = useSurroundings();
  const workflow = useWorkflow();
  const chosen = useSessionState((state) => state.chosen);
  const choice = useSessionState((state) => state.choice);
  const focus = useSessionState((state) => state.focus);
  const locked = useSessionState((state) => state.heldBy) !== undefined;
  const english = useEnglish();
  const id = chosen.length === 1 ? chosen[0] : undefined;
  const activity = id === undefined ? undefined : activityOf(workflow, id);
  const panel = useRef<HTMLElement>(null);

  useEffect(() => {
    if (focus !== undefined) goTo(panel.current, focus.path);
  }, [focus]);

  useEffect(() => (panel.current === null ? undefined : keepFocus(panel.current, leave)), [leave]);

  const keyed = (event: KeyboardEvent): void => {
    const { target, currentTarget } = event;
    if (event.defaultPrevented || !(target instanceof Element) || !currentTarget.contains(target)) return;
    const next =
      (event.key === 'ArrowDown' || event.key === 'ArrowUp') && !event.altKey
        ? neighbour(target, currentTarget, event.key === 'ArrowDown' ? 1 : -1)
        : undefined;
    if (event.key === 'Escape') {
      if (!outwards(target, currentTarget)) leave();
    } else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      if (!addRow(target, currentTarget)) return;
    } else if (next !== undefined) next.focus();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  const related = procedureOf(workflow)['related'];
  const { found: drawings, isLoading } = useDrawn(objectsOf(related).map((each) => stringOf(each['procedure'])));
  const ofRelated = useMemo(
    () => objectsOf(related).flatMap((each) => relatedPaths(each, drawings, { kinds, vocabulary })),
    [related, drawings, kinds, vocabulary],
  );

  const frame = useMemo(
    (): Frame => ({
      workflow,
      step: activity?.id,
      kinds,
      vocabulary,
      paths: withPaths(pathsFor(workflow, vocabulary, kinds, activity?.id), ofRelated),
      fields: objectsOf(activity?.['fields']),
      english,
      locked,
      problems: found.of.get(activity?.id ?? null) ?? [],
      changeStep: (change, burst) => {
        if (activity !== undefined) session.edit(withActivity(activity.id, change), '', burst);
      },
    }),
    [workflow, activity, kinds, vocabulary, english, locked, found, session, ofRelated],
  );

  return (
    <FrameContext value={frame}>
      <aside
        className="inspector"
        ref={panel}
        aria-busy={isLoading}
        aria-label={t('Thuộc tính', 'Properties')}
        onBlur={() => session.pause()}
        onKeyDown={keyed}
      >
        <div className="inspector-top">
          <label className="english">
            <input type="checkbox" checked={english} onChange={(event) => showEnglish(event.target.checked)} />
            <span>{t('Hiện chữ tiếng Anh', 'Show Vietnamese words')}</span>
          </label>
          <button
            type="button"
            className="quiet"
            onClick={close}
            aria-label={t('Đóng bảng thuộc tính', 'Close the properties')}
          >
            <Icon name="x" />
          </button>
        </div>
        {chosen.length > 1 ? (
          <div className="inspector-body">
            <h2>{t(`${chosen.length} bước đang chọn`, `${chosen.length} steps chosen`)}</h2>
            <p className="hint">
              {t('Ctrl+C để chép sang quy trình khác; Del để xóa.', 'Ctrl+C copies to another procedure; Del removes.')}
            </p>
          </div>
        ) : activity === undefined ? (
          <ProcedureInspector found={found} />
        ) : (
          <StepInspector key={choice} activity={activity} kind={kinds.get(activity.type)} found={found} />
        )}
      </aside>
    </FrameContext>
  );
}

/** Opens the sections that hide the field of a path, and focuses the field. */
function goTo(panel: HTMLElement | null, path: Path): void {
  if (panel === null) return;
  const tryNow = (left: number): void => {
    for (let length = path.length; length > 0; length--) {
      const owner = panel.querySelector<HTMLElement>(`[data-path="${CSS.escape(written(path.slice(0, length)))}"]`);
      if (owner === null) continue;
      for (let each: HTMLElement | null = owner; each !== null && each !== panel; each = each.parentElement)
        if (each instanceof HTMLDetailsElement) each.open = true;
      const closed = owner.matches('li')
        ? owner.querySelector<HTMLElement>(':scope > .item-head > .item-open[aria-expanded=false]')
        : null;
      if (closed !== null && left > 0) {
        closed.click();
        requestAnimationFrame(() => tryNow(left - 1));
        return;
      }
      const control = owner.matches('input, select, textarea, button')
        ? owner
        : owner.querySelector<HTMLElement>('input, select, textarea, .pick, .item-open, .add, button');
      owner.scrollIntoView({ block: 'center' });
      control?.focus();
      if ((control instanceof HTMLInputElement || control instanceof HTMLTextAreaElement) && path[0] === 'name')
        control.select();
      return;
    }
  };
  // focus at once if the field is already there, so a user who types after Enter loses no letter
  if (panel.querySelector(`[data-path="${CSS.escape(written(path))}"]`) !== null) tryNow(path.length);
  else requestAnimationFrame(() => tryNow(path.length));
}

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
const isPlain = (input: Input): boolean =>
  input.known !== 'connections' && (plainEditors.has(input.editor) || isWords(input));

function StepInspector({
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
    value: valueOf(activity, path),
    path: written(path),
    change: (value, burst) =>
      session.edit(
        portsFollow(id, frame.kinds, withProperty(id, path, value)),
        '',
        burst === undefined ? undefined : `${id}.${written(path)}.${burst}`,
      ),
  });
  const inputs = kind?.inputs ?? [];
  return (
    <div className="inspector-body">
      <p className="kind-line">
        <Icon name={iconOf(kind)} size={16} />
        {kind === undefined ? t('Loại bước hệ thống chưa biết', 'A kind of step that is not known') : words(kind.name)}
        <small>{kind === undefined ? '' : words(kind.description)}</small>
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
      <PaperButtons found={found} />
      {kind?.isTerminal === true && <OpenWays id={id} />}
      {inputs
        .filter((input) => !isPlain(input))
        .map((input) => (
          <Section
            key={input.property}
            title={words(input.label)}
            summary={summaryOf(input, activity, kind, frame)}
            path={input.property}
          >
            <InputEditor input={input} kind={kind} edits={wrappedEdits(input, edits([input.property]))} />
          </Section>
        ))}
      {inputs.some((input) => isPlain(input)) && (
        <Section
          title={t('Chung', 'General')}
          of={inputs.filter((input) => isPlain(input)).map((input) => input.property)}
        >
          {inputs
            .filter((input) => isPlain(input))
            .map((input) => (
              <InputEditor
                key={input.property}
                input={input}
                kind={kind}
                edits={wrappedEdits(input, edits([input.property]))}
              />
            ))}
          <StepId activity={activity} />
        </Section>
      )}
      {!inputs.some((input) => isPlain(input)) && (
        <Section title={t('Chung', 'General')}>
          <StepId activity={activity} />
        </Section>
      )}
      <PhaseSection activity={activity} edits={edits} />
      <Section
        title={t('Ghi chú', 'Comments')}
        summary={notesOf(activity).length === 0 ? '' : `${notesOf(activity).length}`}
        path="metadata.comments"
      >
        <Notes activity={activity} locked={locked} />
      </Section>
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

const valueOf = (activity: Activity, path: Path): Json | undefined =>
  path.reduce<Json | undefined>(
    (value, part) =>
      typeof part === 'string' && isObject(value)
        ? value[part]
        : isList(value) && typeof part === 'number'
          ? value[part]
          : undefined,
    activity,
  );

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
      return count(value, t('trường', 'fields'));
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
      return ruleWords(vocabulary, stringOf(value));
    case 'object':
    case 'words':
    case 'path':
    case 'place':
    case 'number':
    case 'procedure':
    case 'given':
    case 'fields':
    case 'body':
    case 'json':
    case 'text':
    case 'longText':
    case 'yesNo':
    case 'class':
    case 'step':
      return '';
    default:
      return input.editor satisfies never;
  }
}

const count = (value: Json | undefined, noun: string): string =>
  isList(value) && value.length > 0 ? `${value.length} ${noun}` : '';
