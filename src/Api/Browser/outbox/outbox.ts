// The items of this device. Several windows may change them, so each change is one transaction.
import { inTransaction } from '../database';
import { person } from '../page';
import type { FileItem, FormItem, Item } from './items';

/** The items as this window saw them last, and those that only this window has. */
const cachedItems = new Map<string, Item>();
const filesInMemory = new Map<string, ArrayBuffer>();
const listeners: (() => void)[] = [];

export const allItems = (): Item[] => [...cachedItems.values()];

/** The signed-in person's items, oldest first. */
export const ownItems = (): Item[] =>
  allItems()
    .filter((item) => item.person === person)
    .sort((left, right) => left.changedAt - right.changedAt);

export const ownForms = (): FormItem[] => ownItems().filter((item) => item.kind === 'form');

export const ownFiles = (): FileItem[] => ownItems().filter((item) => item.kind === 'file');

export const find = <T extends Item>(id: string): T | undefined => cachedItems.get(id) as T | undefined;

/** Calls the listener now, and after every change. */
export function watchOutbox(listener: () => void): void {
  listeners.push(listener);
  listener();
}

export function notify(): void {
  for (const listener of listeners) listener();
}

export async function loadOutbox(): Promise<void> {
  const stored = await inTransaction(({ outbox }) => outbox.getAll());
  if (!stored) return;
  for (const item of allItems()) if (!item.isInMemory) cachedItems.delete(item.id);
  for (const item of stored) if (!cachedItems.has(item.id)) cachedItems.set(item.id, item);
  notify();
}

/**
 * Changes an item, and returns it. Whatever the device refuses to store stays in memory.
 * @param initial the item to change if the outbox has none of this id
 */
export async function update<T extends Item>(id: string, change: (item: T) => T, initial?: T): Promise<T | undefined> {
  const isInMemory = (find(id) ?? initial)?.isInMemory;
  const stored = isInMemory ? undefined : await updateStored(id, change, initial);
  const before = find<T>(id) ?? initial;
  const after = stored ? stored.after : before && { ...change(before), isInMemory: true };
  cachedItems.delete(id);
  if (after) cachedItems.set(after.id, after);
  notify();
  return after;
}

function updateStored<T extends Item>(
  id: string,
  change: (item: T) => T,
  initial?: T,
): Promise<{ after: T | undefined } | undefined> {
  return inTransaction(async ({ outbox }) => {
    const before = ((await outbox.get(id)) as T | undefined) ?? initial;
    const after = before && change(before);
    if (after) await outbox.put(after);
    if (after && after.id !== id) await outbox.delete(id);
    return { after };
  });
}

export async function add(item: Item): Promise<void> {
  await update(item.id, () => item, item);
}

export async function addFile(item: FileItem, content: ArrayBuffer): Promise<void> {
  cachedItems.set(item.id, item);
  const isStored =
    !item.isInMemory &&
    (await inTransaction(({ files, outbox }) => Promise.all([files.put(content, item.id), outbox.put(item)])));
  if (!isStored) filesInMemory.set(item.id, content);
  cachedItems.set(item.id, { ...item, isInMemory: !isStored });
  notify();
}

export async function contentOf(file: FileItem): Promise<ArrayBuffer | undefined> {
  return filesInMemory.get(file.id) ?? inTransaction(({ files }) => files.get(file.id));
}

export async function dropContent(id: string): Promise<void> {
  filesInMemory.delete(id);
  await inTransaction(({ files }) => files.delete(id));
}

export async function remove(items: { id: string }[]): Promise<void> {
  for (const { id } of items) {
    await Promise.all([dropContent(id), inTransaction(({ outbox }) => outbox.delete(id))]);
    cachedItems.delete(id);
  }
  notify();
}
