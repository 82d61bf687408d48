import type { Workflow } from './workflow';

/** A comparison looks at two workflows at once, and a merge at three. */
const MaxEntries = 4;

/**
 * Caches the result of `compute` for the most recently used workflows.
 * A WeakMap would remember it for every undo step, which is more than a gigabyte for a large procedure.
 */
export function memoizeByWorkflow<T extends object | string>(
  compute: (workflow: Workflow) => T,
): (workflow: Workflow) => T {
  const cache = new Map<Workflow, T>();
  return (workflow) => {
    const value = cache.get(workflow) ?? compute(workflow);
    // a Map keeps its order, so the least recently used workflow comes first
    cache.delete(workflow);
    cache.set(workflow, value);
    for (const old of [...cache.keys()].slice(0, -MaxEntries)) cache.delete(old);
    return value;
  };
}
