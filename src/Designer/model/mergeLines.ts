import type { Json } from './json';
import { deepEqual } from './json';
import type { Connection, Workflow } from './workflow';
import { connectionsOf, portOf } from './workflow';

/** The common base of two drafts: as this page sent it, and as the server stored it with its own additions. */
export interface MergeBase {
  readonly sent: Workflow;
  readonly stored: Workflow;
}

export type Side = 'mine' | 'theirs';

type LinesByPort = ReadonlyMap<string, readonly Connection[]>;

/** Groups the lines of a workflow by the port that they leave. */
function linesByPort(workflow: Workflow | undefined): LinesByPort {
  const byPort = new Map<string, readonly Connection[]>();
  for (const line of workflow === undefined ? [] : connectionsOf(workflow)) {
    const key = `${line.source.activity}\n${portOf(line)}`;
    byPort.set(key, [...(byPort.get(key) ?? []), line]);
  }
  return byPort;
}

const targets = (lines: readonly Connection[] | undefined): readonly string[] =>
  [...new Set((lines ?? []).map((line) => line.target.activity))].sort();

/**
 * Merges the lines: each port gets the line of the side that changed it. If one side removed a step that the other changed, its lines
 * follow the answer about that step. The lines of removed steps are dropped.
 */
export function mergedLines(
  base: MergeBase | undefined,
  mine: Workflow,
  theirs: Workflow,
  steps: ReadonlySet<string>,
  settled: ReadonlyMap<string, Side>,
  resolveConflict: (path: readonly string[], mine: Json, theirs: Json) => Side,
): readonly Connection[] {
  const [sent, stored, ours, other] = [
    linesByPort(base?.sent),
    linesByPort(base?.stored),
    linesByPort(mine),
    linesByPort(theirs),
  ];
  return [...new Set([...ours.keys(), ...other.keys()])].flatMap((portKey) => {
    const [from = '', port = ''] = portKey.split('\n');
    const [myLines, theirLines] = [ours.get(portKey) ?? [], other.get(portKey) ?? []];
    const settledSide = [from, ...targets(myLines), ...targets(theirLines)]
      .map((step) => settled.get(step))
      .find((side) => side !== undefined);
    const chosen = ((): readonly Connection[] => {
      if (settledSide !== undefined) return settledSide === 'mine' ? myLines : theirLines;
      const [allMyTargets, allTheirTargets] = [targets(myLines), targets(theirLines)];
      if (deepEqual(allMyTargets, allTheirTargets))
        return deepEqual(sent.get(portKey) ?? [], myLines) ? theirLines : myLines;
      if (deepEqual(targets(stored.get(portKey)), allTheirTargets)) return myLines;
      if (deepEqual(targets(sent.get(portKey)), allMyTargets)) return theirLines;
      // a line to a removed step does not count as a conflict
      const [myTargets, theirTargets] = [
        allMyTargets.filter((step) => steps.has(step)),
        allTheirTargets.filter((step) => steps.has(step)),
      ];
      if (myTargets.length === 0 || theirTargets.length === 0) return myTargets.length === 0 ? theirLines : myLines;
      return resolveConflict(['connections', from, port], allMyTargets, allTheirTargets) === 'mine'
        ? myLines
        : theirLines;
    })();
    return chosen.filter((line) => steps.has(line.source.activity) && steps.has(line.target.activity));
  });
}
