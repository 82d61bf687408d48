// Sends the outbox while any page is open. iOS and Android's WebView cannot send in the background.
import { dropCopy, refreshCopies } from '../device/copies';
import { translate, work as workOfPage } from '../page';
import type { Obstacle } from '../server';
import { afterDraft, afterPress, asDraft, fileIdsOf, isFileId, isUnsent, newId, withRequest } from './items';
import type { DraftAnswer, Entry, FileItem, FormItem, FormRequest, Item, PressAnswer } from './items';
import { contentOf, find, loadOutbox, notify, ownFiles, ownForms, ownItems, remove, update } from './outbox';
import { postDraft, postFile, postPress, postScan, type FileAnswer } from './requests';

export const PAUSE_IN_TYPING_MILLISECONDS = 1500;
const RETRY_MILLISECONDS = 4000;

const LOST_FILE = translate(
  'Có tệp không gửi được. Đề nghị bỏ dấu ở tệp đó, hoặc chọn lại.',
  'A file could not be uploaded. Untick it or select it again.',
);
const LOST_PRIVATE = translate(
  'Máy không lưu mục riêng tư, như số định danh. Đề nghị nhập lại mục đó.',
  'Private fields, such as identity numbers, are not stored on this device. Enter them again.',
);

/** Tells the server to keep the values that it has for the private fields. */
const WITHOUT_PRIVATE: Entry = ['_withoutPrivate', 'true'];

/** The values of private fields, by the id of their item. They are never stored. */
export const privateEntries = new Map<string, Entry[]>();

const running = new Map<string, Promise<void>>();
const obstacles = new Map<string, Obstacle | undefined>();

/** Why the last attempt for a step or sheet has failed. */
export const obstacleOf = (work: string): Obstacle | undefined => obstacles.get(work);

const isWaiting = (item: Item): boolean => item.state === 'waiting';

/** Each step has its own queue, so none holds up another. */
export function send(work: string): Promise<void> {
  const sending = (running.get(work) ?? Promise.resolve())
    .then(() => attempt(work))
    .finally(() => {
      if (running.get(work) === sending) running.delete(work);
    });
  running.set(work, sending);
  return sending;
}

/** Does nothing if an attempt is running, so that attempts do not pile up while offline. */
export function sendIfIdle(work: string): void {
  if (!running.has(work)) void send(work);
}

export function keepSending(): void {
  const sendAll = (): void => {
    for (const item of ownItems().filter(isWaiting)) sendIfIdle(item.work);
  };
  sendAll();
  setInterval(() => {
    const isBeingTyped = (item: Item): boolean => Math.abs(Date.now() - item.changedAt) < PAUSE_IN_TYPING_MILLISECONDS;
    if (!ownItems().some(isBeingTyped)) sendAll();
  }, RETRY_MILLISECONDS);
  addEventListener('online', sendAll);
  addEventListener('pagehide', sendAll);
  document.addEventListener('visibilitychange', () => (document.hidden ? sendAll() : void loadOutbox().then(sendAll)));
}

async function attempt(work: string): Promise<void> {
  const waiting = <T extends Item>(items: T[]): T[] => items.filter((item) => item.work === work && isWaiting(item));
  let obstacle: Obstacle | undefined;
  // Drafts are small, so they go before the files. A submission waits for the files.
  for (const form of waiting(ownForms())) obstacle ??= await sendForm(form.id);
  for (const file of waiting(ownFiles())) obstacle ??= await sendFile(file);
  for (const form of waiting(ownForms()).filter((form) => form.press ?? fileIdsOf(form).length > 0))
    obstacle ??= await sendForm(form.id);

  obstacles.set(work, obstacle);
  const newlyDelayed = obstacle ? waiting(ownItems()).filter((item) => !item.isDelayed) : [];
  for (const { id } of newlyDelayed) await update(id, (item) => ({ ...item, isDelayed: true }));
  notify();
  if (!obstacle && work !== workOfPage) void refreshCopies();
}

async function sendForm(id: string): Promise<Obstacle | undefined> {
  for (;;) {
    const item = await update<FormItem>(id, prepare);
    if (!item?.request) return undefined;
    const obstacle = await sendRequest(item, item.request);
    if (obstacle) return obstacle;
    const isStillTyping = find<FormItem>(id)?.revision !== item.revision && !find<FormItem>(id)?.press;
    if (isStillTyping) return undefined;
  }
}

/** Gives a form its next request, or its final state if there is nothing more to send. */
function prepare(item: FormItem): FormItem {
  const files = fileIdsOf(item).map((id) => find<FileItem>(id));
  const hasLostFile = files.some((file) => file === undefined || file.state === 'failed');
  const awaitsFiles = ownFiles().some((file) => file.work === item.work && isWaiting(file));
  const lacksPrivate = item.needsPrivate && !privateEntries.has(item.id);
  const mayPress = !hasLostFile && !awaitsFiles && !lacksPrivate;

  const prepared = withRequest(item, withServerIds(item.entries), mayPress, newId());
  if (prepared.request || awaitsFiles || !isWaiting(item)) return prepared;
  if (hasLostFile) return { ...asDraft(item), reason: LOST_FILE };
  return lacksPrivate ? { ...asDraft(item), reason: LOST_PRIVATE } : asDraft(item);
}

function withServerIds(entries: Entry[]): Entry[] {
  return entries.flatMap(([name, value]): Entry[] => {
    const sent = isFileId(value) ? find<FileItem>(value)?.fileId : value;
    return sent === undefined ? [] : [[name, sent]];
  });
}

async function sendRequest(item: FormItem, request: FormRequest): Promise<Obstacle | undefined> {
  const withheld = privateEntries.get(item.id);
  const entries: Entry[] = [...request.entries, ...withServerIds(withheld ?? [WITHOUT_PRIVATE]), ['draft', item.draft]];
  const answer = request.isPress
    ? await postPress(item.action, entries, request.key)
    : await postDraft(item.draftAddress ?? '', entries);
  if (typeof answer === 'string') return answer;

  obstacles.delete(item.work);
  await outdateOthers(item, answer);
  await update<FormItem>(item.id, (current) => {
    // another window has already handled the response
    if (current.request?.key !== request.key) return current;
    const answered =
      'result' in answer ? afterPress(current, answer) : afterDraft(current, request, answer, withheld !== undefined);
    return { ...answered, changedAt: Date.now() };
  });
  return undefined;
}

/** Removes or updates the items that earlier visits left for the same step or sheet. Unsent items stay. */
async function outdateOthers(item: FormItem, answer: DraftAnswer | PressAnswer): Promise<void> {
  const others = ownForms().filter((other) => other.work === item.work && other.id !== item.id && !isUnsent(other));
  const ofPage = others.filter((other) => other.page === item.page && other.state === 'unfinished');
  // a check page is only valid for the draft that led to it
  if ('version' in answer)
    for (const { id } of ofPage) await update<FormItem>(id, (other) => ({ ...other, next: undefined }));
  if ('result' in answer && answer.result === 'saved') await remove(ofPage);
  if ('result' in answer && answer.result === 'done') await Promise.all([dropCopy(item.work), remove(others)]);
}

async function sendFile(file: FileItem): Promise<Obstacle | undefined> {
  let answer = file.fileId === undefined ? await upload(file) : { id: file.fileId };
  if (typeof answer !== 'string' && 'id' in answer) {
    const uploaded = answer.id;
    // if two windows upload it, the first id counts
    const stored = await update<FileItem>(file.id, (current) => ({ ...current, fileId: current.fileId ?? uploaded }));
    if (file.scanAddress && stored?.fileId) answer = await postScan(file.scanAddress, stored.fileId, file.id);
  }
  if (typeof answer === 'string') return answer;

  // the draft must be saved again, now with the file
  for (const { id } of ownForms().filter((form) => form.work === file.work && isWaiting(form)))
    await update<FormItem>(id, (form) => ({ ...form, revision: form.revision + 1 }));
  const reason = 'reason' in answer ? answer.reason : undefined;
  await update<FileItem>(file.id, (current) => ({ ...current, state: reason ? 'failed' : 'arrived', reason }));
  return undefined;
}

async function upload(file: FileItem): Promise<FileAnswer | Obstacle> {
  const content = await contentOf(file);
  if (content) return postFile(file.name, content);
  // another window may have sent it, and dropped its content
  await loadOutbox();
  const id = find<FileItem>(file.id)?.fileId;
  return id ? { id } : { reason: translate('Máy không đọc được tệp này.', 'The device cannot read this file.') };
}
