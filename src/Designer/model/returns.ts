import type { Edit } from './edits';
import { withProperty } from './edits';
import { objectsOf, stringOf, stringsOf } from './json';
import type { Kinds } from './kinds';
import { goesBack, outcomesOf, Overdue } from './kinds';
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
      const isHuman = kinds.get(type)?.isHuman === true;
      if (isHuman) before.push(from);
      // the case may have skipped a step that has a condition
      const maySkip = activityOf(workflow, from)?.['onlyWhen'] !== undefined;
      if (type !== 'Elsa.FlowJoin' && (!isHuman || maySkip)) seen.add(from);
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

/** Lets an approval return the case to the nearest earlier step that has a form, because only there can somebody put it right. */
export const returningToForm =
  (id: string, kinds: Kinds): Edit =>
  (workflow) => {
    const step = activityOf(workflow, id);
    const kind = kinds.get(step?.type ?? '');
    if (step === undefined || kind === undefined) return workflow;
    const earlier = new Set(stepsBefore(workflow, id, kinds));
    for (const other of earlier) for (const before of stepsBefore(workflow, other, kinds)) earlier.add(before);
    const form = [...earlier].find((other) => objectsOf(activityOf(workflow, other)?.['fields']).length > 0);
    const ports = returnsOf(workflow, step, kinds)
      .filter(({ to }) => to !== form)
      .map(({ port }) => port);
    if (form === undefined || ports.length === 0) return workflow;
    const outcomes = outcomesOf(step, kind).map((outcome) =>
      ports.includes(stringOf(outcome['id'])) ? { ...outcome, returnsTo: [form] } : outcome,
    );
    return withProperty(id, ['outcomes'], outcomes)(workflow);
  };
