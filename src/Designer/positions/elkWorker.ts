import ELK from 'elkjs/lib/elk-api';
import workerUrl from 'elkjs/lib/elk-worker.min.js?url';

/** ELK is large and may run for seconds, so it runs in a worker. */
export const elk = new ELK({ workerUrl });
