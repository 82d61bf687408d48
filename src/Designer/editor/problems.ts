import type { Problem } from '../api/designer';

/** What the checks found, by step: the cards, the outline and the inspector look here. */
export interface Found {
  readonly all: readonly Problem[];
  readonly of: ReadonlyMap<string | null, readonly Problem[]>;
  readonly errors: number;
  readonly warnings: number;
  /** How many words have no English. They are many and harm nobody: they are among the others only while English is shown. */
  readonly untranslated: number;
}

const isUntranslated = (problem: Problem): boolean => problem.check === 'missing-english';
const rankOf = (problem: Problem): number => (problem.severity === 'error' ? 0 : isUntranslated(problem) ? 2 : 1);

/** The gravest first. */
export function foundOf(problems: readonly Problem[], english = false): Found {
  const all = problems
    .filter((problem) => english || !isUntranslated(problem))
    .toSorted((a, b) => rankOf(a) - rankOf(b));
  const of = new Map<string | null, Problem[]>();
  for (const problem of all) of.set(problem.node, [...(of.get(problem.node) ?? []), problem]);
  const errors = all.filter((problem) => problem.severity === 'error').length;
  return { all, of, errors, warnings: all.length - errors, untranslated: problems.filter(isUntranslated).length };
}

export const nothingFound: Found = foundOf([]);

export const worstOf = (problems: readonly Problem[]): 'error' | 'warning' | undefined =>
  problems.some((problem) => problem.severity === 'error') ? 'error' : problems.length > 0 ? 'warning' : undefined;
