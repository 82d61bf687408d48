import type { Problem } from '../api/designer';

/** The problems, also grouped by step for the cards, the outline and the inspector. */
export interface ProblemIndex {
  readonly all: readonly Problem[];
  readonly byStep: ReadonlyMap<string | null, readonly Problem[]>;
  readonly errors: number;
  readonly warnings: number;
  /** The number of texts without English. They are many and harmless, so they are listed only while English is shown. */
  readonly untranslated: number;
}

const isUntranslated = (problem: Problem): boolean => problem.check === 'missing-english';
const rankOf = (problem: Problem): number => (problem.severity === 'error' ? 0 : isUntranslated(problem) ? 2 : 1);

/** Sorts the problems, errors first. */
export function indexProblems(problems: readonly Problem[], english = false): ProblemIndex {
  // a step that may be done again looks like an endless loop until its other outcomes are connected
  const isUnfinished = problems.some((problem) => problem.check === 'unconnected-outcome');
  const all = problems
    .filter((problem) => !isUnfinished || problem.check !== 'loop-without-exit')
    .filter((problem) => english || !isUntranslated(problem))
    .toSorted((a, b) => rankOf(a) - rankOf(b));
  const byStep = new Map<string | null, Problem[]>();
  for (const problem of all) byStep.set(problem.node, [...(byStep.get(problem.node) ?? []), problem]);
  const errors = all.filter((problem) => problem.severity === 'error').length;
  return { all, byStep, errors, warnings: all.length - errors, untranslated: problems.filter(isUntranslated).length };
}

export const worstOf = (problems: readonly Problem[]): 'error' | 'warning' | undefined =>
  problems.some((problem) => problem.severity === 'error') ? 'error' : problems.length > 0 ? 'warning' : undefined;

/** One deleted line makes many steps unreachable, so the list shows the problems of one check together. */
export function byCheck(problems: readonly Problem[]): ReadonlyMap<string, readonly Problem[]> {
  const groups = new Map<string, readonly Problem[]>();
  for (const problem of problems) {
    const key = `${problem.severity} ${problem.check}`;
    groups.set(key, [...(groups.get(key) ?? []), problem]);
  }
  return groups;
}

/** These problems are already visible in the diagram, as missing lines and unconnected outcomes. */
const evidentChecks = new Set(['unconnected-outcome', 'unreachable-step', 'no-way-to-an-end']);

const needsFilling = ({ severity, check }: Problem): boolean =>
  severity === 'error' ? !evidentChecks.has(check ?? '') : check === 'unfinished-step';

/** The problem whose text is shown on a step's card. */
export const errorToFillIn = (problemIndex: ProblemIndex, step: string): Problem | undefined =>
  problemIndex.byStep.get(step)?.find(needsFilling);

/** Every draft has these until its main path is complete. */
const checksOfUnfinishedPath = new Set(['unconnected-outcome', 'no-way-to-an-end']);

/** The problems to mark on the cards. Errors of the step just added, and of an unfinished main path, are not marked yet. The list still has them all. */
export function problemsToMark(
  index: ProblemIndex,
  justAdded: string | undefined,
  isUnfinished: boolean,
): ProblemIndex {
  const isDue = (problem: Problem): boolean =>
    !(problem.node === justAdded && problem.severity === 'error') &&
    !(isUnfinished && checksOfUnfinishedPath.has(problem.check ?? ''));
  return { ...index, byStep: new Map([...index.byStep].map(([step, problems]) => [step, problems.filter(isDue)])) };
}
