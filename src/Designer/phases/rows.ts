import { stringsOf } from '../model/json';
import type { Kinds, Port } from '../model/kinds';
import { portsOf } from '../model/kinds';
import { mainPortOf } from '../model/phases';
import { openEndOf } from '../model/rewiring';
import type { Activity, Workflow } from '../model/workflow';
import { activitiesOf, activityOf, connectionsOf, portOf, unwrapped } from '../model/workflow';

/** A row of the outline is a step or an exit. An exit may lead to a step that is listed elsewhere. */
export type Row =
  | {
      readonly kind: 'step';
      readonly key: string;
      readonly id: string;
      readonly level: number;
      /** "8" on the main path, "8a" on a side path. The start has none. */
      readonly number: string;
      /** The next step on the same path. */
      readonly next: string | undefined;
      /** For a step on a side path: the line by which that path leaves the main path. */
      readonly branch: { readonly from: string; readonly to: string } | undefined;
      readonly hasChildren: boolean;
    }
  | {
      readonly kind: 'exit';
      readonly key: string;
      readonly from: string;
      readonly port: Port;
      readonly to: string | undefined;
      readonly level: number;
      readonly hasChildren: boolean;
    };

export type StepRow = Extract<Row, { kind: 'step' }>;
export type ExitRow = Extract<Row, { kind: 'exit' }>;

/** Leaves out the rows under a collapsed row. */
export function visibleRows(rows: readonly Row[], closed: ReadonlySet<string>): readonly Row[] {
  const visible: Row[] = [];
  let hiddenBelow = Infinity;
  for (const row of rows) {
    if (row.level > hiddenBelow) continue;
    hiddenBelow = closed.has(row.key) && row.hasChildren ? row.level : Infinity;
    visible.push(row);
  }
  return visible;
}

export function rowOfStep(rows: readonly Row[], id: string | undefined): StepRow | undefined {
  return rows.find((row): row is StepRow => row.kind === 'step' && row.id === id);
}

export function firstChildOf(rows: readonly Row[], row: Row): Row | undefined {
  const next = rows[rows.indexOf(row) + 1];
  return next !== undefined && next.level > row.level ? next : undefined;
}

export function parentOf(rows: readonly Row[], row: Row): Row | undefined {
  return rows.slice(0, rows.indexOf(row)).findLast((above) => above.level < row.level);
}

/**
 * Lists the procedure from top to bottom. The main path stays on one level. Every other exit gets a row, and its
 * steps are indented. Steps on the main path get numbers, and the others get letters. Each step is listed once, and
 * later exits refer to it. Unreachable steps come last.
 */
export function rowsOf(workflow: Workflow, kinds: Kinds): readonly Row[] {
  const rows: Row[] = [];
  const visited = new Set<string>();
  const targetsByStep = new Map<string, Map<string, string>>();
  for (const line of connectionsOf(workflow)) {
    const targetByPort = targetsByStep.get(line.source.activity) ?? new Map<string, string>();
    targetByPort.set(portOf(line), line.target.activity);
    targetsByStep.set(line.source.activity, targetByPort);
  }
  const activities = activitiesOf(workflow);
  const target = (activity: Activity, port: Port): string | undefined => {
    const to = targetsByStep.get(activity.id)?.get(port.id);
    return to !== undefined && activityOf(workflow, to) !== undefined ? to : undefined;
  };

  const exitsOf = (activity: Activity): readonly Port[] =>
    portsOf(activity, kinds.get(activity.type)).filter(
      (port) => port.kind !== 'overdue' || target(activity, port) !== undefined,
    );
  const splits = (activity: Activity): boolean =>
    activity.type === 'Elsa.FlowFork' || activity.type === 'Elsa.FlowSwitch' || activity.type === 'Elsa.FlowDecision';
  // the straight path follows the first port; after a split, it goes on where all branches meet
  const onwards = (activity: Activity): string | undefined => {
    const ports = exitsOf(activity);
    const first = ports[0] === undefined ? undefined : target(activity, ports[0]);
    if (!splits(activity)) return first;
    return (
      mergePoint(
        workflow,
        ports.map((port) => target(activity, port)),
        visited,
      ) ?? (activity.type === 'Elsa.FlowFork' ? undefined : first)
    );
  };

  // the main path takes another port where the straight one would miss the procedure's first result, or a draft's open end
  const end = openEndOf(workflow, kinds) ?? mainEndOf(workflow);
  const towardsEnd = (activity: Activity): string | undefined => {
    const port = exitsOf(activity).find((exit) => exit.id === mainPortOf(activity));
    const chosen = port && target(activity, port);
    if (chosen !== undefined && !visited.has(chosen)) return chosen;
    const straight = onwards(activity);
    if (end === undefined || visited.has(end)) return straight;
    const candidates = [straight, ...exitsOf(activity).map((port) => target(activity, port))];
    if (candidates.every((id) => id === undefined || id === straight)) return straight;
    return (
      candidates.find((id) => id !== undefined && !visited.has(id) && reachableFrom(workflow, id, visited).has(end)) ??
      straight
    );
  };

  const numberOf = numbering();
  const walk = (first: string, level: number, branch?: StepRow['branch']): void => {
    const trunk: Activity[] = [];
    for (let id: string | undefined = first; id !== undefined && !visited.has(id);) {
      const activity = activityOf(workflow, id);
      if (activity === undefined) break;
      visited.add(id);
      trunk.push(activity);
      id = towardsEnd(activity);
    }
    trunk.forEach((activity, index) => {
      const { id } = activity;
      const ports = exitsOf(activity);
      const after = trunk[index + 1]?.id;
      const straight = splits(activity) ? undefined : ports[0];
      const shown = ports.filter(
        (port) => port !== straight || target(activity, port) !== after || (after === undefined && port.needsLine),
      );
      rows.push({
        kind: 'step',
        key: id,
        id,
        level,
        number: numberOf(activity, level),
        next: after,
        branch,
        hasChildren: shown.length > 0,
      });
      for (const port of shown) {
        const to = target(activity, port);
        const opens = to !== undefined && !visited.has(to);
        rows.push({ kind: 'exit', key: `${id}:${port.id}`, from: id, port, to, level: level + 1, hasChildren: opens });
        if (opens) walk(to, level + 2, branch ?? { from: id, to });
      }
    });
  };

  const start = activities.find((step) => step.type === 'Elsa.Start') ?? activities[0];
  if (start !== undefined) walk(start.id, 1);
  const targets = new Set(connectionsOf(workflow).map((line) => line.target.activity));
  const ids = activities.map((step) => step.id).toSorted();
  for (const id of [...ids.filter((id) => !targets.has(id)), ...ids]) if (!visited.has(id)) walk(id, 1);
  return rows;
}

const Letters = 'abcdefghijklmnopqrstuvwxyz';

/** Numbers steps in the order in which they are read. */
function numbering(): (step: Activity, level: number) => string {
  let main = 0;
  let side = 0;
  return (step, level) => {
    if (step.type === 'Elsa.Start') return '';
    if (level === 1) {
      side = 0;
      return `${++main}`;
    }
    const index = side++;
    return `${main}${Letters.charAt(index % Letters.length)}${Math.floor(index / Letters.length) || ''}`;
  };
}

function mainEndOf(workflow: Workflow): string | undefined {
  const [result] = stringsOf(workflow['outcomes']);
  const ends = activitiesOf(workflow).filter((step) => step.type === 'Elsa.Finish');
  return (ends.find((step) => (unwrapped(step['result']) ?? step.id) === result) ?? ends[0])?.id;
}

/** The first step that every branch reaches; a branch may lead straight to it. */
function mergePoint(
  workflow: Workflow,
  starts: readonly (string | undefined)[],
  visited: ReadonlySet<string>,
): string | undefined {
  const connected = starts.filter((start) => start !== undefined);
  if (connected.length < 2) return undefined;
  const reached = connected.map((start) => reachableFrom(workflow, start, visited));
  return [...(reached[0] ?? [])].find((id) => reached.every((steps) => steps.has(id)));
}

function reachableFrom(workflow: Workflow, start: string, visited: ReadonlySet<string>): ReadonlySet<string> {
  const targets = new Map<string, readonly string[]>();
  for (const { source, target } of connectionsOf(workflow))
    targets.set(source.activity, [...(targets.get(source.activity) ?? []), target.activity]);
  const found = new Set([start]);
  for (const id of found) {
    for (const to of targets.get(id) ?? []) if (!visited.has(to)) found.add(to);
  }
  return found;
}
