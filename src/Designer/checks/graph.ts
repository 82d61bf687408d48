import type { Json, JsonObject } from '../model/json';
import { objectsOf, stringOf, stringsOf } from '../model/json';
import type { Kinds, StepKind } from '../model/kinds';
import { Overdue, outcomesOf, portsOf } from '../model/kinds';
import { stepsBefore } from '../model/returns';
import type { Activity, Workflow } from '../model/workflow';
import { activitiesOf, connectionsOf, portOf, procedureOf, unwrapped } from '../model/workflow';

export interface Step {
  readonly id: string;
  readonly activity: Activity;
  readonly kind: StepKind | undefined;
  readonly isHuman: boolean;
  readonly outcomes: readonly JsonObject[];
  readonly fields: readonly JsonObject[];
  /** All ports except the overdue port. */
  readonly ports: readonly string[];
}

/** A procedure as the checks see it: its steps, and which of them a case can reach. */
export interface WorkflowGraph {
  readonly procedure: JsonObject;
  readonly steps: ReadonlyMap<string, Step>;
  readonly isConnected: (step: string, port: string) => boolean;
  /** True if somebody handles the case before this step, so the case can go back to that person. */
  readonly hasStepBefore: (step: string) => boolean;
  readonly reachable: ReadonlySet<string>;
}

export function workflowGraphOf(workflow: Workflow, kinds: Kinds): WorkflowGraph {
  const steps = new Map(
    activitiesOf(workflow).map((activity) => [activity.id, stepOf(activity, kinds.get(activity.type))]),
  );
  const lines = connectionsOf(workflow)
    .map((connection) => ({
      from: connection.source.activity,
      port: portOf(connection),
      to: connection.target.activity,
    }))
    .filter(
      (line) =>
        steps.has(line.to) &&
        (line.port === Overdue ? steps.has(line.from) : steps.get(line.from)?.ports.includes(line.port) === true),
    );
  const connected = new Set(lines.map((line) => `${line.from}:${line.port}`));
  const procedure = procedureOf(workflow);
  const first =
    activitiesOf(workflow).find((activity) => activity.type === 'Elsa.Start') ??
    activitiesOf(workflow).find((activity) => !lines.some((line) => line.to === activity.id));
  const successors = new Map<string, string[]>(
    [...steps.values()].map((step) => [
      step.id,
      step.isHuman
        ? [...step.outcomes.flatMap((outcome) => stringsOf(outcome['returnsTo'])), stringOf(inputOf(step, 'reroute'))]
        : [],
    ]),
  );
  for (const line of lines) successors.get(line.from)?.push(line.to);
  const reachable = new Set<string>();
  const open = [first?.id ?? '', ...objectsOf(procedure['interrupts']).map((interrupt) => stringOf(interrupt['goTo']))];
  for (let id = open.pop(); id !== undefined; id = open.pop()) {
    if (reachable.has(id) || !steps.has(id)) continue;
    reachable.add(id);
    open.push(...(successors.get(id) ?? []));
  }
  return {
    procedure,
    steps,
    reachable,
    isConnected: (step, port) => connected.has(`${step}:${port}`),
    hasStepBefore: (step) => stepsBefore(workflow, step, kinds).length > 0,
  };
}

function stepOf(activity: Activity, kind: StepKind | undefined): Step {
  const isHuman = kind?.isHuman === true;
  return {
    id: activity.id,
    activity,
    kind,
    isHuman,
    outcomes: kind !== undefined && isHuman ? outcomesOf(activity, kind) : [],
    fields: isHuman ? objectsOf(unwrapped(activity['fields'])) : [],
    ports:
      kind === undefined
        ? []
        : portsOf(activity, kind)
            .filter((port) => port.kind !== 'overdue')
            .map((port) => port.id),
  };
}

export const outcomeOf = (step: Step, id: string): JsonObject | undefined =>
  step.outcomes.find((outcome) => outcome['id'] === id);
/** The JSON path of an outcome. For an outcome that only the kind defines, it is the path of the list. */
export const outcomePath = (step: Step, id: string): string => {
  const index = objectsOf(unwrapped(step.activity['outcomes'])).findIndex((outcome) => outcome['id'] === id);
  return index < 0 ? 'outcomes' : `outcomes[${index}]`;
};
export const inputOf = (step: Step, property: string): Json | undefined => unwrapped(step.activity[property]);
