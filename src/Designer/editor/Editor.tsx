import { useCallback, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import type { EditorActions } from '../canvas/actions';
import { Canvas } from '../canvas/Canvas';
import { FewSteps } from '../diagram/useFolding';
import { useWidth } from '../diagram/useWidth';
import { Icon } from '../icons/Icon';
import { Inspector } from '../inspector/Inspector';
import { focusTargetsOf } from '../inspector/keyboard';
import type { Path } from '../model/json';
import type { Outlet } from '../model/rewiring';
import { activitiesOf, nameOf } from '../model/workflow';
import { Outline } from '../outline/Outline';
import { t, localise } from '../words/locale';
import { editActionsOf } from './editActions';
import type { Autosave, LocalDraft } from './autosave';
import { Banners } from './Banners';
import { commandFor, isTyping } from './commands';
import { DraftMerger } from './Conflicts';
import { useSession, useSessionState, useCatalogue, useWorkflow } from './context';
import type { OpenDialog } from './editorCommands';
import { commandsOf } from './editorCommands';
import { FirstStep } from './FirstStep';
import { Palette } from './Palette';
import { InspectorWidth, PaletteWidth, isNarrow, inspectorPane, focusStep } from './panes';
import { ProblemList, problemCount } from './ProblemList';
import { EditorDialogs } from './EditorDialogs';
import { SaveStatus } from './SaveStatus';
import { Tool } from './Tool';
import { useChecks } from './useChecks';
import { useLayout } from './useLayout';
import { useLock } from './useLock';
import type { View } from './views';
import { useView, ViewSwitch } from './views';

export function Editor({
  id,
  saving,
  localDraft: keptAtFirst,
}: {
  readonly id: string;
  readonly saving: Autosave;
  readonly localDraft: LocalDraft | undefined;
}) {
  const session = useSession();
  const catalogue = useCatalogue();
  const { kinds } = catalogue;
  const workflow = useWorkflow();
  const selection = useSessionState((state) => state.selection);
  const line = useSessionState((state) => state.line);
  const save = useSessionState((state) => state.save);
  const announcement = useSessionState((state) => state.announcement);
  const lockedBy = useSessionState((state) => state.lockedBy);
  const canUndo = useSessionState((state) => state.history.past.length > 0);
  const canRedo = useSessionState((state) => state.history.future.length > 0);
  const { problemIndex, known } = useChecks();
  const { takeOver } = useLock(id);
  const [localDraft, setKept] = useState(keptAtFirst);
  const forget = useCallback(() => setKept(undefined), []);
  const [view, setView] = useView();
  const [dialog, setDialog] = useState<OpenDialog>();
  const [stepsAtFirst] = useState(activitiesOf(workflow).length);
  const opensWithTools = stepsAtFirst <= 1 && !isNarrow();
  const [panel, setInspectorOpen] = useState(opensWithTools || (view === 'outline' && !isNarrow()));
  const [shelf, setShelf] = useState(opensWithTools);
  const [problems, setProblemsOpen] = useState(false);
  const [renaming, setRenaming] = useState<string>();
  const [footer, setFooter] = useState<HTMLElement | null>(null);
  const [deskWidth, desk] = useWidth();
  const actions = useMemo(() => editActionsOf(session, catalogue), [session, catalogue]);
  const locked = lockedBy !== undefined;

  useEffect(() => {
    document.title = `${localise(nameOf(workflow))} – ${t('Thiết kế quy trình', 'Procedure designer')}`;
  }, [workflow]);
  useLayout();

  const focusSelection = useCallback((step = session.state().selection[0]) => focusStep(step), [session]);
  const switchView = useCallback(
    (next: View) => {
      if (next === 'outline' && !isNarrow()) setInspectorOpen(true);
      flushSync(() => setView(next));
      focusSelection();
    },
    [focusSelection, setView],
  );
  const openInspector = useCallback(
    (step: string, field: Path = ['name']) => {
      setInspectorOpen(true);
      session.select([step], field);
    },
    [session],
  );
  const pickControl = useCallback(() => {
    flushSync(() => setInspectorOpen(true));
    const panel = inspectorPane();
    if (panel !== null)
      setDialog({
        kind: 'place',
        places: focusTargetsOf(panel, panel.contains(document.activeElement) ? document.activeElement : null),
      });
  }, []);
  const pickPort = useCallback(
    (step: string) => {
      const ports = actions.portsOfStep(step);
      const [first] = ports;
      if (first === undefined) session.announce(t('Bước này không có lối ra', 'This step has no outcomes'));
      else if (ports.length === 1) setDialog({ kind: 'target', step, port: first.id });
      else setDialog({ kind: 'port', step });
    },
    [actions, session],
  );
  const rename = view === 'canvas' ? setRenaming : openInspector;

  const selectedStep = selection.length === 1 ? selection[0] : undefined;
  const commands = useMemo(
    () =>
      commandsOf({
        id,
        session,
        catalogue,
        actions,
        saving,
        selectedStep,
        line,
        locked,
        canUndo,
        canRedo,
        setDialog,
        setInspectorOpen,
        setProblemsOpen,
        focusSelection,
        switchView,
        openInspector,
        pickControl,
        rename,
        pickPort,
        selectedCount: selection.length,
      }),
    [
      actions,
      pickControl,
      pickPort,
      canRedo,
      canUndo,
      selection.length,
      id,
      line,
      locked,
      selectedStep,
      openInspector,
      saving,
      switchView,
      session,
      rename,
      focusSelection,
      catalogue,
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
      actions.pasteClip(event.clipboardData?.getData('text/plain') ?? '');
    };
    document.addEventListener('paste', pasted);
    return () => document.removeEventListener('paste', pasted);
  }, [actions]);

  const addStep = useCallback(
    (type: string, at?: Outlet) => {
      const added = actions.addStep(type, at);
      if (added !== undefined) openInspector(added);
    },
    [actions, openInspector],
  );
  const diagramActions = useMemo(
    (): EditorActions => ({
      run,
      addStep,
      openInspector,
      showInspector: setInspectorOpen,
      openMenu: (at) => setDialog({ kind: 'menu', at }),
      askForStep: (at) => setDialog(locked ? undefined : { kind: 'add', at }),
      moveStep: actions.moveStep,
      connect: actions.connectTo,
      endRenaming: () => setRenaming(undefined),
    }),
    [run, addStep, openInspector, actions, locked],
  );
  // no card moves when the inspector opens: a short procedure leaves room for it, and a long one scrolls beside it
  const besideDiagram = (shelf ? PaletteWidth : 0) + (stepsAtFirst <= FewSteps ? InspectorWidth : 0);
  const diagramWidth = isNarrow() ? deskWidth : deskWidth - besideDiagram;
  const connectFrom = useCallback((from: string, port: string) => setDialog({ kind: 'target', step: from, port }), []);

  return (
    <div className={`designer view-${view}`}>
      <header className="bar-top">
        <a className="back" href="/designer" aria-label={t('Về danh sách quy trình', 'Back to procedures')}>
          <Icon name="arrowLeft" />
        </a>
        <div className="title">
          <h1>{localise(nameOf(workflow))}</h1>
          <SaveStatus save={save} />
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
          <ViewSwitch view={view} choose={switchView} />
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
            onClick={() => setDialog({ kind: 'find' })}
          />
          <Tool
            icon="ellipsis"
            label={t('Mọi lệnh', 'All commands')}
            keys="Ctrl+K"
            onClick={() => setDialog({ kind: 'commands' })}
          />
          <Tool
            icon="settings"
            label={t('Bảng thuộc tính', 'Properties')}
            keys="Ctrl+I"
            onClick={() => setInspectorOpen(!panel)}
            aria-pressed={panel}
          />
        </div>
        <nav className="ways-on" aria-label={t('Quy trình này', 'This procedure')}>
          <a className="button small" href={`/designer/${encodeURIComponent(id)}/simulator`}>
            <Icon name="flask" size={16} />
            <span>{t('Chạy thử', 'Simulate')}</span>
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
      <DraftMerger id={id} saving={saving} localDraft={localDraft} done={forget} />
      <div className="desk" ref={desk}>
        {shelf && <Palette kinds={kinds} disabled={locked} add={addStep} />}
        <main className="stage" id="content">
          {view === 'canvas' ? (
            <Canvas
              problemIndex={problemIndex}
              width={diagramWidth}
              hasInspector={panel}
              renaming={renaming}
              footer={footer}
              editor={diagramActions}
            />
          ) : (
            <Outline problemIndex={problemIndex} open={openInspector} connect={connectFrom} />
          )}
          {activitiesOf(workflow).length === 1 && !locked && <FirstStep add={addStep} />}
          <button type="button" className="add-step" disabled={locked} onClick={() => setDialog({ kind: 'add' })}>
            <Icon name="plus" />
            {t('Thêm bước', 'Add a step')}
          </button>
        </main>
        {panel && (
          <Inspector
            problemIndex={problemIndex}
            close={() => {
              flushSync(() => setInspectorOpen(false));
              focusSelection();
            }}
            leave={focusSelection}
          />
        )}
      </div>
      <section className={`problems ${problems ? 'open' : ''}`} aria-label={t('Các điểm cần xem', 'Problems')}>
        <div className="status-bar">
          <button
            type="button"
            className="problems-bar"
            aria-expanded={problems}
            onClick={() => setProblemsOpen(!problems)}
          >
            <Icon name={problems ? 'chevronDown' : 'chevronUp'} size={16} />
            <Icon
              name={!known ? 'refresh' : problemIndex.all.length === 0 ? 'circleCheck' : 'triangleAlert'}
              size={16}
            />
            <span role="status">{known ? problemCount(problemIndex) : t('Đang kiểm tra…', 'Checking…')}</span>
          </button>
          <div className="diagram-tools" ref={setFooter} />
        </div>
        {problems && <ProblemList problemIndex={problemIndex} show={() => setInspectorOpen(true)} />}
      </section>
      <p className="unseen" aria-live="polite">
        {announcement}
      </p>

      {dialog !== undefined && (
        <EditorDialogs dialog={dialog} setDialog={setDialog} commands={commands} actions={actions} addStep={addStep} />
      )}
    </div>
  );
}
