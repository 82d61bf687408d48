import type { Kinds } from './kinds';
import { returnsOf } from './returns';
import type { Workflow } from './workflow';
import { activitiesOf, connectionsOf } from './workflow';

function reachedFrom(first: string, edges: readonly (readonly [string, string])[]): ReadonlySet<string> {
  const found = new Set([first]);
  for (const step of found) for (const [from, to] of edges) if (from === step) found.add(to);
  return found;
}

/** The steps whose values are not known yet at a step: they come after it, and do not send the case back to it. */
export function stepsAfter(workflow: Workflow, step: string, kinds: Kinds): ReadonlySet<string> {
  const lines = connectionsOf(workflow).map(({ source, target }) => [source.activity, target.activity] as const);
  const returning = activitiesOf(workflow)
    .filter((other) => returnsOf(workflow, other, kinds).some(({ to }) => to === step))
    .map((other) => [other.id, step] as const);
  const before = reachedFrom(
    step,
    [...lines, ...returning].map(([from, to]) => [to, from] as const),
  );
  return new Set([...reachedFrom(step, lines)].filter((other) => !before.has(other)));
}

/** Whether a path reads one of these steps: `vote.for`, or `visits.vote`. */
export function readsAnyOf(path: string, steps: ReadonlySet<string>): boolean {
  const [head = '', second = ''] = path.split('.');
  return steps.has(['visits', 'opened', 'deadline', 'from'].includes(head) ? second : head);
}
