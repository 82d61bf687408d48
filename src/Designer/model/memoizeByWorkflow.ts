import type { Workflow } from './workflow';

/** A comparison looks at two workflows at once, and a merge at three. */
const MaxEntries = 4;

/**
 * Remembers what `make` gives for the workflows that were last asked about.
 * A WeakMap would remember it for every undo step, which is more than a gigabyte for a large procedure.
 */
export function memoizeByWorkflow<T extends object | string>(
  make: (workflow: Workflow) => T,
): (workflow: Workflow) => T {
  const kept = new Map<Workflow, T>();
  return (workflow) => {
    const value = kept.get(workflow) ?? make(workflow);
    // a Map keeps its order, so the workflow that was asked about longest ago comes first
    kept.delete(workflow);
    kept.set(workflow, value);
    for (const old of [...kept.keys()].slice(0, -MaxEntries)) kept.delete(old);
    return value;
  };
}
