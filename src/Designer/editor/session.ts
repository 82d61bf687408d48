import type { Edit } from '../model/edits';
import { renameStep, resultsFollow } from '../model/edits';
import { procedureFollows } from '../model/follow';
import type { History } from '../model/history';
import { begin, edited, paused, redone, replaced, undone } from '../model/history';
import type { Path } from '../model/json';
import { same } from '../model/json';
import type { Workflow } from '../model/workflow';
import { activityOf, connectionsOf, lineId } from '../model/workflow';
import type { SaveState } from './autosave';

/** The state of one user's editor. */
export interface State {
  readonly history: History<Workflow>;
  /** The ids of the chosen steps, in the order of choosing. The inspector shows a step only if it is chosen alone. */
  readonly chosen: readonly string[];
  /** Counts the changes of the selection. Giving the chosen step a new id is not such a change. */
  readonly choice: number;
  readonly line: string | undefined;
  /** The field of a clicked problem, where the inspector opens. `turn` tells two clicks on the same problem apart. */
  readonly focus: { readonly path: Path; readonly turn: number } | undefined;
  readonly save: SaveState;
  /** Spoken by screen readers. */
  readonly said: string;
  /** The name of another person who holds the lock. The drawing is then read-only. */
  readonly heldBy: string | undefined;
}

export interface Session {
  readonly state: () => State;
  readonly subscribe: (listener: () => void) => () => void;
  /** Makes an edit as one step of undo. Edits of one `burst` (typing in a field) share a step. A screen reader announces `said`. */
  readonly edit: (edit: Edit, said?: string, burst?: string) => void;
  /** Completes the last edit, without a step of undo. */
  readonly amend: (workflow: Workflow) => void;
  readonly undo: () => void;
  readonly redo: () => void;
  readonly pause: () => void;
  readonly choose: (ids: readonly string[], focus?: Path) => void;
  /** Gives a step a new id and updates all references to it. The step stays chosen. */
  readonly rename: (from: string, to: string) => void;
  readonly chooseLine: (line: string | undefined) => void;
  readonly say: (said: string) => void;
  readonly setSaveState: (save: SaveState) => void;
  readonly hold: (by: string | undefined) => void;
  /** Takes over the id and version that the server gave the draft. This is not an edit. */
  readonly adopt: (from: Workflow) => void;
  /** Replaces the whole drawing, for example by a restored version or another person's draft. Undo brings the old one back. */
  readonly replace: (workflow: Workflow, said: string) => void;
  /**
   * Merges another person's changes into every step of undo, so undo takes back only our own work. Then it adds each drawing of `after` as
   * a step. A chosen step stays chosen, even under a new id.
   */
  readonly join: (
    theirs: (workflow: Workflow) => Workflow,
    after: readonly Workflow[],
    said: string,
    renamed?: ReadonlyMap<string, string>,
  ) => void;
}

export const workflowOf = (state: State): Workflow => state.history.present;

export function sessionOf(
  workflow: Workflow,
  save: SaveState,
  changed: (workflow: Workflow) => void,
  words: { readonly undone: string; readonly redone: string },
): Session {
  let state: State = {
    history: begin(workflow),
    chosen: [],
    choice: 0,
    line: undefined,
    focus: undefined,
    save,
    said: '',
    heldBy: undefined,
  };
  const listeners = new Set<() => void>();

  const set = (next: Partial<State>): void => {
    state = { ...state, ...next };
    for (const listener of listeners) listener();
  };

  // a screen reader speaks when the words change
  const aloud = (said: string): string => (said === state.said ? `${said}\u200B` : said);

  const become = (history: History<Workflow>, said: string, named: readonly string[] = state.chosen): void => {
    if (history === state.history) return;
    const changes = history.present !== state.history.present;
    const chosen = named.every((id) => activityOf(history.present, id) !== undefined)
      ? named
      : named.filter((id) => activityOf(history.present, id) !== undefined);
    const line =
      state.line !== undefined && connectionsOf(history.present).some((each) => lineId(each) === state.line)
        ? state.line
        : undefined;
    set({
      history,
      chosen,
      choice: chosen.length === state.chosen.length ? state.choice : state.choice + 1,
      line,
      ...(said === '' ? {} : { said: aloud(said) }),
    });
    if (changes) changed(history.present);
  };

  return {
    state: () => state,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    edit: (edit, said = '', burst) => {
      if (state.heldBy !== undefined) return;
      become(edited(state.history, resultsFollow(procedureFollows(edit))(state.history.present), burst), said);
    },
    amend: (present) => {
      if (state.heldBy === undefined && !same(present, state.history.present))
        become({ ...state.history, present }, '');
    },
    undo: () => {
      if (state.heldBy === undefined) become(undone(state.history), words.undone);
    },
    redo: () => {
      if (state.heldBy === undefined) become(redone(state.history), words.redone);
    },
    pause: () => {
      const history = paused(state.history);
      if (history !== state.history) set({ history });
    },
    choose: (ids, path) => {
      const focus = path === undefined ? undefined : { path, turn: (state.focus?.turn ?? 0) + 1 };
      const unchanged = ids.length === state.chosen.length && ids.every((id, index) => state.chosen[index] === id);
      if (unchanged && focus === undefined && state.focus === undefined && state.line === undefined) return;
      set({
        chosen: unchanged ? state.chosen : ids,
        choice: unchanged ? state.choice : state.choice + 1,
        line: undefined,
        focus,
        history: paused(state.history),
      });
    },
    rename: (from, to) => {
      if (state.heldBy === undefined)
        become(
          edited(state.history, resultsFollow(renameStep(from, to))(state.history.present)),
          '',
          state.chosen.map((id) => (id === from ? to : id)),
        );
    },
    chooseLine: (line) => {
      if (line !== state.line)
        set({
          line,
          ...(line === undefined || state.chosen.length === 0 ? {} : { chosen: [], choice: state.choice + 1 }),
        });
    },
    say: (said) => set({ said: aloud(said) }),
    setSaveState: (next) => set({ save: next }),
    hold: (heldBy) => {
      if (heldBy !== state.heldBy) set({ heldBy });
    },
    adopt: ({ id, version, isLatest, isPublished, createdAt }) => {
      const now = state.history.present;
      if (now.id === id && now.version === version && now.isPublished === isPublished && now.isLatest === isLatest)
        return;
      const taken = {
        id,
        version,
        ...(isLatest === undefined ? {} : { isLatest }),
        ...(isPublished === undefined ? {} : { isPublished }),
        ...(createdAt === undefined ? {} : { createdAt }),
      };
      set({ history: replaced(state.history, (each) => ({ ...each, ...taken })) });
    },
    replace: (next, said) => become(edited(state.history, next), said),
    join: (theirs, after, said, renamed = new Map()) => {
      const joined = after.reduce(
        (history, next) => (same(next, history.present) ? history : edited(history, next)),
        replaced(state.history, theirs),
      );
      become(
        joined,
        said,
        state.chosen.map((id) => renamed.get(id) ?? id),
      );
    },
  };
}
