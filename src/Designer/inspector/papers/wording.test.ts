import { expect, it } from 'vitest';
import { shippedKinds } from '../../test/shipped';
import { shownText, storedText } from '../../words/marks';
import { marksOf, patterns } from './wording';

const field = (path: string, label: string, group: string) => ({
  path,
  label: { vi: label, en: '' },
  group: { vi: group, en: '' },
});
const marks = marksOf([
  field('a.day', 'Ngày', 'Xin'),
  field('b.day', 'Ngày', 'Duyệt'),
  field('b.on', 'Ngày', 'Duyệt'),
  field('c.x', 'Số [cũ]', 'Ký'),
]);

it.each([
  ['{a.day} và {b.day}', '[Ngày (Xin)] và [Ngày (Duyệt)]'],
  ['{b.on} {gone.field}', '[Ngày (Duyệt) (2)] {gone.field}'],
  ['[ghi tay] [{c.x}] [Ngà', '[ghi tay] [[Số cũ]] [Ngà'],
])('shows %s by name and stores it as it was', (stored, shown) => {
  expect(shownText(stored, marks)).toBe(shown);
  expect(storedText(shown, marks)).toBe(stored);
});

it('has the same decision as a new step', () => {
  const [{ id, about, lines, to }] = patterns;

  expect(shippedKinds.get('Procedures.Document')?.initial).toMatchObject({
    document: { wording: { pattern: id, about, text: lines.join('\n'), to } },
  });
});
