import { expect, it } from 'vitest';
import { perDrawing } from './perDrawing';
import type { Workflow } from './workflow';

const drawing = () => ({}) as Workflow;

it('works a drawing out once while it stays in use', () => {
  const found = perDrawing(() => ({}));
  const inUse = drawing();
  const first = found(inUse);

  for (let edit = 0; edit < 20; edit++) {
    found(drawing());
    expect(found(inUse)).toBe(first);
  }
});

it('forgets what it found for an old step of undo', () => {
  const found = perDrawing(() => ({}));
  const old = drawing();
  const first = found(old);

  for (let edit = 0; edit < 20; edit++) found(drawing());

  expect(found(old)).not.toBe(first);
});
