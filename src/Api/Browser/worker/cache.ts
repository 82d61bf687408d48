// What the pages and the service worker agree on.

export const CACHE = 'procedures-copies';

/** Lists the copies, and stands in for every page that has none. */
export const DEVICE_PAGE = '/device';
