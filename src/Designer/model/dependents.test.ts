import { expect, it } from 'vitest';
import { shipped } from '../test/shipped';
import { dependentsOf } from './dependents';
import { add, copied, describeStep, emptyWorkflow, paste, readClip } from './edits';
import { procedureOf, withProcedure } from './workflow';

it('names the steps that use a step, and none that is only connected to it', () => {
  const admission = shipped('admission');
  expect(dependentsOf(admission, ['cell-vote'])).toContainEqual(describeStep(admission, 'cell-resolution'));
  expect(dependentsOf(admission, ['prepared'])).toEqual([]);
});

it('pastes a step into another procedure with the named values that are missing there', () => {
  const empty = emptyWorkflow('a', 'A', 'A');
  const terms = { due: { addDays: ['terms.first', 'terms.days'] }, first: 'today', days: 3, unused: 1 };
  const source = add({ id: 'wait', type: 'Procedures.Wait', until: 'terms.due' })(withProcedure(empty, { terms }));
  const clip = readClip(JSON.stringify(copied(source, new Set(['wait']))));
  const pasted = clip && paste(withProcedure(empty, { terms: { days: 5 } }), clip, { x: 0, y: 0 }).workflow;
  expect(pasted && procedureOf(pasted)['terms']).toEqual({ due: terms.due, first: 'today', days: 5 });
});
