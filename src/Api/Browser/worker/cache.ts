// What the pages and the service worker agree on.

export const CACHE = 'procedures-copies';

/** Lists the copies, and is shown instead of every page that has none. */
export const DEVICE_PAGE = '/device';
