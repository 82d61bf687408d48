import { expect, test } from 'vitest';
import type { Part } from './rehearsed';
import { findingsOf, unreachedIn } from './rehearsed';

const scenario = { given: { clock: '2027-01-05' }, steps: [] };
const part = (kinds: readonly string[], unreached: readonly string[] = []): Part => ({
  answer: {
    places: 2,
    place: null,
    findings: kinds.map((kind) => ({ kind, node: 'ask', text: { vi: kind, en: kind }, scenario })),
    outcomes: 3,
    unreached: [...unreached],
    cutShort: false,
    unreachedChanges: [],
  },
});

test('a finding of two places is listed once, and dead ends come first', () => {
  const found = findingsOf([part(['stop']), part(['stop', 'dead-end']), { answer: undefined }]);
  expect(found.map((finding) => finding.kind)).toEqual(['dead-end', 'stop']);
});

test('an outcome is not reached only if no place has reached it', () => {
  expect(unreachedIn([part([], ['ask:a', 'ask:b']), part([], ['ask:b', 'ask:c'])])).toEqual(['ask:b']);
});
