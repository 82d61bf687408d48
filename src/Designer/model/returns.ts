import type { Edit } from './edits';
import { withProperty } from './edits';
import { objectsOf, stringOf, stringsOf } from './json';
import type { Kinds } from './kinds';
import { goesBack, outcomesOf, Overdue } from './kinds';
import { Fork, Join } from './parallel';
import type { Activity, Workflow } from './workflow';
import { activityOf, connectionsOf, portOf, unwrapped } from './workflow';

/**
 * The last human step on each path to a step. The search stops at a join, because several people had the case at once
 * before it. If that finds nothing, a second search skips the parallel branches and continues before their fork.
 */
export function stepsBefore(workflow: Workflow, step: string, kinds: Kinds): readonly string[] {
  const search = (passesJoins: boolean): readonly string[] => {
    const before = new Set<string>();
    // for each step that was reached: the number of passed joins whose fork is not reached yet
    const seen = new Map([[step, 0]]);
    for (const [at, joins] of seen) {
      for (const line of connectionsOf(workflow)) {
        if (line.target.activity !== at || portOf(line) === Overdue) continue;
        const from = activityOf(workflow, line.source.activity);
        if (from === undefined || seen.has(from.id) || before.has(from.id)) continue;
        const isTarget = kinds.get(from.type)?.isHuman === true && joins === 0;
        if (isTarget) before.add(from.id);
        // the case may have skipped a step that has a condition
        const endsHere = isTarget ? from['onlyWhen'] === undefined : from.type === Join && !passesJoins;
        if (!endsHere) seen.set(from.id, joinsBefore(from, joins));
      }
    }
    return [...before];
  };
  const nearest = search(false);
  return nearest.length > 0 ? nearest : search(true);
}

function joinsBefore(step: Activity, open: number): number {
  if (step.type === Join) return open + 1;
  return step.type === Fork ? Math.max(0, open - 1) : open;
}

/** Whether a return needs a line after all, because nobody had the case before. */
export function returnsNowhere(workflow: Workflow, step: Activity, port: string, kinds: Kinds): boolean {
  const kind = kinds.get(step.type);
  const isReturn =
    kind !== undefined && outcomesOf(step, kind).some((outcome) => outcome['id'] === port && goesBack(kind, outcome));
  return isReturn && stepsBefore(workflow, step.id, kinds).length === 0;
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

/** Lets an approval return the case to the nearest earlier step that has a form, because only there can somebody correct the case. */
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
