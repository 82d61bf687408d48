import type { CaseGroup, Move } from '../api/publishing';

export const groupKey = ({ version, step }: CaseGroup): string => `${version} ${step.id ?? ''}`;

/** How many cases of a group cannot move. */
export const stayingIn = ({ passed, obstacles }: CaseGroup): number =>
  [...Object.values(passed ?? {}), ...Object.values(obstacles ?? {})].reduce((sum, count) => sum + count, 0);

/** The groups that move, how many of their cases can move, and the removed steps that have no replacement yet. */
export function chosenMoves(
  groups: readonly CaseGroup[],
  chosen: ReadonlySet<string>,
  mapping: Readonly<Record<string, string>>,
): {
  readonly moves: readonly Move[];
  readonly count: number;
  readonly overdue: number;
  readonly unmapped: readonly string[];
} {
  const moving = groups.filter((group) => chosen.has(groupKey(group)));
  return {
    moves: moving.map(({ version, step }) => ({ version, step: step.id })),
    count: moving.reduce((sum, group) => sum + group.count - stayingIn(group), 0),
    overdue: moving.reduce((sum, group) => sum + group.becomeOverdue, 0),
    unmapped: moving.flatMap(({ vanished, step }) =>
      vanished && step.id !== null && mapping[step.id] === undefined ? [step.id] : [],
    ),
  };
}

/** Publishing needs a workflow without errors, a reason, a step for every moved group, and the user's confirmation. */
export const mayPublish = ({
  errors,
  reason,
  isConfirmed,
  unmapped,
}: {
  readonly errors: number;
  readonly reason: string;
  readonly isConfirmed: boolean;
  readonly unmapped: number;
}): boolean => errors === 0 && reason.trim() !== '' && isConfirmed && unmapped === 0;

/** The number in an ETag: `"7"`. */
export const revisionIn = (tag: string | undefined): number | undefined => {
  const number = Number(tag?.replaceAll(/\D/g, '') || Number.NaN);
  return Number.isNaN(number) ? undefined : number;
};
