import { expect, test } from 'vitest';
import { toWorkflow } from './definitions';

test('strips the properties that the host adds for itself and for Elsa Studio', () => {
  const step = { id: 'check', type: 'Procedures.Task', outcomes: [{ id: 'ok', vi: 'Đạt' }], theirs: [1] };
  const answered = {
    id: 'v1',
    definitionId: 'leave',
    name: 'Nghỉ',
    version: 1,
    links: [],
    revision: 3,
    root: {
      id: 'root',
      activities: [{ ...step, ports: { expression: { type: 'Object', value: '["ok","overdue"]' } } }],
      connections: [],
    },
  };
  expect(toWorkflow(answered)).toEqual({
    id: 'v1',
    definitionId: 'leave',
    name: 'Nghỉ',
    version: 1,
    root: { id: 'root', activities: [step], connections: [] },
  });
});
