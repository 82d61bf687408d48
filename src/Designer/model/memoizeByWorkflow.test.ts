import { expect, it } from 'vitest';
import { memoizeByWorkflow } from './memoizeByWorkflow';
import type { Workflow } from './workflow';

const draft = () => ({}) as Workflow;

it('computes a value once while its workflow stays in use', () => {
  const found = memoizeByWorkflow(() => ({}));
  const inUse = draft();
  const first = found(inUse);

  for (let edit = 0; edit < 20; edit++) {
    found(draft());
    expect(found(inUse)).toBe(first);
  }
});

it('evicts the value of an old undo step', () => {
  const found = memoizeByWorkflow(() => ({}));
  const old = draft();
  const first = found(old);

  for (let edit = 0; edit < 20; edit++) found(draft());

  expect(found(old)).not.toBe(first);
});
