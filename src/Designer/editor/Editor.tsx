import { useCallback, useEffect, useMemo, useState } from 'react';
import { flushSync } from 'react-dom';
import type { EditorActions } from '../canvas/actions';
import { Canvas } from '../canvas/Canvas';
import { useWidth } from '../diagram/useWidth';
import { Inspector } from '../inspector/Inspector';
import type { Outlet } from '../model/rewiring';
import { openEndOf } from '../model/rewiring';
import { activitiesOf, nameOf } from '../model/workflow';
import { Outline } from '../outline/Outline';
import { localise, t } from '../words/locale';
import type { Autosave, LocalDraft } from '../session/autosave';
import { Banners } from './Banners';
import { DraftMerger } from './Conflicts';
import { useCatalogue, useSession, useSessionState, useWorkflow } from '../session/context';
import { editActionsOf } from '../session/editActions';
import { EditorDialogs } from './EditorDialogs';
import { FirstStep } from './FirstStep';
import { Palette } from './Palette';
import { problemsToMark } from '../session/problems';
import { StatusBar } from './StatusBar';
import { TopBar } from './TopBar';
import { useChecks } from './useChecks';
import { useCommands } from './useCommands';
import { useLayout } from './useLayout';
import { useLock } from './useLock';
import { usePanes } from './usePanes';
import { useShortcuts } from './useShortcuts';

export function Editor({
  id,
  saving,
  localDraft: initialDraft,
}: {
  readonly id: string;
  readonly saving: Autosave;
  readonly localDraft: LocalDraft | undefined;
}) {
  const session = useSession();
  const catalogue = useCatalogue();
  const { kinds } = catalogue;
  const workflow = useWorkflow();
  const announcement = useSessionState((state) => state.announcement);
  const locked = useSessionState((state) => state.lockedBy !== undefined);
  const { problemIndex, status, retry } = useChecks();
  const [justAdded, setJustAdded] = useState<string>();
  const isBeingSetUp = useSessionState((state) => justAdded !== undefined && state.selection.includes(justAdded));
  if (justAdded !== undefined && !isBeingSetUp) setJustAdded(undefined);
  const isUnfinished = openEndOf(workflow, kinds) !== undefined;
  const marked = useMemo(
    () => problemsToMark(problemIndex, justAdded, isUnfinished),
    [problemIndex, justAdded, isUnfinished],
  );
  const { takeOver } = useLock(id);
  const [localDraft, setLocalDraft] = useState(initialDraft);
  const clearLocalDraft = useCallback(() => setLocalDraft(undefined), []);
  const panes = usePanes();
  const { view, dialog, setDialog, isPaletteOpen, isInspectorOpen, setInspectorOpen, openInspector, focusSelection } =
    panes;
  const [renaming, setRenaming] = useState<string>();
  const [footer, setFooter] = useState<HTMLElement | null>(null);
  const [deskWidth, desk] = useWidth();
  const actions = useMemo(() => editActionsOf(session, catalogue), [session, catalogue]);
  const rename = view === 'canvas' ? setRenaming : openInspector;
  const commands = useCommands({ id, actions, saving, panes, rename });
  const run = useShortcuts(commands, actions);

  useEffect(() => {
    document.title = `${localise(nameOf(workflow))} – ${t('Thiết kế quy trình', 'Procedure designer')}`;
  }, [workflow]);
  useLayout();

  const setUp = useCallback(
    (added: string | undefined) => {
      setJustAdded(added);
      if (added !== undefined) openInspector(added);
    },
    [openInspector],
  );
  const addStep = useCallback((type: string, at?: Outlet) => setUp(actions.addStep(type, at)), [actions, setUp]);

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
    [run, addStep, openInspector, actions, locked, setDialog, setInspectorOpen],
  );
  const diagramWidth = deskWidth - panes.reservedWidth;
  const connectFrom = (step: string, port: string): void => setDialog({ kind: 'target', step, port });

  return (
    <div className={`designer view-${view}`}>
      <TopBar id={id} panes={panes} run={run} />
      <Banners saving={saving} takeOver={takeOver} />
      <DraftMerger id={id} saving={saving} localDraft={localDraft} done={clearLocalDraft} />
      <div className="desk" ref={desk}>
        {isPaletteOpen && <Palette kinds={kinds} disabled={locked} add={addStep} />}
        <main className="stage" id="content">
          {view === 'canvas' ? (
            <Canvas
              problemIndex={marked}
              width={diagramWidth}
              hasInspector={isInspectorOpen}
              renaming={renaming}
              footer={footer}
              editor={diagramActions}
            />
          ) : (
            <Outline problemIndex={problemIndex} open={openInspector} connect={connectFrom} />
          )}
          {activitiesOf(workflow).length === 1 && !locked && <FirstStep add={() => setUp(actions.addRequest())} />}
        </main>
        {isInspectorOpen && (
          <Inspector
            problemIndex={justAdded === undefined || panes.areProblemsOpen ? problemIndex : marked}
            close={() => {
              flushSync(() => setInspectorOpen(false));
              focusSelection();
            }}
            leave={focusSelection}
          />
        )}
      </div>
      <StatusBar problemIndex={problemIndex} status={status} retry={retry} panes={panes} toolsRef={setFooter} />
      <p className="unseen" aria-live="polite">
        {announcement}
      </p>

      {dialog !== undefined && (
        <EditorDialogs dialog={dialog} setDialog={setDialog} commands={commands} actions={actions} addStep={addStep} />
      )}
    </div>
  );
}
