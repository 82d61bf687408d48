import { expect, it } from 'vitest';
import type { Problem } from '../api/designer';
import { foundOf } from './problems';

const problem = (check: string, severity: Problem['severity'], node: string | null = 'a'): Problem => ({
  check,
  severity,
  node,
  path: '',
  text: { vi: check },
});
const problems = [
  problem('missing-english', 'warning'),
  problem('missing-english', 'warning'),
  problem('deadline-missing', 'warning'),
  problem('step-without-who', 'error'),
];

it('counts words without English beside the findings, until English is asked for', () => {
  const found = foundOf(problems);
  expect(found.all.map((each) => each.check)).toEqual(['step-without-who', 'deadline-missing']);
  expect([found.errors, found.warnings, found.untranslated, found.of.get('a')?.length]).toEqual([1, 1, 2, 2]);
  const asked = foundOf(problems, true);
  expect(asked.all.map((each) => each.check)).toEqual([
    'step-without-who',
    'deadline-missing',
    'missing-english',
    'missing-english',
  ]);
  expect([asked.warnings, asked.untranslated]).toEqual([3, 2]);
});

it('reports a loop without an exit only when every outcome is connected', () => {
  const loop = problem('loop-without-exit', 'error');
  const free = problem('unconnected-outcome', 'error');
  expect(foundOf([loop, free]).all).toEqual([free]);
  expect(foundOf([loop]).all).toEqual([loop]);
});
