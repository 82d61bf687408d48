import { objectsOf, stringOf, stringsOf } from './json';
import type { Kinds } from './kinds';
import { Overdue, goesBack, outcomesOf } from './kinds';
import type { Activity, Workflow } from './workflow';
import { activityOf, connectionsOf, portOf, unwrapped } from './workflow';

/** The last human step on each path to a step. The search stops at a join, because several people had the case there. */
export function stepsBefore(workflow: Workflow, step: string, kinds: Kinds): readonly string[] {
  const before: string[] = [];
  const seen = new Set([step]);
  for (const at of seen) {
    for (const line of connectionsOf(workflow)) {
      const from = line.source.activity;
      const type = activityOf(workflow, from)?.type;
      if (
        line.target.activity !== at ||
        portOf(line) === Overdue ||
        type === undefined ||
        seen.has(from) ||
        before.includes(from)
      )
        continue;
      if (kinds.get(type)?.isHuman === true) before.push(from);
      else if (type !== 'Elsa.FlowJoin') seen.add(from);
    }
  }
  return before;
}

/** The steps to which a step may send the case back, without a line. */
export function returnsOf(
  workflow: Workflow,
  activity: Activity,
  kinds: Kinds,
): readonly { readonly port: string; readonly to: string }[] {
  const kind = kinds.get(activity.type);
  const explicit = objectsOf(activity['outcomes']).flatMap((outcome) =>
    stringsOf(outcome['returnsTo']).map((to) => ({ port: stringOf(outcome['id']), to })),
  );
  const implicit =
    kind === undefined || !kind.isHuman
      ? []
      : outcomesOf(activity, kind)
          .map((outcome) => ({ outcome, port: stringOf(outcome['id']) }))
          .filter(
            ({ outcome, port }) =>
              goesBack(kind, outcome) &&
              !connectionsOf(workflow).some((line) => line.source.activity === activity.id && portOf(line) === port),
          )
          .flatMap(({ port }) => stepsBefore(workflow, activity.id, kinds).map((to) => ({ port, to })));
  const reroute = stringOf(unwrapped(activity['reroute']));
  return [...explicit, ...implicit, ...(reroute ? [{ port: 'rerouted', to: reroute }] : [])];
}
