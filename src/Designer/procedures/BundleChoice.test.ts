import { expect, test } from 'vitest';
import { isHarmless } from './BundleChoice';

test('only a new item without a fault or a warning is ticked at first', () => {
  const item = {
    id: 'rule/leave',
    kind: 'Rule',
    name: 'Leave',
    revision: '',
    exists: false,
    same: false,
    here: null,
    inFile: [],
    warning: null,
    fault: null,
  };
  const others = [
    { ...item, exists: true },
    { ...item, fault: 'Unreadable' },
    { ...item, warning: 'Real cell' },
  ];
  expect([item, ...others].filter(isHarmless)).toEqual([item]);
});
