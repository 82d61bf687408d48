// What the outbox holds, and how an answer of the server changes it. Nothing here reads the page or the storage.

/** The name and the value of an input, or a label and its value as people read them. */
export type Entry = [string, string];

/**
 * - waiting: the server does not have all of it
 * - saved: the server has it as a draft
 * - unfinished: the same, but its author must still confirm or correct it
 * - arrived: the step is done, or the file is stored
 * - failed: the server has refused it, so only this device has it
 */
export type State = 'waiting' | 'saved' | 'unfinished' | 'arrived' | 'failed';

interface Common {
  id: string;
  person: string;
  /** The address of its step or sheet. */
  work: string;
  title: string;
  state: State;
  changedAt: number;
  /** It could not be sent at once, so its author may not see the answer. */
  isDelayed: boolean;
  /** It is lost when its page closes: it is restricted, or the device stores nothing. */
  isInMemory: boolean;
  reason?: string;
}

/** What was typed into one form in one window. */
export interface FormItem extends Common {
  kind: 'form';
  page: string;
  action: string;
  /** Missing if the form has nothing to type into. */
  draftAddress?: string;
  /** The version of the server's draft that the entries build on. */
  draft: string;
  entries: Entry[];
  /** The same values with their labels, to show to the user. */
  answers: Entry[];
  /** Counts the changes of the entries. */
  revision: number;
  savedRevision: number;
  /** A private field has changed, and only the open page knows its value. */
  needsPrivate: boolean;
  /** The name and value of the submit button. A "press" is a submission, as opposed to saving a draft. */
  press?: Entry;
  /** The pending request. The server may already have it, so it is repeated unchanged until a response comes. */
  request?: FormRequest;
  /** The address to which the server redirected after the submission. */
  next?: string;
  /** The server's message about the saved draft. */
  status?: string;
  isConflict?: boolean;
  /** The version of a draft that was saved elsewhere meanwhile. */
  otherDraft?: string;
}

export interface FormRequest {
  key: string;
  entries: Entry[];
  revision: number;
  isPress: boolean;
}

export interface FileItem extends Common {
  kind: 'file';
  name: string;
  /** The URL that attaches the file to a dossier item. Missing if a field of a form names it. */
  scanAddress?: string;
  fileId?: string;
}

export type Item = FormItem | FileItem;

export type DraftAnswer =
  { version: string; status: string } | { reason: string; isConflict: boolean; otherDraft?: string };

export interface PressAnswer {
  result: 'done' | 'saved' | 'refused';
  next?: string;
  reason?: string;
}

const FILE_PREFIX = 'outbox-file-';

export const newId = (): string => crypto.getRandomValues(new Uint32Array(4)).join('-');

/** A form holds this id in place of the server's id of the file. */
export const newFileId = (): string => FILE_PREFIX + newId();

export const isFileId = (value: string): boolean => value.startsWith(FILE_PREFIX);

export const fileIdsOf = (item: FormItem): string[] => item.entries.map(([, value]) => value).filter(isFileId);

export const isUnsent = (item: Item): boolean => item.state === 'waiting' || item.state === 'failed';

/** The user must still confirm it on the review page. */
export const awaitsCheck = (item: FormItem): boolean => item.next?.startsWith(`${item.work}/check`) === true;

/** The rows of a sheet that somebody else had already completed when this item reached the server. */
export const missedRowsOf = (item: FormItem): string[] | undefined =>
  /[?&]missed=([^&#]+)/.exec(item.next ?? '')?.[1]?.split('.');

/**
 * Chooses what to send next.
 * @param entries with the server's ids of the files, and without those that have not arrived
 * @param mayPress all files have arrived, and no private value is missing
 */
export function withRequest(item: FormItem, entries: Entry[], mayPress: boolean, key: string): FormItem {
  if (item.request || item.state !== 'waiting') return item;
  const hasChanges = item.savedRevision !== item.revision && item.draftAddress !== undefined;
  // a delayed form is saved first, because that finds a newer draft from another device
  if (item.press && mayPress && !(hasChanges && item.isDelayed))
    return { ...item, request: { key, entries: [...entries, item.press], revision: item.revision, isPress: true } };
  return hasChanges ? { ...item, request: { key, entries, revision: item.revision, isPress: false } } : item;
}

export function afterDraft(item: FormItem, sent: FormRequest, answer: DraftAnswer, hadPrivate: boolean): FormItem {
  const answered = { ...item, request: undefined };
  const isLatest = sent.revision === item.revision;
  if ('version' in answer) {
    const needsPrivate = item.needsPrivate && !(hadPrivate && isLatest);
    return { ...answered, draft: answer.version, status: answer.status, savedRevision: sent.revision, needsPrivate };
  }
  // Submit even if the draft was refused. A draft has lower limits than its form, and a submission returns the page
  // with the errors.
  const mayStillPress = item.press && !(answer.isConflict && item.isDelayed);
  if (mayStillPress) return { ...answered, savedRevision: item.revision };
  if (!isLatest && !answer.isConflict) return answered;
  return { ...answered, ...answer, state: 'failed', press: undefined };
}

export function afterPress(item: FormItem, { result, next, reason }: PressAnswer): FormItem {
  const answered = { ...item, request: undefined, press: undefined, next, reason };
  if (result === 'refused') return { ...answered, state: 'failed' };
  if (result === 'done') return { ...answered, state: 'arrived', entries: [], answers: [] };
  const draft = /[?&]draft=(\d+)/.exec(next ?? '')?.[1] ?? item.draft;
  return { ...answered, state: 'unfinished', draft, needsPrivate: false };
}

/** Nothing more can be sent. If the author may think that the step is done, it is shown as unfinished. */
export function asDraft(item: FormItem): FormItem {
  const isDelayed = item.isDelayed || item.press !== undefined || item.needsPrivate;
  return { ...item, state: isDelayed ? 'unfinished' : 'saved', isDelayed, press: undefined };
}

/** The author has chosen this content over the server's draft. It is saved, but the user must submit it again. */
export const rebased = (item: FormItem, draft: string): FormItem => ({
  ...item,
  draft,
  state: 'waiting',
  revision: item.revision + 1,
  isConflict: false,
  press: undefined,
  request: undefined,
  reason: undefined,
  next: undefined,
});
