// Keeps the outbox's items and files on the device, encrypted. A function returns undefined or false if the device refuses.
import { seal, sealJson, unseal, unsealJson } from '../cipher';
import { inTransaction, type SealedItem } from '../database';
import { person } from '../page';
import { isUnsent, type FileItem, type Item } from './items';

/** All that can be known of an item without its owner's key. */
export type LockedItem = Pick<SealedItem, 'id' | 'owner' | 'isUnsent'>;

type Stored = SealedItem | Item;

let queue: Promise<unknown> = Promise.resolve();

/** Encrypting takes a varying time, and this window's changes must keep their order. */
function inTurn<T>(action: () => Promise<T>): Promise<T> {
  const result = queue.then(action);
  queue = result.catch(() => undefined);
  return result;
}

const isSealed = (stored: Stored): stored is SealedItem => 'owner' in stored;

const labelOf = (item: Item): LockedItem => ({ id: item.id, owner: item.person, isUnsent: isUnsent(item) });

/** Differs after every write, because each encryption has its own random `iv`. */
const versionOf = (stored: Stored | undefined): string =>
  stored && isSealed(stored) ? stored.iv.join() : JSON.stringify(stored ?? null);

async function sealItem(item: Item): Promise<SealedItem | undefined> {
  const sealed = await sealJson(item);
  return sealed && { ...labelOf(item), ...sealed };
}

async function openItem(stored: Stored): Promise<Item | undefined> {
  if (!isSealed(stored)) return stored.person === person ? stored : undefined;
  return stored.owner === person ? unsealJson<Item>(stored) : undefined;
}

export const readItems = (): Promise<{ own: Item[]; locked: LockedItem[] } | undefined> =>
  inTurn(async () => {
    const all = await inTransaction(({ outbox }) => outbox.getAll());
    if (!all) return undefined;
    const opened = await Promise.all(all.map(openItem));
    const locked = all.filter((_, index) => !opened[index]);
    return {
      own: opened.filter((item) => item !== undefined),
      locked: locked.map((stored) => (isSealed(stored) ? stored : labelOf(stored))),
    };
  });

/**
 * An IndexedDB transaction cannot stay open during encryption. So this reads and encrypts the item, and retries if
 * another window has changed it meanwhile.
 * @param initial the item to change if none of this id is stored
 */
export const changeItem = <T extends Item>(
  id: string,
  change: (item: T) => T,
  initial?: T,
): Promise<{ after: T | undefined } | undefined> =>
  inTurn(async () => {
    for (;;) {
      const read = await inTransaction(async ({ outbox }) => ({ stored: await outbox.get(id) }));
      if (!read) return undefined;
      const before = ((read.stored && (await openItem(read.stored))) as T | undefined) ?? initial;
      if (!before) return { after: undefined };
      const after = change(before);
      const sealed = await sealItem(after);
      const isWritten = sealed && (await replace(id, versionOf(read.stored), sealed));
      if (isWritten === undefined) return undefined;
      if (isWritten) return { after };
    }
  });

const replace = (id: string, version: string, sealed: SealedItem): Promise<boolean | undefined> =>
  inTransaction(async ({ outbox }) => {
    if (versionOf(await outbox.get(id)) !== version) return false;
    await outbox.put(sealed);
    if (sealed.id !== id) await outbox.delete(id);
    return true;
  });

export const deleteItem = (id: string): Promise<unknown> =>
  inTurn(() => inTransaction(({ files, outbox }) => Promise.all([files.delete(id), outbox.delete(id)])));

export const writeFile = (item: FileItem, content: ArrayBuffer): Promise<boolean> =>
  inTurn(async () => {
    const [sealedItem, sealedContent] = await Promise.all([sealItem(item), seal(content)]);
    if (!sealedItem || !sealedContent) return false;
    const written = await inTransaction(({ files, outbox }) =>
      Promise.all([files.put(sealedContent, item.id), outbox.put(sealedItem)]),
    );
    return written !== undefined;
  });

export const readFile = (id: string): Promise<ArrayBuffer | undefined> =>
  inTurn(async () => {
    const stored = await inTransaction(({ files }) => files.get(id));
    return stored && 'iv' in stored ? unseal(stored) : stored;
  });

export const deleteFile = (id: string): Promise<unknown> =>
  inTurn(() => inTransaction(({ files }) => files.delete(id)));

/** Encrypts what an earlier release has stored for the signed-in person. */
export async function sealEarlierItems(): Promise<void> {
  const all = (await inTransaction(({ outbox }) => outbox.getAll())) ?? [];
  for (const { id } of all.filter((stored) => !isSealed(stored) && stored.person === person)) {
    const content = await readFile(id);
    const sealed = content && (await seal(content));
    if (sealed) await inTransaction(({ files }) => files.put(sealed, id));
    await changeItem(id, (item) => item);
  }
}
