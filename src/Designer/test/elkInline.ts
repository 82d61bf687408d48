import ELK from 'elkjs/lib/elk.bundled';

/** The same library without a worker, which Node does not have. */
export const elk = new ELK();
