// Shows the copy of a page when the server does not answer. It stores and sends nothing: the pages do that.
import { CACHE, DEVICE_PAGE } from './cache';

declare const self: ServiceWorkerGlobalScope;

const FIRST_WAIT_MILLISECONDS = 6000;
/** After one page has failed, the next will probably fail too. */
const NEXT_WAIT_MILLISECONDS = 2000;

const SIGN_IN_PAGE = '/sign-in';

/** Redirects to and from the identity provider. Safari 14 drops their cookies if a worker answers them. */
const PROVIDER_PAGES = /^\/(sign-in\/|signed-out$)/;

/** People begin here. Other pages without a copy may be slow for a good reason, and get all the time they need. */
const START_PAGES = ['/', '/work', SIGN_IN_PAGE];
const UNIT_PAGE = /^\/organisations\/\d+$/;
const SERVER_DOWN = [502, 503, 504];

let wait = FIRST_WAIT_MILLISECONDS;

const cached = (path: string): Promise<Response | undefined> => caches.match(path, { cacheName: CACHE });

/** Waits for the whole body, because a weak connection may fail in the middle of a page. */
async function fetchWhole(request: Request): Promise<Response> {
  const response = await fetch(request);
  if (SERVER_DOWN.includes(response.status)) throw new Error('The server is down.');
  await response.clone().arrayBuffer();
  wait = FIRST_WAIT_MILLISECONDS;
  return response;
}

/** Signing in and leaving the list of copies get no timeout, or they would never finish on a slow connection. */
function needsPatience({ url, referrer }: Request): boolean {
  if (new URL(url).pathname === SIGN_IN_PAGE) return true;
  return referrer !== '' && [SIGN_IN_PAGE, DEVICE_PAGE].includes(new URL(referrer, url).pathname);
}

async function openPage(request: Request): Promise<Response> {
  const { pathname } = new URL(request.url);
  const copy = await cached(pathname);
  if (!copy && !(await cached(DEVICE_PAGE))) return fetch(request);
  try {
    const isStartPage = START_PAGES.includes(pathname) || UNIT_PAGE.test(pathname);
    if (!copy && !isStartPage) return await fetch(request);
    if (!copy && needsPatience(request)) return await fetchWhole(request);
    const timeout = new Promise<never>((_, reject) => setTimeout(reject, wait));
    return await Promise.race([fetchWhole(request), timeout]);
  } catch {
    wait = NEXT_WAIT_MILLISECONDS;
    return copy ?? Response.redirect(DEVICE_PAGE);
  }
}

/** The name of a script or a stylesheet changes with its content, so a stored one is never out of date. */
const openAsset = async (request: Request): Promise<Response> => (await cached(request.url)) ?? fetch(request);

self.addEventListener('install', () => void self.skipWaiting());
self.addEventListener('activate', (event) => event.waitUntil(self.clients.claim()));
self.addEventListener('fetch', (event) => {
  const { request } = event;
  if (request.method !== 'GET' || PROVIDER_PAGES.test(new URL(request.url).pathname)) return;
  if (request.mode === 'navigate') event.respondWith(openPage(request));
  else if (request.url.includes('/portal-app/')) event.respondWith(openAsset(request));
});
