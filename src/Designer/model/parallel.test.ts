import { expect, it } from 'vitest';
import { shippedKinds as kinds } from '../test/shipped';
import type { Edit } from './edits';
import { add, connect, emptyWorkflow, stepOf, withProperty } from './edits';
import { stepsAfter } from './laterSteps';
import {
  branchesFollow,
  emptyBranchesOf,
  Fork,
  insertJoinBefore,
  Join,
  pairsAmong,
  removePair,
  withJoin,
} from './parallel';
import { returningToForm, returnsOf } from './returns';
import type { Workflow } from './workflow';
import { activityOf, connectionsOf, lineId } from './workflow';

const join = 'cho-du-cac-nhanh';
const types: Record<string, string> = { fork: Fork, join: Join, end: 'Elsa.Finish', check: 'Procedures.Approval' };

/** Draws lines such as "start:Done>fork". A step is a task, unless its name says otherwise. */
function drawn(...lines: string[]): Workflow {
  let workflow = emptyWorkflow('thu', 'Thử', 'T');
  for (const [from, port, to] of lines.map((line) => line.split(/[:>]/) as [string, string, string])) {
    if (activityOf(workflow, to) === undefined)
      workflow = add(stepOf(workflow, kinds.get(types[to] ?? 'Procedures.Task')!, { x: 0, y: 0 }, { vi: to }))(
        workflow,
      );
    workflow = connect(from, port, to)(workflow);
  }
  return workflow;
}

const linesAfter = (edit: Edit, workflow: Workflow) => connectionsOf(edit(workflow)).map(lineId).sort();
const parallel = drawn(
  'start:Done>fork',
  'fork:a>one',
  'fork:b>two',
  'one:done>join',
  'two:done>join',
  'join:Done>end',
);

it('gives a new fork its join, with two empty branches', () => {
  const paired = withJoin('fork', kinds)(drawn('start:Done>fork', 'fork:a>end'));

  expect(connectionsOf(paired).map(lineId).sort()).toEqual([
    `${join}:Done>end`,
    `fork:a>${join}`,
    `fork:b>${join}`,
    'start:Done>fork',
  ]);
  expect(emptyBranchesOf(paired, activityOf(paired, 'fork')!, kinds).map(({ port }) => port)).toEqual(['a', 'b']);
});

it('leads a further branch to the join', () => {
  const third = withProperty('fork', ['branches', 'expression', 'value'], '["a","b","c"]');

  expect(linesAfter(branchesFollow('fork', kinds, third), parallel)).toContain('fork:c>join');
});

it.each(['fork', 'join'])('deletes the pair with its %s, and keeps the steps one after the other', (selected) => {
  const [pair] = pairsAmong(parallel, new Set([selected]));

  expect(linesAfter(removePair(pair!, kinds), parallel)).toEqual(['one:done>two', 'start:Done>one', 'two:done>end']);
});

it('inserts a join for the parallel lines only', () => {
  const unjoined = drawn('start:Done>fork', 'fork:a>one', 'fork:b>two', 'one:done>paper', 'two:done>paper');
  const withOther = connect('other', 'done', 'paper')(add({ id: 'other', type: 'Procedures.Task' })(unjoined));

  expect(linesAfter(insertJoinBefore('paper', kinds), withOther).filter((line) => /paper|nhanh/.test(line))).toEqual([
    `${join}:Done>paper`,
    `one:done>${join}`,
    'other:done>paper',
    `two:done>${join}`,
  ]);
});

it('lets a check return the case to the form, and not to the vote before it', () => {
  const voted = drawn('start:Done>request', 'request:done>vote', 'vote:done>fork', 'fork:a>check');
  const withForm = withProperty('request', ['fields'], [{ id: 'amount', type: 'money' }])(voted);

  const edited = returningToForm('check', kinds)(withForm);

  expect(returnsOf(edited, activityOf(edited, 'check')!, kinds).map(({ to }) => to)).toEqual(['request']);
});

it('lets an approval after a join return the case to the step before the fork', () => {
  const joined = drawn(
    'start:Done>request',
    'request:done>fork',
    'fork:a>one',
    'fork:b>two',
    'one:done>join',
    'two:done>join',
    'join:Done>check',
  );

  expect(returnsOf(joined, activityOf(joined, 'check')!, kinds)).toEqual([{ port: 'return', to: 'request' }]);
});

it('knows no value of a later step, unless that step sends the case back', () => {
  const straight = drawn('start:Done>one', 'one:done>two', 'two:done>three');
  const returning = withProperty('two', ['outcomes'], [{ id: 'done' }, { id: 'back', returnsTo: ['one'] }])(straight);

  expect([...stepsAfter(straight, 'one', kinds)]).toEqual(['two', 'three']);
  expect([...stepsAfter(returning, 'one', kinds)]).toEqual(['three']);
});
