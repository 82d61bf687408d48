// Runs when a page opens. It removes only what the server has: unsent work never expires.
import { copiedAt } from '../device/copies';
import { isCopy, work } from '../page';
import { awaitsCheck, fileIdsOf, isUnsent, missedRowsOf, type FormItem } from './items';
import { dropContent, ownFiles, ownForms, remove, update } from './outbox';

/** A sent item is kept this long, because a window that is still open may need its result. */
const RETENTION_MILLISECONDS = 24 * 3600 * 1000;

const isOld = (item: { changedAt: number }): boolean => Date.now() - item.changedAt > RETENTION_MILLISECONDS;

const isNewerThanCopy = (item: FormItem): boolean => item.changedAt > (copiedAt(item.page) ?? Infinity);

/** This page already shows the item's result. */
function isAnsweredHere(item: FormItem): boolean {
  if (isCopy) return false;
  const isNextPage = item.next?.split('#')[0] === location.pathname + location.search;
  if (item.state === 'arrived') return isNextPage || !item.isDelayed;
  if (item.isDelayed || missedRowsOf(item)) return false;
  const isClosed = item.work === work && !document.querySelector('form[data-save]');
  return (isClosed && item.state === 'unfinished') || (isNextPage && !awaitsCheck(item));
}

export async function tidyOutbox(): Promise<void> {
  await remove(ownForms().filter(isAnsweredHere));

  for (const { id } of ownForms().filter((item) => item.press))
    await update<FormItem>(id, (item) => ({ ...item, isDelayed: true }));

  const saved = ownForms().filter((item) => item.state === 'saved' && !isNewerThanCopy(item));
  for (const { id } of saved.filter((item) => item.entries.length > 0))
    await update<FormItem>(id, (item) => (item.state === 'saved' ? { ...item, entries: [], answers: [] } : item));
  await remove(saved.filter(isOld));

  const arrived = ownFiles().filter((file) => file.state === 'arrived');
  const ofUnsentForms = ownForms().filter(isUnsent).flatMap(fileIdsOf);
  for (const { id } of arrived) if (!ofUnsentForms.includes(id)) await dropContent(id);
  const ofAnyForm = ownForms().flatMap(fileIdsOf);
  await remove(arrived.filter((file) => isOld(file) && !ofAnyForm.includes(file.id)));
}
