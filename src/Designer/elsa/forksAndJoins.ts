import type { Activity } from '../model/workflow';
import type { Line } from './flatten';

/** The lines of a workflow, and the forks and joins that were added between them. */
interface Joined {
  readonly lines: readonly Line[];
  readonly added: readonly Added[];
}
export interface Added {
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
): Joined {
  const ports = new Map<string, readonly Line[]>();
  for (const line of lines)
    ports.set(`${line.step}:${line.port}`, [...(ports.get(`${line.step}:${line.port}`) ?? []), line]);
  const added: Added[] = [];
  const known = new Map(types);
  const forks = [...types].filter(([, type]) => type === 'Elsa.FlowFork').map(([id]) => id);
  const forked = [...ports.values()].flatMap((same): readonly Line[] => {
    const targets = [...new Set(same.map((line) => line.to))];
    const [first] = same;
    if (targets.length < 2 || first === undefined) return same.slice(0, 1);
    const activity = createGateway('fork', first.step, targets);
    added.push({ activity, after: first.step });
    forks.push(activity.id);
    return [{ ...first, to: activity.id }, ...targets.map((to) => ({ step: activity.id, port: to, to }))];
  });
  let all = forked;
  for (const fork of forks) {
    const branches = all.filter((line) => line.step === fork);
    if (branches.length < 2) continue;
    const reach = branches.map((branch) => reachable(branch.to, fork, all, known));
    const branchCountAt = (step: string): number => reach.filter((reached) => reached.has(step)).length;
    const mergePoints = [...new Set(all.map((line) => line.to))]
      .filter(
        (step) =>
          branchCountAt(step) > 1 && !['Elsa.FlowJoin', 'Elsa.End'].includes(known.get(step) ?? '') && waits(step),
      )
      .filter((step) =>
        all.some((line) => line.to === step && (line.step === fork || branchCountAt(line.step) < branchCountAt(step))),
      );
    for (const step of mergePoints) {
      const activity = createGateway('join', step, []);
      known.set(activity.id, activity.type);
      added.push({ activity, before: step });
      const comes = (line: Line): boolean =>
        line.to === step &&
        (line.step === fork || (branchCountAt(line.step) > 0 && branchCountAt(line.step) < branchCountAt(step)));
      all = [
        ...all.map((line) => (comes(line) ? { ...line, to: activity.id } : line)),
        { step: activity.id, port: 'Done', to: step },
      ];
    }
  }
  return { lines: all, added };
}

/** The steps that a branch reaches. The search stops at a join, and at the branch's own fork. */
function reachable(
  from: string,
  fork: string,
  lines: readonly Line[],
  types: ReadonlyMap<string, string>,
): ReadonlySet<string> {
  const found = new Set<string>();
  const open = [from];
  for (let step = open.pop(); step !== undefined; step = open.pop()) {
    if (step === fork || found.has(step)) continue;
    found.add(step);
    if (types.get(step) !== 'Elsa.FlowJoin')
      open.push(...lines.filter((line) => line.step === step).map((line) => line.to));
  }
  return found;
}
