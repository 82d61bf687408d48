import { expect, it } from 'vitest';
import { addAfter, emptyWorkflow, stepOf } from '../model/edits';
import { shippedKinds as kinds } from '../test/shipped';
import { exitsOf } from './exits';

it('offers to connect the return of an approval that has no step before it', () => {
  const empty = emptyWorkflow('thu', 'Thử', 'T');
  const approval = stepOf(empty, kinds.get('Procedures.Approval')!, { x: 0, y: 0 });

  const exits = exitsOf(approval, addAfter('start', approval, kinds)(empty), kinds);

  expect(exits.find(({ port }) => port.id === 'return')?.targets).toEqual([]);
});
