import type { Edit } from './edits';
import { add, connect, remove, stepOf } from './edits';
import type { Kinds } from './kinds';
import { portsOf } from './kinds';
import type { Outlet } from './rewiring';
import { targetOf, usualOutletOf } from './rewiring';
import type { Activity, Connection, Workflow } from './workflow';
import { activitiesOf, activityOf, connectionsOf, portOf, positionOf } from './workflow';

export const Fork = 'Elsa.FlowFork';
export const Join = 'Elsa.FlowJoin';

/** Stands for a fork with its join wherever a type of step is chosen. */
export const InParallel = 'in-parallel';

export const ParallelName = { vi: 'Làm song song', en: 'In parallel' };

const targetsOf = (workflow: Workflow, step: string): readonly string[] =>
  connectionsOf(workflow)
    .filter((line) => line.source.activity === step && portOf(line) !== 'overdue')
    .map((line) => line.target.activity);

/** The steps that can be reached from `first`, nearest first. The search includes a border step, but stops there. */
function stepsFrom(
  workflow: Workflow,
  first: readonly string[],
  isBorder: (step: string) => boolean,
): ReadonlySet<string> {
  const found = new Set(first);
  for (const step of found) if (!isBorder(step)) for (const next of targetsOf(workflow, step)) found.add(next);
  return found;
}

const branchesOf = (fork: Activity, kinds: Kinds): readonly Outlet[] =>
  portsOf(fork, kinds.get(fork.type)).map((port) => ({ step: fork.id, port: port.id }));

/** The first join to which every connected branch of a fork leads. */
export function joinOf(workflow: Workflow, fork: string): string | undefined {
  if (activityOf(workflow, fork)?.type !== Fork) return undefined;
  const reached = targetsOf(workflow, fork).map((first) => stepsFrom(workflow, [first], (step) => step === fork));
  const isCommonJoin = (step: string): boolean =>
    activityOf(workflow, step)?.type === Join && reached.every((steps) => steps.has(step));
  return reached.length < 2 ? undefined : [...(reached[0] ?? [])].find(isCommonJoin);
}

/** The branches of a fork that lead straight to a join. They have no steps yet. */
export const emptyBranchesOf = (workflow: Workflow, step: Activity, kinds: Kinds): readonly Outlet[] =>
  step.type === Fork
    ? branchesOf(step, kinds).filter((branch) => activityOf(workflow, targetOf(workflow, branch) ?? '')?.type === Join)
    : [];

function newJoin(workflow: Workflow, before: Activity, kinds: Kinds): Activity | undefined {
  const kind = kinds.get(Join);
  return kind && stepOf(workflow, kind, positionOf(before), { vi: 'Chờ đủ các nhánh', en: 'Wait for all' });
}

/** Gives a fork that was just added its join. All branches lead to the join, and the join leads to where the fork led. */
export const withJoin =
  (forkId: string, kinds: Kinds): Edit =>
  (workflow) => {
    const fork = activityOf(workflow, forkId);
    const join = fork && newJoin(workflow, fork, kinds);
    if (fork === undefined || join === undefined) return workflow;
    const [next] = targetsOf(workflow, forkId);
    const edits = [
      add(join),
      ...branchesOf(fork, kinds).map(({ port }) => connect(forkId, port, join.id)),
      ...(next === undefined ? [] : [connect(join.id, 'Done', next)]),
    ];
    return edits.reduce((edited, edit) => edit(edited), workflow);
  };

/** A branch that an edit adds to a fork leads to the fork's join. */
export const branchesFollow =
  (id: string, kinds: Kinds, edit: Edit): Edit =>
  (workflow) => {
    const edited = edit(workflow);
    const [before, after] = [activityOf(workflow, id), activityOf(edited, id)];
    const join = joinOf(workflow, id);
    if (before === undefined || after === undefined || join === undefined) return edited;
    const known = new Set(branchesOf(before, kinds).map(({ port }) => port));
    return branchesOf(after, kinds)
      .filter((branch) => !known.has(branch.port) && targetOf(edited, branch) === undefined)
      .reduce((connected, { port }) => connect(id, port, join)(connected), edited);
  };

const retargeted = (workflow: Workflow, lines: readonly Connection[], to: string): Workflow => ({
  ...workflow,
  root: {
    ...workflow.root,
    connections: connectionsOf(workflow).map((line) =>
      lines.includes(line) ? { source: line.source, target: { activity: to, port: 'In' } } : line,
    ),
  },
});

const linesTo = (workflow: Workflow, step: string): readonly Connection[] =>
  connectionsOf(workflow).filter((line) => line.target.activity === step);

/** Inserts a join before a step at which parallel paths meet. Lines from other paths still lead straight to the step. */
export const insertJoinBefore =
  (id: string, kinds: Kinds): Edit =>
  (workflow) => {
    const step = activityOf(workflow, id);
    const join = step && newJoin(workflow, step, kinds);
    if (join === undefined) return workflow;
    const forks = activitiesOf(workflow).filter(({ type }) => type === Fork);
    const isBorder = (other: string): boolean => other === id || activityOf(workflow, other)?.type === Join;
    const inBranches = stepsFrom(
      workflow,
      forks.map((fork) => fork.id),
      isBorder,
    );
    const arriving = linesTo(workflow, id).filter((line) => line.source.activity !== id);
    const parallel = arriving.filter((line) => inBranches.has(line.source.activity));
    const joined = retargeted(add(join)(workflow), parallel.length > 1 ? parallel : arriving, join.id);
    return connect(join.id, 'Done', id)(joined);
  };

/** The fork and the join of each pair to which one of these steps belongs. A join that two forks share belongs to no pair. */
export function pairsAmong(workflow: Workflow, steps: ReadonlySet<string>): readonly (readonly [string, string])[] {
  const pairs = activitiesOf(workflow).flatMap(({ id }) => {
    const join = joinOf(workflow, id);
    return join === undefined ? [] : [[id, join] as const];
  });
  return pairs
    .filter(([, join]) => pairs.filter(([, other]) => other === join).length === 1)
    .filter((pair) => pair.some((step) => steps.has(step)));
}

/** Removes a fork with its join. The steps between them stay, one branch after the other. */
export const removePair =
  ([fork, join]: readonly [string, string], kinds: Kinds): Edit =>
  (workflow) => {
    const onward = usualOutletOf(workflow, join, kinds);
    let next = onward && targetOf(workflow, onward);
    let edited = workflow;
    for (const first of targetsOf(workflow, fork)
      .filter((step) => step !== join)
      .toReversed()) {
      const inside = stepsFrom(workflow, [first], (step) => step === join || step === fork);
      const ends = linesTo(edited, join).filter(
        ({ source }) => source.activity !== fork && inside.has(source.activity),
      );
      if (next !== undefined) edited = retargeted(edited, ends, next);
      next = first;
    }
    if (next !== undefined) edited = retargeted(edited, linesTo(edited, fork), next);
    return remove(new Set([fork, join]))(edited);
  };
