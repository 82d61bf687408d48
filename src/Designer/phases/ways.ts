import type { Kinds, Port } from '../model/kinds';
import { portsOf } from '../model/kinds';
import { returnsOf } from '../model/returns';
import type { Activity, Workflow } from '../model/workflow';
import { connectionsOf, portOf } from '../model/workflow';

/** The outcomes of a step that lead to one target. */
export interface Way {
  readonly key: string;
  readonly ports: readonly [Port, ...Port[]];
  /** Undefined: it leads nowhere yet. */
  readonly to: string | undefined;
}

/** Lines and returns of a step, in the order of its ports. */
export function waysOf(step: Activity, workflow: Workflow, kinds: Kinds): readonly Way[] {
  const lines = connectionsOf(workflow)
    .filter((line) => line.source.activity === step.id)
    .map((line) => ({ port: portOf(line), to: line.target.activity }));
  const exits = [...lines, ...returnsOf(workflow, step, kinds)];
  const ways = new Map<string, Way>();
  for (const port of portsOf(step, kinds.get(step.type))) {
    const targets = new Set<string | undefined>(exits.filter((exit) => exit.port === port.id).map((exit) => exit.to));
    if (targets.size === 0 && port.needsLine) targets.add(undefined);
    for (const to of targets) {
      const key = to ?? `:${port.id}`;
      const known = ways.get(key);
      ways.set(key, { key, to, ports: known === undefined ? [port] : [...known.ports, port] });
    }
  }
  return [...ways.values()];
}
