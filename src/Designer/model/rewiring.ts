import type { Edit } from './edits';
import { add, connect, remove, withProperty } from './edits';
import type { Kinds, Port } from './kinds';
import { portsOf } from './kinds';
import { mainPortOf, withPhase } from './phases';
import type { Workflow } from './workflow';
import { activitiesOf, activityOf, connectionsOf, portOf } from './workflow';

/** An outcome of a step, with or without a line. Steps are inserted there. */
export interface Outlet {
  readonly step: string;
  readonly port: string;
}

export const targetOf = (workflow: Workflow, { step, port }: Outlet): string | undefined =>
  connectionsOf(workflow).find((line) => line.source.activity === step && portOf(line) === port)?.target.activity;

function usualPortOf(workflow: Workflow, id: string, kinds: Kinds): Port | undefined {
  const step = activityOf(workflow, id);
  if (step === undefined) return undefined;
  const ports = portsOf(step, kinds.get(step.type));
  const leadsOn = (port: Port): boolean =>
    port.needsLine || targetOf(workflow, { step: id, port: port.id }) !== undefined;
  return ports.find((port) => port.id === mainPortOf(step)) ?? ports.find(leadsOn) ?? ports[0];
}

/** The outcome by which a case usually leaves a step. An end has none. */
export function usualOutletOf(workflow: Workflow, step: string, kinds: Kinds): Outlet | undefined {
  const port = usualPortOf(workflow, step, kinds);
  return port && { step, port: port.id };
}

/** A step and those that follow it by their usual outcomes. */
function usualPathFrom(workflow: Workflow, first: string, kinds: Kinds): readonly string[] {
  const path = new Set([first]);
  // the set grows while the loop runs
  for (const step of path) {
    const outlet = usualOutletOf(workflow, step, kinds);
    path.add((outlet && targetOf(workflow, outlet)) ?? step);
  }
  return [...path];
}

export function usualPathOf(workflow: Workflow, kinds: Kinds): readonly string[] {
  const start = activitiesOf(workflow).find((step) => step.type === 'Elsa.Start');
  return start === undefined ? [] : usualPathFrom(workflow, start.id, kinds);
}

/** The step at which the main path of an unfinished draft breaks off. */
export function openEndOf(workflow: Workflow, kinds: Kinds): string | undefined {
  const step = usualPathOf(workflow, kinds).at(-1) ?? '';
  const port = usualPortOf(workflow, step, kinds);
  const isOpen = port?.needsLine === true && targetOf(workflow, { step, port: port.id }) === undefined;
  return isOpen ? step : undefined;
}

/** The main path leads to the first end in the file. So a new end that completes an unfinished main path moves before the other ends. */
export const keepingMainPath =
  (edit: Edit, kinds: Kinds): Edit =>
  (workflow) => {
    const after = edit(workflow);
    const steps = activitiesOf(after);
    const last = activityOf(after, usualPathOf(after, kinds).at(-1) ?? '');
    if (last?.type !== 'Elsa.Finish' || openEndOf(workflow, kinds) === undefined) return after;
    const firstEnd = steps.findIndex((step) => step.type === 'Elsa.Finish');
    const activities = steps.filter((step) => step !== last).toSpliced(firstEnd, 0, last);
    return { ...after, root: { ...after.root, activities } };
  };

/** Connects an outcome. If a decision thereby skips steps, they stay on the main path, so no card moves. */
export const connectKeepingMainPath =
  ({ step, port }: Outlet, to: string, kinds: Kinds): Edit =>
  (workflow) => {
    const connected = connect(step, port, to)(workflow);
    const type = activityOf(workflow, step)?.type;
    const usual = usualPortOf(workflow, step, kinds)?.id;
    const isDecision = type === 'Elsa.FlowDecision' || type === 'Elsa.FlowSwitch';
    const skips = port !== usual && usualPathFrom(workflow, step, kinds).indexOf(to) > 1;
    return isDecision && skips ? withProperty(step, ['metadata', 'mainWay'], usual)(connected) : connected;
  };

/** Removes steps. A line that led to one of them leads to the step that followed them. */
export const removeAndReconnect =
  (ids: ReadonlySet<string>, kinds: Kinds): Edit =>
  (workflow) => {
    const entering = connectionsOf(workflow).filter(
      (line) => ids.has(line.target.activity) && !ids.has(line.source.activity),
    );
    return entering.reduce((closed, line) => {
      const next = usualPathFrom(workflow, line.target.activity, kinds).find((id) => !ids.has(id));
      return next === undefined ? closed : connect(line.source.activity, portOf(line), next)(closed);
    }, remove(ids)(workflow));
  };

/** Puts an unconnected step, with the steps that follow it, between an outcome and its target. */
export const spliceIn =
  (first: string, at: Outlet, kinds: Kinds): Edit =>
  (workflow) => {
    const target = targetOf(workflow, at);
    const last = usualPathFrom(workflow, first, kinds).at(-1) ?? first;
    const onward = usualOutletOf(workflow, last, kinds);
    const entered = connect(at.step, at.port, first)(workflow);
    return target === undefined || onward === undefined ? entered : connect(last, onward.port, target)(entered);
  };

/** Moves a step to another outcome, and closes the gap. Its side paths come along. */
export const moveTo =
  (id: string, at: Outlet, kinds: Kinds): Edit =>
  (workflow) => {
    const step = activityOf(workflow, id);
    if (step === undefined || step.type === 'Elsa.Start' || at.step === id || targetOf(workflow, at) === id)
      return workflow;
    const usual = usualOutletOf(workflow, id, kinds);
    // an end is shared by all outcomes that lead to it
    if (usual === undefined) return connect(at.step, at.port, id)(workflow);
    const sideLines = connectionsOf(workflow).filter(
      (line) => line.source.activity === id && portOf(line) !== usual.port,
    );
    const edits = [
      removeAndReconnect(new Set([id]), kinds),
      add(withPhase(step, undefined)),
      spliceIn(id, at, kinds),
      ...sideLines.map((line) => connect(id, portOf(line), line.target.activity)),
    ];
    return edits.reduce((moved, edit) => edit(moved), workflow);
  };
