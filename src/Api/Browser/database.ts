import { openDB, type DBSchema, type IDBPDatabase, type IDBPObjectStore } from 'idb';
import type { Sealed } from './cipher';
import type { Device } from './device/copies';
import type { Item } from './outbox/items';

/** An encrypted item. It has no field `person`, so the script of an older offline copy leaves it alone. */
export interface SealedItem extends Sealed {
  id: string;
  owner: string;
  isUnsent: boolean;
}

/** Later releases must read what is stored here, because it may be somebody's only copy. Earlier ones did not encrypt. */
interface Schema extends DBSchema {
  outbox: { key: string; value: SealedItem | Item };
  /** The key is the id of the file's item. Safari loses blobs, so these are bytes. */
  files: { key: string; value: Sealed | ArrayBuffer };
  device: { key: 'own'; value: Device };
}

type StoreName = 'outbox' | 'files' | 'device';
type Stores = { [Name in StoreName]: IDBPObjectStore<Schema, StoreName[], Name, 'readwrite'> };

/** Safari may never answer, and a form must still be sent. */
const TIMEOUT_MILLISECONDS = 10_000;

const running = new Set<{ abort: () => void }>();
let opening: Promise<IDBPDatabase<Schema>> | undefined;
let untilShown: Promise<unknown> | undefined;
let isStuck = false;

// WebKit keeps a page in memory after the user leaves it. Its open transactions would block every later page.
addEventListener('pagehide', (event) => {
  if (!event.persisted) return;
  untilShown = new Promise((resolve) => addEventListener('pageshow', resolve, { once: true }));
  for (const transaction of running) {
    try {
      transaction.abort();
    } catch {
      // the transaction has already ended
    }
  }
});

const open = (): Promise<IDBPDatabase<Schema>> =>
  openDB<Schema>('procedures', 1, {
    upgrade(database) {
      database.createObjectStore('outbox', { keyPath: 'id' });
      database.createObjectStore('files');
      database.createObjectStore('device');
    },
  });

async function attempt<T>(action: (stores: Stores) => Promise<T>): Promise<T> {
  opening ??= open();
  const database = await opening;
  await untilShown;
  const names: StoreName[] = ['outbox', 'files', 'device'];
  const transaction = database.transaction(names, 'readwrite', { durability: 'strict' });
  const stores = {
    outbox: transaction.objectStore('outbox'),
    files: transaction.objectStore('files'),
    device: transaction.objectStore('device'),
  };
  running.add(transaction);
  const [result] = await Promise.all([action(stores), transaction.done]).finally(() => running.delete(transaction));
  return result;
}

/** Returns undefined if the browser refuses, for example in a private window or on a full disk. */
export function inTransaction<T>(action: (stores: Stores) => Promise<T>): Promise<T | undefined> {
  if (isStuck) return Promise.resolve(undefined);
  // iOS closes the connections of a page in the background, so a second attempt opens a new one
  const attempts = attempt(action).catch(() => {
    opening = undefined;
    return attempt(action).catch(() => undefined);
  });
  return new Promise((resolve) => {
    const timer = setTimeout(() => {
      isStuck = true;
      resolve(undefined);
    }, TIMEOUT_MILLISECONDS);
    void attempts.then((result) => {
      clearTimeout(timer);
      isStuck = false;
      resolve(result);
    });
  });
}
