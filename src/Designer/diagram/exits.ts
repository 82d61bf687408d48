import type { Kinds, Port } from '../model/kinds';
import { isOptional, portsOf, returnsToItself } from '../model/kinds';
import { returnsNowhere, returnsOf } from '../model/returns';
import type { Activity, Workflow } from '../model/workflow';
import { activityOf, connectionsOf, lineId, portOf } from '../model/workflow';

/** An outcome of a step, and where it leads. */
export interface Exit {
  readonly port: Port;
  /** A line has one target, a return may offer several, and a free (unconnected) outcome has none. */
  readonly targets: readonly string[];
  /** The id of its line. Returns and free outcomes have none. */
  readonly line?: string;
}

/** The exits of a step, in the order of its ports. */
export function exitsOf(step: Activity, workflow: Workflow, kinds: Kinds): readonly Exit[] {
  const kind = kinds.get(step.type);
  const exists = (id: string): boolean => activityOf(workflow, id) !== undefined;
  const lines = connectionsOf(workflow).filter(
    (line) => line.source.activity === step.id && exists(line.target.activity),
  );
  const returns = returnsOf(workflow, step, kinds).filter(({ to }) => exists(to));
  const lacksOptionalLine = !lines.some((line) => isOptional(kind, portOf(line)));
  return portsOf(step, kind).flatMap((port): readonly Exit[] => {
    const linesOfPort = lines.filter((line) => portOf(line) === port.id);
    if (linesOfPort.length > 0)
      return linesOfPort.map((line) => ({ port, targets: [line.target.activity], line: lineId(line) }));
    const targets = returns.filter((back) => back.port === port.id).map((back) => back.to);
    if (targets.length > 0) return [{ port, targets }];
    if (returnsToItself(kind, port.id)) return [{ port, targets: [step.id] }];
    const isFree =
      port.needsLine ||
      (lacksOptionalLine && isOptional(kind, port.id)) ||
      returnsNowhere(workflow, step, port.id, kinds);
    return isFree ? [{ port, targets: [] }] : [];
  });
}

export const lineTo = (exits: readonly Exit[], target: string | undefined): Exit | undefined =>
  exits.find((exit) => exit.line !== undefined && exit.targets[0] === target);
