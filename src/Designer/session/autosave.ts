import { ApiFailure } from '../api/http';
import type { Draft } from '../api/definitions';
import type { MergeBase } from '../model/mergeLines';
import type { Workflow } from '../model/workflow';
import type { DraftStorage } from './sealedStorage';

/** Whether the edits are saved. The top bar shows it. */
export type SaveState =
  | { readonly kind: 'saved'; readonly at: Date | undefined }
  | { readonly kind: 'waiting' }
  | { readonly kind: 'saving' }
  | { readonly kind: 'offline' }
  | { readonly kind: 'signed-out' }
  | { readonly kind: 'no-right' }
  | { readonly kind: 'stale' }
  | { readonly kind: 'refused'; readonly sentences: readonly string[] };

/** Edits that have not reached the server: kept in this browser until they have. */
export interface LocalDraft {
  readonly workflow: Workflow;
  readonly revision: string | undefined;
  readonly at: string;
  /** The draft on which the edits are based: the base of a merge. */ readonly seen?: MergeBase | undefined;
}

interface LocalDraftStore {
  readonly read: () => LocalDraft | undefined;
  readonly write: (localDraft: LocalDraft) => void;
  /** Stores the draft on which the next edits are based. It is as large as the workflow, so it is stored only once for each save. */
  readonly writeBase: (mergeBase: MergeBase, revision: string | undefined) => void;
  readonly drop: () => void;
}

export const localDraftStoreOf = (definitionId: string, storage: DraftStorage): LocalDraftStore => {
  const key = `draft:${definitionId}`;
  const baseKey = `${key}:begun`;
  const parsed = <T>(name: string): T | undefined => {
    try {
      return (JSON.parse(storage.getItem(name) ?? 'null') as T | null) ?? undefined;
    } catch {
      return undefined;
    }
  };
  const put = (name: string, value: unknown): void => storage.setItem(name, JSON.stringify(value));
  return {
    read: () => {
      const [localDraft, from] = [
        parsed<LocalDraft>(key),
        parsed<{ readonly seen: MergeBase; readonly revision?: string }>(baseKey),
      ];
      return localDraft === undefined || from === undefined || from.revision !== localDraft.revision
        ? localDraft
        : { ...localDraft, seen: from.seen };
    },
    write: (localDraft) => put(key, localDraft),
    writeBase: (mergeBase, revision) => put(baseKey, { seen: mergeBase, revision }),
    drop: () => {
      storage.removeItem(key);
      storage.removeItem(baseKey);
    },
  };
};

export interface Autosave {
  readonly changed: (workflow: Workflow) => void;
  /** Saves now, without the pause. Used before publishing, and when the connection is back. */
  readonly flush: () => Promise<boolean>;
  /** Bases the next save on the draft that the server has now. */
  readonly rebase: (revision: string | undefined, serverDraft?: Workflow) => void;
  /** The draft on which the unsaved edits are based. */
  readonly seen: () => MergeBase | undefined;
  readonly stop: () => void;
}

interface AutosaveOptions {
  readonly save: (draft: Draft) => Promise<Draft>;
  readonly localStore: LocalDraftStore;
  readonly revision: string | undefined;
  /** The draft as it was opened. */
  readonly opened?: Workflow;
  readonly onState: (state: SaveState) => void;
  /** Receives the draft as the server has saved it, with its version and ids. */
  readonly saved: (draft: Draft) => void;
  readonly now?: () => Date;
}

/** Milliseconds, like the retry delays. */
const SaveDelay = 700;
const RetryDelays = [2_000, 5_000, 10_000, 20_000];

/** Saves the draft a moment after the last edit, one save at a time, each against the revision of the one before. */
export function autosave({
  save,
  localStore,
  revision: first,
  opened,
  onState,
  saved,
  now = () => new Date(),
}: AutosaveOptions): Autosave {
  let revision = first;
  let mergeBase: MergeBase | undefined = opened === undefined ? undefined : { sent: opened, stored: opened };
  let isBaseStored = false;
  let pending: Workflow | undefined;
  /** This draft was sent but got no response, so the host may have saved it. It is sent again before newer edits, and the host recognises it. */
  let unanswered: Workflow | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let running: Promise<boolean> | undefined;
  let failures = 0;
  let isBlocked = false;

  const storeLocally = (workflow: Workflow): void => {
    if (!isBaseStored && mergeBase !== undefined) localStore.writeBase(mergeBase, revision);
    isBaseStored = true;
    localStore.write({ workflow, revision, at: now().toISOString() });
  };

  const scheduleSave = (pause: number): void => {
    clearTimeout(timer);
    timer = setTimeout(() => void flush(), pause);
  };

  const saveOnce = async (): Promise<boolean> => {
    const workflow = unanswered ?? pending;
    if (workflow === undefined) return true;
    if (unanswered === undefined) pending = undefined;
    onState({ kind: 'saving' });
    try {
      const draft = await save({ workflow, revision });
      failures = 0;
      isBlocked = false;
      unanswered = undefined;
      if (pending === workflow) pending = undefined;
      revision = draft.revision;
      mergeBase = { sent: workflow, stored: draft.workflow };
      isBaseStored = false;
      saved(draft);
      if (pending === undefined) {
        localStore.drop();
        onState({ kind: 'saved', at: now() });
      } else {
        storeLocally(pending);
      }
      return true;
    } catch (error) {
      const failure = error instanceof ApiFailure ? error : new ApiFailure('broken', 'fault', []);
      pending ??= workflow;
      unanswered = failure.kind === 'offline' || failure.kind === 'broken' ? workflow : undefined;
      storeLocally(pending);
      switch (failure.kind) {
        case 'stale':
          isBlocked = true;
          onState({ kind: 'stale' });
          break;
        case 'no-right':
        case 'missing':
          isBlocked = true;
          onState({ kind: 'no-right' });
          break;
        case 'refused':
          onState({ kind: 'refused', sentences: failure.sentences });
          break;
        case 'signed-out':
          onState({ kind: 'signed-out' });
          scheduleSave(nextRetryDelay());
          break;
        case 'offline':
        case 'broken':
          onState({ kind: 'offline' });
          scheduleSave(nextRetryDelay());
          break;
        default:
          failure.kind satisfies never;
      }
      return false;
    }
  };

  const nextRetryDelay = (): number => RetryDelays[Math.min(failures++, RetryDelays.length - 1)] ?? 20_000;

  async function flush(): Promise<boolean> {
    clearTimeout(timer);
    if (isBlocked) return false;
    while (running !== undefined) await running;
    if (pending === undefined) return true;
    running = saveOnce();
    const done = await running;
    running = undefined;
    return done && pending !== undefined ? flush() : done;
  }

  return {
    changed: (workflow) => {
      pending = workflow;
      storeLocally(workflow);
      if (isBlocked) return;
      if (failures === 0) {
        onState({ kind: 'waiting' });
        scheduleSave(SaveDelay);
      }
    },
    flush,
    rebase: (next, serverDraft) => {
      revision = next;
      if (serverDraft !== undefined) mergeBase = { sent: serverDraft, stored: serverDraft };
      isBaseStored = isBlocked = false;
      failures = 0;
    },
    seen: () => mergeBase,
    stop: () => clearTimeout(timer),
  };
}
