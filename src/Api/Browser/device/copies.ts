// Stores offline copies of a person's task pages on the device that they have marked as their own.
import { inTransaction } from '../database';
import { isUnsent } from '../outbox/items';
import { lockedItems, notify, ownItems, remove } from '../outbox/outbox';
import { isCopy, language, mayStore, person } from '../page';
import { jsonOf, readSession, request, type Reply } from '../server';
import { CACHE, DEVICE_PAGE } from '../worker/cache';
import { requestPersistence } from './persistence';

const TIMEOUT_SECONDS = 30;

/** A copy expires even with the same stamp, because its other data may change, such as the members of the cell. */
const FRESH_MILLISECONDS = 3600 * 1000;

interface OfferedPage {
  address: string;
  title: string;
  /** Changes when the work or its draft changes. */
  stamp: string;
}

/** The pages that the server allows this device to store. `leftOut` counts the other tasks. */
interface Offer {
  person: string;
  ticket: string;
  pages: OfferedPage[];
  leftOut: number;
}

export interface Copy extends OfferedPage {
  fetchedAt: number;
  /** False if the page did not allow a copy. */
  isStored: boolean;
  assets: string[];
}

export interface Device {
  person: string;
  /** Lets the server report, without a sign-in, that the owner's account is closed. */
  ticket: string;
  copies: Copy[];
  leftOut: number;
  /** When all copies were last known to be current. */
  checkedAt?: number;
}

let device: Device | undefined;
let refreshing: Promise<void> | undefined;
let hasFailed = false;

/** A service worker needs HTTPS or localhost. */
export const canKeepCopies = Boolean(navigator.serviceWorker) && 'caches' in window;

export const ownDevice = (): Device | undefined => (device?.person === person ? device : undefined);

export const refreshState = (): 'running' | 'failed' | 'done' => {
  if (refreshing) return 'running';
  return hasFailed ? 'failed' : 'done';
};

export const copiedAt = (address: string): number | undefined =>
  ownDevice()?.copies.find((copy) => copy.address === address && copy.isStored)?.fetchedAt;

export async function loadDevice(): Promise<void> {
  device = await inTransaction((stores) => stores.device.get('own'));
  const isSomebodyElse = person !== '' && person !== device?.person;
  if (device && (isSomebodyElse || !mayStore)) await forgetDevice();
}

/** Changes nothing if another window has cleared the device meanwhile. */
async function updateDevice(change: (device: Device) => Device): Promise<void> {
  await inTransaction(async ({ device: store }) => {
    const stored = await store.get('own');
    device = stored?.person === person ? change(stored) : undefined;
    if (device) await store.put(device, 'own');
  });
  if (!device) await caches.delete(CACHE);
  notify();
}

export async function markAsOwn(): Promise<void> {
  await inTransaction((stores) => stores.device.put({ person, ticket: '', copies: [], leftOut: 0 }, 'own'));
  void requestPersistence();
  await loadDevice();
  await refreshCopies();
}

/** Stops treating this as a personal device, and deletes all copies. Unsent work stays. */
export async function forgetDevice(): Promise<void> {
  device = undefined;
  await inTransaction((stores) => stores.device.clear());
  if (canKeepCopies) {
    await caches.delete(CACHE);
    await (await navigator.serviceWorker.getRegistration())?.unregister();
  }
  notify();
}

export async function dropCopy(address: string): Promise<void> {
  if (!ownDevice()) return;
  await (await caches.open(CACHE)).delete(address);
  await updateDevice((device) => ({ ...device, copies: device.copies.filter((copy) => copy.address !== address) }));
}

/** @param all fetches even the copies that seem current */
export function refreshCopies(all = false): Promise<void> {
  if (!device) return Promise.resolve();
  refreshing ??= refresh(device, all)
    .catch(() => false)
    .then((isComplete) => {
      hasFailed = !isComplete;
      refreshing = undefined;
      notify();
    });
  notify();
  return refreshing;
}

const itemsOf = (owner: string): { id: string }[] => [
  ...ownItems().filter((item) => item.person === owner),
  ...lockedItems().filter((item) => item.owner === owner),
];

async function refresh(marked: Device, all: boolean): Promise<boolean> {
  const session = await readSession(marked.ticket);
  if (!session) return false;
  if (session.owner === 'closed') await remove(itemsOf(marked.person));
  const isOwnerHere = session.person === marked.person;
  const hasLostOwner = !isOwnerHere && (session.person !== null || session.owner !== 'valid');
  if (hasLostOwner || !session.mayStore) {
    await forgetDevice();
    if (isCopy) location.reload();
  }
  if (!isOwnerHere || !ownDevice()) return false;

  const offer = jsonOf<Offer>(await request(`/api/device/pages?lang=${language}`, {}, TIMEOUT_SECONDS));
  if (offer?.person !== person) return false;
  await updateDevice((device) => ({ ...device, ticket: offer.ticket, leftOut: offer.leftOut }));
  await navigator.serviceWorker.register('/portal-app/worker.js', { scope: '/' });
  await navigator.serviceWorker.ready;
  const isComplete = await syncCopies(offer, all);
  const indexOf = (copy: Copy): number => offer.pages.findIndex((page) => page.address === copy.address);
  await updateDevice((device) => ({
    ...device,
    copies: [...device.copies].sort((left, right) => indexOf(left) - indexOf(right)),
    checkedAt: isComplete ? Date.now() : device.checkedAt,
  }));
  return isComplete;
}

/** Returns false if a page could not be fetched. */
async function syncCopies(offer: Offer, all: boolean): Promise<boolean> {
  const wanted = [{ address: DEVICE_PAGE, title: '', stamp: language }, ...offer.pages];
  const copies = ownDevice()?.copies ?? [];
  for (const { address } of copies) if (!wanted.some((page) => page.address === address)) await dropCopy(address);

  let isComplete = true;
  for (const page of wanted) {
    const copy = copies.find(({ address }) => address === page.address);
    const isCurrent = !all && copy?.stamp === page.stamp && Date.now() - copy.fetchedAt < FRESH_MILLISECONDS;
    // unsent work keeps the page on which it was typed
    const isInUse = copy && ownItems().some((item) => item.work === page.address && isUnsent(item));
    if (!isCurrent && !isInUse && ownDevice() && !(await fetchCopy(page))) isComplete = false;
  }
  await dropUnusedAssets(copies.flatMap((copy) => copy.assets));
  return isComplete;
}

async function fetchCopy(page: OfferedPage): Promise<boolean> {
  const fetchedAt = Date.now();
  const reply = await request(page.address, { headers: { 'Offline-Copy': 'true' } }, TIMEOUT_SECONDS);
  if (!reply || reply.response.status >= 500) return false;
  const html = new DOMParser().parseFromString(reply.text, 'text/html');
  const isStored = html.querySelector(`main[data-copy][data-person="${person}"] [data-may-copy]`) !== null;
  const links = isStored ? [...html.querySelectorAll('script[src], link[rel=stylesheet]')] : [];
  const assets = links.map((link) => link.getAttribute('src') ?? link.getAttribute('href') ?? '');

  const cache = await caches.open(CACHE);
  for (const asset of assets) {
    if (await cache.match(asset)) continue;
    const fetched = await request(asset, {}, TIMEOUT_SECONDS);
    if (!fetched?.response.ok) return false;
    await cache.put(asset, storable(fetched));
  }
  // a copy can be read without the font, so nothing waits for it
  for (const font of html.querySelectorAll<HTMLLinkElement>('link[as=font]'))
    void cache.add(font.getAttribute('href') ?? '').catch(() => undefined);
  await (isStored ? cache.put(page.address, storable(reply)) : cache.delete(page.address));
  const copy = { ...page, title: isStored ? page.title : '', fetchedAt, isStored, assets };
  await updateDevice((device) => ({
    ...device,
    copies: [...device.copies.filter(({ address }) => address !== page.address), copy],
  }));
  return true;
}

/** Keeps the security headers, and drops those that describe the compressed transfer. */
function storable({ response, text }: Reply): Response {
  const headers = new Headers(response.headers);
  for (const name of ['Content-Encoding', 'Content-Length', 'Transfer-Encoding', 'Vary']) headers.delete(name);
  return new Response(text, { headers });
}

async function dropUnusedAssets(earlier: string[]): Promise<void> {
  const used = new Set(device?.copies.flatMap((copy) => copy.assets));
  for (const asset of new Set(earlier)) if (device && !used.has(asset)) await (await caches.open(CACHE)).delete(asset);
}
