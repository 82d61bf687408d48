import type { Edit } from '../model/edits';
import { renameStep, resultsFollow } from '../model/edits';
import { procedureFollows } from '../model/follow';
import type { History } from '../model/history';
import { begin, edited, withUndoGroupEnded, redone, mapHistory, undone } from '../model/history';
import type { Path } from '../model/json';
import { deepEqual } from '../model/json';
import type { Workflow } from '../model/workflow';
import { activityOf, connectionsOf, lineId } from '../model/workflow';
import type { SaveState } from './autosave';

/** The state of one user's editor. */
export interface State {
  readonly history: History<Workflow>;
  /** The ids of the selected steps, in the order of choosing. The inspector shows a step only if exactly one is selected. */
  readonly selection: readonly string[];
  /** Counts the changes of the selection. Giving the selected step a new id is not such a change. */
  readonly selectionVersion: number;
  readonly line: string | undefined;
  /** The field of a clicked problem, where the inspector opens. `requestNumber` changes with each click. */
  readonly focus: { readonly path: Path; readonly requestNumber: number } | undefined;
  readonly save: SaveState;
  /** Spoken by screen readers. */
  readonly announcement: string;
  /** The name of another person who holds the lock. The workflow is then read-only. */
  readonly lockedBy: string | undefined;
}

export interface Session {
  readonly state: () => State;
  readonly subscribe: (listener: () => void) => () => void;
  /** Makes an edit as one undo step. Edits of one `undoGroup` (typing in a field) share a step. A screen reader reads the announcement. */
  readonly edit: (edit: Edit, announcement?: string, undoGroup?: string) => void;
  /** Completes the last edit, without an undo step. */
  readonly amend: (workflow: Workflow) => void;
  readonly undo: () => void;
  readonly redo: () => void;
  readonly endUndoGroup: () => void;
  readonly select: (ids: readonly string[], focus?: Path) => void;
  /** Gives a step a new id and updates all references to it. The step stays selected. */
  readonly rename: (from: string, to: string) => void;
  readonly selectLine: (line: string | undefined) => void;
  readonly announce: (announcement: string) => void;
  readonly setSaveState: (save: SaveState) => void;
  readonly setLockedBy: (by: string | undefined) => void;
  /** Takes over the id and version that the server gave the draft. This is not an edit. */
  readonly adopt: (from: Workflow) => void;
  /** Replaces the whole workflow, for example by a restored version or another person's draft. Undo brings the old one back. */
  readonly replace: (workflow: Workflow, announcement: string) => void;
  /**
   * Merges another person's changes into every undo step, so undo reverses only our own work. Then it adds each
   * workflow of `after` as
   * a step. A selected step stays selected, even under a new id.
   */
  readonly join: (
    theirs: (workflow: Workflow) => Workflow,
    after: readonly Workflow[],
    announcement: string,
    renamed?: ReadonlyMap<string, string>,
  ) => void;
}

export const workflowOf = (state: State): Workflow => state.history.present;

export function sessionOf(
  workflow: Workflow,
  save: SaveState,
  changed: (workflow: Workflow) => void,
  messages: { readonly undone: string; readonly redone: string },
): Session {
  let state: State = {
    history: begin(workflow),
    selection: [],
    selectionVersion: 0,
    line: undefined,
    focus: undefined,
    save,
    announcement: '',
    lockedBy: undefined,
  };
  const listeners = new Set<() => void>();

  const set = (next: Partial<State>): void => {
    state = { ...state, ...next };
    for (const listener of listeners) listener();
  };

  // a screen reader speaks only when the text changes, so a repeated text gets an invisible character
  const forceAnnouncement = (announcement: string): string =>
    announcement === state.announcement ? `${announcement}\u200B` : announcement;

  const applyHistory = (
    history: History<Workflow>,
    announcement: string,
    wantedSelection: readonly string[] = state.selection,
  ): void => {
    if (history === state.history) return;
    const hasChanged = history.present !== state.history.present;
    const selection = wantedSelection.every((id) => activityOf(history.present, id) !== undefined)
      ? wantedSelection
      : wantedSelection.filter((id) => activityOf(history.present, id) !== undefined);
    const line =
      state.line !== undefined && connectionsOf(history.present).some((connection) => lineId(connection) === state.line)
        ? state.line
        : undefined;
    set({
      history,
      selection,
      selectionVersion:
        selection.length === state.selection.length ? state.selectionVersion : state.selectionVersion + 1,
      line,
      ...(announcement === '' ? {} : { announcement: forceAnnouncement(announcement) }),
    });
    if (hasChanged) changed(history.present);
  };

  return {
    state: () => state,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    edit: (edit, announcement = '', undoGroup) => {
      if (state.lockedBy !== undefined) return;
      applyHistory(
        edited(state.history, resultsFollow(procedureFollows(edit))(state.history.present), undoGroup),
        announcement,
      );
    },
    amend: (present) => {
      if (state.lockedBy === undefined && !deepEqual(present, state.history.present))
        applyHistory({ ...state.history, present }, '');
    },
    undo: () => {
      if (state.lockedBy === undefined) applyHistory(undone(state.history), messages.undone);
    },
    redo: () => {
      if (state.lockedBy === undefined) applyHistory(redone(state.history), messages.redone);
    },
    endUndoGroup: () => {
      const history = withUndoGroupEnded(state.history);
      if (history !== state.history) set({ history });
    },
    select: (ids, path) => {
      const focus = path === undefined ? undefined : { path, requestNumber: (state.focus?.requestNumber ?? 0) + 1 };
      const unchanged =
        ids.length === state.selection.length && ids.every((id, index) => state.selection[index] === id);
      if (unchanged && focus === undefined && state.focus === undefined && state.line === undefined) return;
      set({
        selection: unchanged ? state.selection : ids,
        selectionVersion: unchanged ? state.selectionVersion : state.selectionVersion + 1,
        line: undefined,
        focus,
        history: withUndoGroupEnded(state.history),
      });
    },
    rename: (from, to) => {
      if (state.lockedBy === undefined)
        applyHistory(
          edited(state.history, resultsFollow(renameStep(from, to))(state.history.present)),
          '',
          state.selection.map((id) => (id === from ? to : id)),
        );
    },
    selectLine: (line) => {
      if (line !== state.line)
        set({
          line,
          ...(line === undefined || state.selection.length === 0
            ? {}
            : { selection: [], selectionVersion: state.selectionVersion + 1 }),
        });
    },
    announce: (announcement) => set({ announcement: forceAnnouncement(announcement) }),
    setSaveState: (next) => set({ save: next }),
    setLockedBy: (lockedBy) => {
      if (lockedBy !== state.lockedBy) set({ lockedBy });
    },
    adopt: ({ id, version, isLatest, isPublished, createdAt }) => {
      const now = state.history.present;
      if (now.id === id && now.version === version && now.isPublished === isPublished && now.isLatest === isLatest)
        return;
      const identity = {
        id,
        version,
        ...(isLatest === undefined ? {} : { isLatest }),
        ...(isPublished === undefined ? {} : { isPublished }),
        ...(createdAt === undefined ? {} : { createdAt }),
      };
      set({ history: mapHistory(state.history, (snapshot) => ({ ...snapshot, ...identity })) });
    },
    replace: (next, announcement) => applyHistory(edited(state.history, next), announcement),
    join: (theirs, after, announcement, renamed = new Map()) => {
      const joined = after.reduce(
        (history, next) => (deepEqual(next, history.present) ? history : edited(history, next)),
        mapHistory(state.history, theirs),
      );
      applyHistory(
        joined,
        announcement,
        state.selection.map((id) => renamed.get(id) ?? id),
      );
    },
  };
}
