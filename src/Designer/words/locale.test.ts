import { expect, it } from 'vitest';
import { plural } from '../model/text';
import { formatCount } from './locale';

it.each([
  [0, '0 days', '0 ngày'],
  [1, '1 day', '1 ngày'],
  [1.5, '1.5 days', '1,5 ngày'],
  [1200, '1,200 days', '1.200 ngày'],
])('writes a count of %d in each language', (count, english, vietnamese) => {
  expect(plural(count, 'day')).toBe(english);
  expect(formatCount(count, 'ngày', 'day')).toBe(vietnamese);
});
