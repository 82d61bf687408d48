import type { Activity } from '../model/workflow';
import type { Line } from './flatten';

/** The lines of a workflow, and the forks and joins that were added between them. */
interface ParallelFlow {
  readonly lines: readonly Line[];
  readonly added: readonly AddedGateway[];
}
export interface AddedGateway {
  readonly activity: Activity;
  readonly after?: string;
  readonly before?: string;
}
type CreateGateway = (kind: 'fork' | 'join', at: string, targets: readonly string[]) => Activity;

/**
 * In Elsa, one port may lead to several steps. They run in parallel, and the following step waits for all of them. Here that needs a fork
 * and a join, so this adds them. `waits` says whether a step waits for all branches. A step that does not wait runs once for each branch.
 */
export function addForksAndJoins(
  lines: readonly Line[],
  types: ReadonlyMap<string, string>,
  createGateway: CreateGateway,
  waits: (step: string) => boolean,
): ParallelFlow {
  const linesByPort = new Map<string, readonly Line[]>();
  for (const line of lines)
    linesByPort.set(`${line.step}:${line.port}`, [...(linesByPort.get(`${line.step}:${line.port}`) ?? []), line]);
  const added: AddedGateway[] = [];
  const typeByStep = new Map(types);
  const forks = [...types].filter(([, type]) => type === 'Elsa.FlowFork').map(([id]) => id);
  const forked = [...linesByPort.values()].flatMap((linesOfPort): readonly Line[] => {
    const targets = [...new Set(linesOfPort.map((line) => line.to))];
    const [first] = linesOfPort;
    if (targets.length < 2 || first === undefined) return linesOfPort.slice(0, 1);
    const activity = createGateway('fork', first.step, targets);
    added.push({ activity, after: first.step });
    forks.push(activity.id);
    return [{ ...first, to: activity.id }, ...targets.map((to) => ({ step: activity.id, port: to, to }))];
  });
  let currentLines = forked;
  for (const fork of forks) {
    const branches = currentLines.filter((line) => line.step === fork);
    if (branches.length < 2) continue;
    const stepsByBranch = branches.map((branch) => reachable(branch.to, fork, currentLines, typeByStep));
    const branchCountAt = (step: string): number => stepsByBranch.filter((reached) => reached.has(step)).length;
    const mergePoints = [...new Set(currentLines.map((line) => line.to))]
      .filter(
        (step) =>
          branchCountAt(step) > 1 && !['Elsa.FlowJoin', 'Elsa.End'].includes(typeByStep.get(step) ?? '') && waits(step),
      )
      .filter((step) =>
        currentLines.some(
          (line) => line.to === step && (line.step === fork || branchCountAt(line.step) < branchCountAt(step)),
        ),
      );
    for (const step of mergePoints) {
      const activity = createGateway('join', step, []);
      typeByStep.set(activity.id, activity.type);
      added.push({ activity, before: step });
      const needsJoin = (line: Line): boolean =>
        line.to === step &&
        (line.step === fork || (branchCountAt(line.step) > 0 && branchCountAt(line.step) < branchCountAt(step)));
      currentLines = [
        ...currentLines.map((line) => (needsJoin(line) ? { ...line, to: activity.id } : line)),
        { step: activity.id, port: 'Done', to: step },
      ];
    }
  }
  return { lines: currentLines, added };
}

/** The steps that a branch reaches. The search stops at a join, and at the branch's own fork. */
function reachable(
  from: string,
  fork: string,
  lines: readonly Line[],
  types: ReadonlyMap<string, string>,
): ReadonlySet<string> {
  const found = new Set<string>();
  const pending = [from];
  for (let step = pending.pop(); step !== undefined; step = pending.pop()) {
    if (step === fork || found.has(step)) continue;
    found.add(step);
    if (types.get(step) !== 'Elsa.FlowJoin')
      pending.push(...lines.filter((line) => line.step === step).map((line) => line.to));
  }
  return found;
}
