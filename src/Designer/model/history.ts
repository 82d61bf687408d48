/** The history keeps whole values, so undo takes the previous one. */
export interface History<T> {
  readonly past: readonly T[];
  readonly present: T;
  readonly future: readonly T[];
  /** The field of the last edit. The next edit of the same group joins that undo step. */
  readonly undoGroup: string | undefined;
}

const MaxEntries = 500;

export const begin = <T>(present: T): History<T> => ({ past: [], present, future: [], undoGroup: undefined });

/** Records an edit. Consecutive edits with the same `undoGroup` (typing in one field) are one undo step. */
export function edited<T>(history: History<T>, next: T, undoGroup?: string): History<T> {
  if (next === history.present) return history;
  const joins = undoGroup !== undefined && undoGroup === history.undoGroup;
  return {
    past: joins ? history.past : [...history.past, history.present].slice(-MaxEntries),
    present: next,
    future: [],
    undoGroup,
  };
}

export function undone<T>(history: History<T>): History<T> {
  const before = history.past.at(-1);
  return before === undefined
    ? history
    : {
        past: history.past.slice(0, -1),
        present: before,
        future: [history.present, ...history.future],
        undoGroup: undefined,
      };
}

export function redone<T>(history: History<T>): History<T> {
  const [next, ...future] = history.future;
  return next === undefined
    ? history
    : { past: [...history.past, history.present], present: next, future, undoGroup: undefined };
}

/** The user has left the field, so the next edit is a new undo step. */
export const withUndoGroupEnded = <T>(history: History<T>): History<T> =>
  history.undoGroup === undefined ? history : { ...history, undoGroup: undefined };

/** Changes every value in the history, without adding an undo step. */
export const mapHistory = <T>(history: History<T>, change: (value: T) => T): History<T> => ({
  ...history,
  past: history.past.map(change),
  present: change(history.present),
  future: history.future.map(change),
});
