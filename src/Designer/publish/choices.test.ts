import { describe, expect, it } from 'vitest';
import type { CaseGroup } from '../api/publishing';
import { chosenMoves, groupKey, mayPublish, revisionIn } from './choices';

const group = (step: string, count: number, becomeOverdue = 0, vanished = false): CaseGroup => ({
  version: 'v3',
  versionNumber: 3,
  step: { id: step, name: step },
  count,
  becomeOverdue,
  vanished,
  passed: {},
  obstacles: {},
});

describe('publishing', () => {
  const groups = [group('cv', 5, 2), group('opinions', 7), group('gone', 1, 0, true)];

  it('moves the chosen groups only', () =>
    expect(chosenMoves(groups, new Set([groupKey(groups[0]!)]), {})).toEqual({
      moves: [{ version: 'v3', step: 'cv' }],
      count: 5,
      overdue: 2,
      unmapped: [],
    }));

  it('does not count the cases that cannot move', () => {
    const mixed = { ...group('cv', 6), passed: { Review: 2 }, obstacles: { 'Lacks the amount.': 1 } };
    expect(chosenMoves([mixed], new Set([groupKey(mixed)]), {}).count).toBe(3);
  });

  it('asks for a new step for cases whose step was removed', () => {
    expect(chosenMoves(groups, new Set(groups.map(groupKey)), {}).unmapped).toEqual(['gone']);
    expect(chosenMoves(groups, new Set(groups.map(groupKey)), { gone: 'cv' }).unmapped).toEqual([]);
  });

  it.each([
    [{ errors: 0, reason: 'Rút ngắn thời hạn', isConfirmed: true, unmapped: 0 }, true],
    [{ errors: 1, reason: 'Rút ngắn thời hạn', isConfirmed: true, unmapped: 0 }, false],
    [{ errors: 0, reason: '  ', isConfirmed: true, unmapped: 0 }, false],
    [{ errors: 0, reason: 'Rút ngắn thời hạn', isConfirmed: false, unmapped: 0 }, false],
    [{ errors: 0, reason: 'Rút ngắn thời hạn', isConfirmed: true, unmapped: 1 }, false],
  ])('is allowed only without errors, with a reason, confirmed and with a place for every case: %o', (state, allowed) =>
    expect(mayPublish(state)).toBe(allowed),
  );

  it('reads the revision from an ETag', () =>
    expect([revisionIn('"7"'), revisionIn('W/"12"'), revisionIn(undefined)]).toEqual([7, 12, undefined]));
});
