import { expect, it } from 'vitest';
import { withEffectKind } from './effects';

it('an effect of another kind keeps only the values that this kind has', () => {
  const kinds = [
    { kind: 'marked', values: [{ name: 'from' }, { name: 'mark' }] },
    { kind: 'moved-out', values: [{ name: 'from' }, { name: 'place' }] },
  ];
  const marked = { on: 'done', kind: 'marked', from: 'today', mark: { value: 'exempt' } };

  expect(withEffectKind(marked, 'moved-out', kinds)).toEqual({ on: 'done', kind: 'moved-out', from: 'today' });
});
