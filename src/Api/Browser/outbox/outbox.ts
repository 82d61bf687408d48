// The items of the signed-in person on this device. Several windows may change them.
import type { FileItem, FormItem, Item } from './items';
import { changeItem, deleteFile, deleteItem, readFile, readItems, writeFile, type LockedItem } from './storage';

/** The items as this window saw them last, and those that only this window has. */
const cachedItems = new Map<string, Item>();
const filesInMemory = new Map<string, ArrayBuffer>();
const listeners: (() => void)[] = [];
let locked: LockedItem[] = [];

/** The stored items that this page cannot read, because they are somebody else's. */
export const lockedItems = (): LockedItem[] => locked;

/** Oldest first. */
export const ownItems = (): Item[] => [...cachedItems.values()].sort((left, right) => left.changedAt - right.changedAt);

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
  const stored = await readItems();
  if (!stored) return;
  locked = stored.locked;
  for (const item of ownItems()) if (!item.isInMemory) cachedItems.delete(item.id);
  for (const item of stored.own) if (!cachedItems.has(item.id)) cachedItems.set(item.id, item);
  notify();
}

/**
 * Changes an item, and returns it. Whatever the device refuses to store stays in memory.
 * @param initial the item to change if the outbox has none of this id
 */
export async function update<T extends Item>(id: string, change: (item: T) => T, initial?: T): Promise<T | undefined> {
  const isInMemory = (find(id) ?? initial)?.isInMemory;
  const stored = isInMemory ? undefined : await changeItem(id, change, initial);
  const before = find<T>(id) ?? initial;
  const after = stored ? stored.after : before && { ...change(before), isInMemory: true };
  cachedItems.delete(id);
  if (after) cachedItems.set(after.id, after);
  notify();
  return after;
}

export async function add(item: Item): Promise<void> {
  await update(item.id, () => item, item);
}

export async function addFile(item: FileItem, content: ArrayBuffer): Promise<void> {
  cachedItems.set(item.id, item);
  const isStored = !item.isInMemory && (await writeFile(item, content));
  if (!isStored) filesInMemory.set(item.id, content);
  cachedItems.set(item.id, { ...item, isInMemory: !isStored });
  notify();
}

export async function contentOf(file: FileItem): Promise<ArrayBuffer | undefined> {
  return filesInMemory.get(file.id) ?? readFile(file.id);
}

export async function dropContent(id: string): Promise<void> {
  filesInMemory.delete(id);
  await deleteFile(id);
}

export async function remove(items: { id: string }[]): Promise<void> {
  for (const { id } of items) {
    filesInMemory.delete(id);
    await deleteItem(id);
    cachedItems.delete(id);
    locked = locked.filter((item) => item.id !== id);
  }
  notify();
}
