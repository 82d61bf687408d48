import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { EditorActions } from '../canvas/actions';
import { Canvas } from '../canvas/Canvas';
import { FewSteps } from '../diagram/useFolding';
import { useWidth } from '../diagram/useWidth';
import { Icon } from '../icons/Icon';
import { Inspector } from '../inspector/Inspector';
import { placesOf } from '../inspector/reach';
import type { Path } from '../model/json';
import type { Outlet } from '../model/rewiring';
import { activitiesOf, nameOf } from '../model/workflow';
import { Outline } from '../outline/Outline';
import { t, words } from '../words/say';
import { actsOf } from './acts';
import type { Autosave, Kept } from './autosave';
import { Banners } from './Banners';
import { commandFor, isTyping } from './commands';
import { Drafts } from './Conflicts';
import { useSession, useSessionState, useSurroundings, useWorkflow } from './context';
import type { Asking } from './editorCommands';
import { commandsOf } from './editorCommands';
import { FirstStep } from './FirstStep';
import { Palette } from './Palette';
import { InspectorWidth, PaletteWidth, isNarrow, properties, standOn } from './panes';
import { ProblemList, problemCount } from './ProblemList';
import { Questions } from './Questions';
import { SaveWords } from './SaveWords';
import { Tool } from './Tool';
import { useChecks } from './useChecks';
import { useLayout } from './useLayout';
import { useLock } from './useLock';
import type { View } from './views';
import { useView, ViewSwitch } from './views';

export function Editor({
  id,
  saving,
  kept: keptAtFirst,
}: {
  readonly id: string;
  readonly saving: Autosave;
  readonly kept: Kept | undefined;
}) {
  const session = useSession();
  const surroundings = useSurroundings();
  const { kinds } = surroundings;
  const workflow = useWorkflow();
  const chosen = useSessionState((state) => state.chosen);
  const line = useSessionState((state) => state.line);
  const save = useSessionState((state) => state.save);
  const said = useSessionState((state) => state.said);
  const heldBy = useSessionState((state) => state.heldBy);
  const canUndo = useSessionState((state) => state.history.past.length > 0);
  const canRedo = useSessionState((state) => state.history.future.length > 0);
  const { found, known } = useChecks();
  const { takeOver } = useLock(id);
  const [kept, setKept] = useState(keptAtFirst);
  const forget = useCallback(() => setKept(undefined), []);
  const [view, setView] = useView();
  const [asking, setAsking] = useState<Asking>();
  const [stepsAtFirst] = useState(activitiesOf(workflow).length);
  const opensWithTools = stepsAtFirst <= 1 && !isNarrow();
  const [panel, setPanel] = useState(opensWithTools || (view === 'outline' && !isNarrow()));
  const [shelf, setShelf] = useState(opensWithTools);
  const [problems, setProblems] = useState(false);
  const [renaming, setRenaming] = useState<string>();
  const [footer, setFooter] = useState<HTMLElement | null>(null);
  const [deskWidth, desk] = useWidth();
  const acts = useMemo(() => actsOf(session, surroundings), [session, surroundings]);
  const locked = heldBy !== undefined;

  useEffect(() => {
    document.title = `${words(nameOf(workflow))} – ${t('Thiết kế quy trình', 'Design a procedure')}`;
  }, [workflow]);
  useLayout();

  const stand = useCallback((step = session.state().chosen[0]) => standOn(step), [session]);
  const see = useCallback(
    (next: View) => {
      if (next === 'outline' && !isNarrow()) setPanel(true);
      flushSync(() => setView(next));
      stand();
    },
    [stand, setView],
  );
  const openInspector = useCallback(
    (step: string, field: Path = ['name']) => {
      setPanel(true);
      session.choose([step], field);
    },
    [session],
  );
  const askPlace = useCallback(() => {
    flushSync(() => setPanel(true));
    const panel = properties();
    if (panel !== null)
      setAsking({
        kind: 'place',
        places: placesOf(panel, panel.contains(document.activeElement) ? document.activeElement : null),
      });
  }, []);
  const askPort = useCallback(
    (step: string) => {
      const ports = acts.portsOfStep(step);
      const [first] = ports;
      if (first === undefined) session.say(t('Bước này không có lối ra', 'No way leaves this step'));
      else if (ports.length === 1) setAsking({ kind: 'target', step, port: first.id });
      else setAsking({ kind: 'port', step });
    },
    [acts, session],
  );
  const rename = view === 'canvas' ? setRenaming : openInspector;

  const chosenStep = chosen.length === 1 ? chosen[0] : undefined;
  const commands = useMemo(
    () =>
      commandsOf({
        id,
        session,
        surroundings,
        acts,
        saving,
        chosenStep,
        line,
        locked,
        canUndo,
        canRedo,
        setAsking,
        setPanel,
        setProblems,
        stand,
        see,
        openInspector,
        askPlace,
        rename,
        askPort,
        chosenCount: chosen.length,
      }),
    [
      acts,
      askPlace,
      askPort,
      canRedo,
      canUndo,
      chosen.length,
      id,
      line,
      locked,
      chosenStep,
      openInspector,
      saving,
      see,
      session,
      rename,
      stand,
      surroundings,
    ],
  );

  // `run` stays the same object, because every card holds it
  const latestCommands = useRef(commands);
  useLayoutEffect(() => {
    latestCommands.current = commands;
  });
  const run = useCallback((name: string) => {
    latestCommands.current.find((command) => command.id === name && command.disabled !== true)?.run();
  }, []);

  const keyed = useCallback(
    (event: KeyboardEvent) => {
      if (event.defaultPrevented || document.querySelector('dialog[open]') !== null) return;
      const command = commandFor(commands, event, isTyping(event.target));
      if (command === undefined) return;
      // if the user has selected text, the browser copies that text
      if (command.id === 'copy' && (getSelection()?.toString() ?? '') !== '') return;
      event.preventDefault();
      command.run();
    },
    [commands],
  );
  useEffect(() => {
    addEventListener('keydown', keyed);
    return () => removeEventListener('keydown', keyed);
  }, [keyed]);
  useEffect(() => {
    const pasted = (event: ClipboardEvent) => {
      if (isTyping(event.target) || document.querySelector('dialog[open]') !== null) return;
      event.preventDefault();
      acts.pasteClip(event.clipboardData?.getData('text/plain') ?? '');
    };
    document.addEventListener('paste', pasted);
    return () => document.removeEventListener('paste', pasted);
  }, [acts]);

  const addStep = useCallback(
    (type: string, at?: Outlet) => {
      const added = acts.addStep(type, at);
      if (added !== undefined) openInspector(added);
    },
    [acts, openInspector],
  );
  const diagramActions = useMemo(
    (): EditorActions => ({
      run,
      addStep,
      openInspector,
      showInspector: setPanel,
      openMenu: (at) => setAsking({ kind: 'menu', at }),
      askForStep: (at) => setAsking(locked ? undefined : { kind: 'add', at }),
      moveStep: acts.moveStep,
      connect: acts.connectTo,
      endRenaming: () => setRenaming(undefined),
    }),
    [run, addStep, openInspector, acts, locked],
  );
  // no card moves when the inspector opens: a short procedure leaves room for it, and a long one scrolls beside it
  const besideDiagram = (shelf ? PaletteWidth : 0) + (stepsAtFirst <= FewSteps ? InspectorWidth : 0);
  const diagramWidth = isNarrow() ? deskWidth : deskWidth - besideDiagram;
  const connectFrom = useCallback((from: string, port: string) => setAsking({ kind: 'target', step: from, port }), []);

  return (
    <div className={`designer view-${view}`}>
      <header className="bar-top">
        <a className="back" href="/designer" aria-label={t('Về danh sách quy trình', 'To the list of procedures')}>
          <Icon name="arrowLeft" />
        </a>
        <div className="title">
          <h1>{words(nameOf(workflow))}</h1>
          <SaveWords save={save} />
        </div>
        <div className="tools" role="toolbar" aria-label={t('Công cụ', 'Tools')}>
          <Tool
            icon="undo"
            label={t('Hoàn tác', 'Undo')}
            keys="Ctrl+Z"
            onClick={session.undo}
            disabled={locked || !canUndo}
          />
          <Tool
            icon="redo"
            label={t('Làm lại', 'Redo')}
            keys="Ctrl+Y"
            onClick={session.redo}
            disabled={locked || !canRedo}
          />
          <ViewSwitch view={view} choose={see} />
          <button
            type="button"
            className="button small toggle-palette"
            aria-expanded={shelf}
            onClick={() => setShelf(!shelf)}
          >
            <Icon name="plus" size={16} />
            {t('Thêm bước', 'Add step')}
          </button>
          <Tool
            icon="search"
            label={t('Tìm bước', 'Find a step')}
            keys="Ctrl+F"
            onClick={() => setAsking({ kind: 'find' })}
          />
          <Tool
            icon="ellipsis"
            label={t('Mọi lệnh', 'All commands')}
            keys="Ctrl+K"
            onClick={() => setAsking({ kind: 'commands' })}
          />
          <Tool
            icon="settings"
            label={t('Bảng thuộc tính', 'Properties')}
            keys="Ctrl+I"
            onClick={() => setPanel(!panel)}
            aria-pressed={panel}
          />
        </div>
        <nav className="ways-on" aria-label={t('Quy trình này', 'This procedure')}>
          <a className="button small" href={`/designer/${encodeURIComponent(id)}/simulator`}>
            <Icon name="flask" size={16} />
            <span>{t('Chạy thử', 'Try it')}</span>
          </a>
          <a className="button small" href={`/designer/${encodeURIComponent(id)}/versions`}>
            <Icon name="history" size={16} />
            <span>{t('Phiên bản', 'Versions')}</span>
          </a>
          <button type="button" className="button small" onClick={() => run('print')}>
            <Icon name="printer" size={16} />
            <span>{t('Bản in', 'Print')}</span>
          </button>
          <a
            className="button small main"
            href={`/designer/${encodeURIComponent(id)}/publish`}
            onClick={(event) => {
              if (save.kind !== 'saved') {
                event.preventDefault();
                run('publish');
              }
            }}
          >
            <Icon name="flag" size={16} />
            <span>{t('Công bố', 'Publish')}</span>
          </a>
        </nav>
      </header>
      <Banners saving={saving} takeOver={takeOver} />
      <Drafts id={id} saving={saving} kept={kept} done={forget} />
      <div className="desk" ref={desk}>
        {shelf && <Palette kinds={kinds} disabled={locked} add={addStep} />}
        <main className="stage" id="content">
          {view === 'canvas' ? (
            <Canvas
              found={found}
              width={diagramWidth}
              hasInspector={panel}
              renaming={renaming}
              footer={footer}
              editor={diagramActions}
            />
          ) : (
            <Outline found={found} open={openInspector} connect={connectFrom} />
          )}
          {activitiesOf(workflow).length === 1 && !locked && <FirstStep add={addStep} />}
          <button type="button" className="add-step" disabled={locked} onClick={() => setAsking({ kind: 'add' })}>
            <Icon name="plus" />
            {t('Thêm bước', 'Add a step')}
          </button>
        </main>
        {panel && (
          <Inspector
            found={found}
            close={() => {
              flushSync(() => setPanel(false));
              stand();
            }}
            leave={stand}
          />
        )}
      </div>
      <section className={`problems ${problems ? 'open' : ''}`} aria-label={t('Các điểm cần xem', 'What needs a look')}>
        <div className="status-bar">
          <button
            type="button"
            className="problems-bar"
            aria-expanded={problems}
            onClick={() => setProblems(!problems)}
          >
            <Icon name={problems ? 'chevronDown' : 'chevronUp'} size={16} />
            <Icon name={!known ? 'refresh' : found.all.length === 0 ? 'circleCheck' : 'triangleAlert'} size={16} />
            <span role="status">{known ? problemCount(found) : t('Đang kiểm tra…', 'Checking…')}</span>
          </button>
          <div className="diagram-tools" ref={setFooter} />
        </div>
        {problems && <ProblemList found={found} show={() => setPanel(true)} />}
      </section>
      <p className="unseen" aria-live="polite">
        {said}
      </p>

      {asking !== undefined && (
        <Questions asking={asking} setAsking={setAsking} commands={commands} acts={acts} addStep={addStep} />
      )}
    </div>
  );
}
