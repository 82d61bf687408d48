import type { Workflow } from './workflow';

/** A comparison looks at two drawings at once, and a merge at three. */
const MostKept = 4;

/**
 * Remembers what `make` gives for the drawings that were last asked about.
 * A WeakMap would remember it for every step of undo, which is more than a gigabyte for a large procedure.
 */
export function perDrawing<T extends object | string>(make: (workflow: Workflow) => T): (workflow: Workflow) => T {
  const kept = new Map<Workflow, T>();
  return (workflow) => {
    const value = kept.get(workflow) ?? make(workflow);
    // a Map keeps its order, so the drawing that was asked about longest ago comes first
    kept.delete(workflow);
    kept.set(workflow, value);
    for (const old of [...kept.keys()].slice(0, -MostKept)) kept.delete(old);
    return value;
  };
}
