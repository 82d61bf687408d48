import type { IconName } from '../icons/Icon';
import { iconOf, isControl } from '../icons/kinds';
import type { Kinds } from '../model/kinds';
import { emptyBranchesOf } from '../model/parallel';
import { hasPhases } from '../model/phases';
import type { Activity, Workflow } from '../model/workflow';
import { activityOf } from '../model/workflow';
import { rowsOf } from '../phases/rows';
import type { Phase } from '../phases/order';
import { phasesOf } from '../phases/order';
import type { Exit } from './exits';
import { exitsOf, lineTo } from './exits';

export type Path = readonly PathStep[];

export interface PathStep {
  readonly id: string;
  readonly activity: Activity;
  readonly number: string;
  /** The step of the main path under which it is folded away. A step of the main path has none. */
  readonly owner: string | undefined;
  /**
   * True on a side path that begins at an alternative outcome of a person's step. A decision or a fork does not make
   * its paths exceptions.
   */
  readonly isException: boolean;
  readonly firstPort: string | undefined;
  /** The exit to the next step of its path. */
  readonly straight: Exit | undefined;
  readonly branches: readonly Branch[];
  /** The exits to steps that are drawn elsewhere. */
  readonly jumps: readonly Exit[];
  readonly free: readonly Exit[];
  /** The branches of a fork that have no step yet. */
  readonly empty: readonly Exit[];
  readonly icon: IconName;
}

export interface Branch {
  readonly exit: Exit;
  readonly path: Path;
}

/** A procedure as a tree of paths, in which each step occurs once. */
export interface PathTree {
  /** The main path, and then those to which no line leads. */
  readonly roots: readonly Path[];
  readonly steps: ReadonlyMap<string, PathStep>;
  readonly phases: readonly Phase[];
  readonly hasPhases: boolean;
}

/** Every case takes all branches of a fork, so they belong to the fork's own path and are never folded. */
export const isFork = (step: Activity): boolean => step.type === 'Elsa.FlowFork';

export const stepsOn = (path: Path): Path =>
  path.flatMap((step) => [step, ...step.branches.flatMap((branch) => stepsOn(branch.path))]);

/** Follows the order and the numbers of the outline. */
export function pathTreeOf(workflow: Workflow, kinds: Kinds): PathTree {
  const rows = rowsOf(workflow, kinds);
  const openingLines = new Set(
    rows.flatMap((row) => (row.kind === 'exit' && row.hasChildren ? `${row.key}>${row.to}` : [])),
  );
  const opensPath = (exit: Exit): boolean => openingLines.has(exit.line ?? '');
  const listed = rows
    .filter((row) => row.kind === 'step')
    .map((row) => {
      const activity = activityOf(workflow, row.id) as Activity;
      return { ...row, activity, exits: exitsOf(activity, workflow, kinds) };
    });
  const byId = new Map<string | undefined, (typeof listed)[number]>(listed.map((step) => [step.id, step]));

  const chainFrom = (first: string | undefined): typeof listed => {
    const chain: typeof listed = [];
    for (let step = byId.get(first); step !== undefined; step = byId.get(step.next)) {
      const { next, exits } = step;
      chain.push(step);
      if (next === undefined || lineTo(exits, next) !== undefined) continue;
      // the outline goes on where the branches of a split meet, so one branch fills the gap
      const arms = exits.filter(opensPath).map((exit) => chainFrom(exit.targets[0]));
      const arriving = arms.find((arm) => lineTo(arm.at(-1)?.exits ?? [], next));
      chain.push(...(arriving ?? arms[0] ?? []));
    }
    return chain;
  };

  const pathFrom = (first: string | undefined, owner?: string, isException = false): Path =>
    chainFrom(first).map(({ id, activity, number, exits }, index, chain) => {
      const straight = lineTo(exits, chain[index + 1]?.id);
      const others = exits.filter((exit) => exit !== straight);
      const branchOwner = isFork(activity) ? owner : (owner ?? id);
      return {
        id,
        activity,
        number,
        owner,
        isException,
        firstPort: exits[0]?.port.id,
        straight,
        branches: others
          .filter(opensPath)
          .map((exit) => ({
            exit,
            path: pathFrom(exit.targets[0], branchOwner, isException || !isControl(activity.type)),
          })),
        jumps: others.filter((exit) => !opensPath(exit) && exit.targets.length > 0),
        free: others.filter((exit) => exit.targets.length === 0),
        empty: exits.filter((exit) =>
          emptyBranchesOf(workflow, activity, kinds).some(({ port }) => port === exit.port.id),
        ),
        icon: iconOf(kinds.get(activity.type)),
      };
    });

  const followers = new Set(listed.map((step) => step.next));
  const roots = listed.filter((step) => step.level === 1 && !followers.has(step.id)).map((step) => pathFrom(step.id));
  return {
    roots,
    steps: new Map(roots.flatMap(stepsOn).map((step) => [step.id, step])),
    phases: phasesOf(workflow, kinds, rows),
    hasPhases: hasPhases(workflow),
  };
}
