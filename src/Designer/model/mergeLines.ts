import type { Json } from './json';
import { same } from './json';
import type { Connection, Workflow } from './workflow';
import { connectionsOf, portOf } from './workflow';

/** The common base of two drafts: as this page sent it, and as the server stored it with its own additions. */
export interface Seen {
  readonly sent: Workflow;
  readonly stored: Workflow;
}

export type Side = 'mine' | 'theirs';

type Ways = ReadonlyMap<string, readonly Connection[]>;

/** Groups the lines of a drawing by the port that they leave. */
function waysOf(workflow: Workflow | undefined): Ways {
  const ways = new Map<string, readonly Connection[]>();
  for (const line of workflow === undefined ? [] : connectionsOf(workflow)) {
    const key = `${line.source.activity}\n${portOf(line)}`;
    ways.set(key, [...(ways.get(key) ?? []), line]);
  }
  return ways;
}

const targets = (lines: readonly Connection[] | undefined): readonly string[] =>
  [...new Set((lines ?? []).map((line) => line.target.activity))].sort();

/**
 * Merges the lines: each port gets the line of the side that changed it. If one side removed a step that the other changed, its lines
 * follow the answer about that step. The lines of removed steps are dropped.
 */
export function mergedLines(
  seen: Seen | undefined,
  mine: Workflow,
  theirs: Workflow,
  steps: ReadonlySet<string>,
  settled: ReadonlyMap<string, Side>,
  ask: (path: readonly string[], mine: Json, theirs: Json) => Side,
): readonly Connection[] {
  const [sent, stored, ours, other] = [waysOf(seen?.sent), waysOf(seen?.stored), waysOf(mine), waysOf(theirs)];
  return [...new Set([...ours.keys(), ...other.keys()])].flatMap((way) => {
    const [from = '', port = ''] = way.split('\n');
    const [here, there] = [ours.get(way) ?? [], other.get(way) ?? []];
    const touched = [from, ...targets(here), ...targets(there)]
      .map((step) => settled.get(step))
      .find((side) => side !== undefined);
    const chosen = ((): readonly Connection[] => {
      if (touched !== undefined) return touched === 'mine' ? here : there;
      const [a, b] = [targets(here), targets(there)];
      if (same(a, b)) return same(sent.get(way) ?? [], here) ? there : here;
      if (same(targets(stored.get(way)), b)) return here;
      if (same(targets(sent.get(way)), a)) return there;
      // a line to a removed step does not count as a conflict
      const [alive, living] = [a.filter((step) => steps.has(step)), b.filter((step) => steps.has(step))];
      if (alive.length === 0 || living.length === 0) return alive.length === 0 ? there : here;
      return ask(['ways', from, port], a, b) === 'mine' ? here : there;
    })();
    return chosen.filter((line) => steps.has(line.source.activity) && steps.has(line.target.activity));
  });
}
