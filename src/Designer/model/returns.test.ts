import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { add, addAfter, connect, emptyWorkflow, stepOf } from './edits';
import type { JsonObject } from './json';
import { kindsOf, outcomesOf, portsOf } from './kinds';
import { returnsOf } from './returns';
import type { Workflow } from './workflow';
import { activityOf } from './workflow';

const kinds = kindsOf(
  JSON.parse(
    readFileSync(join(import.meta.dirname, '../../../tests/Examples/descriptors.json'), 'utf8'),
  ) as readonly JsonObject[],
);
const after = (workflow: Workflow, before: string, type: string): Workflow =>
  addAfter(before, stepOf(workflow, kinds.get(type)!, { x: 0, y: 0 }), kinds)(workflow);
const approval = (workflow: Workflow) => activityOf(workflow, 'phe-duyet')!;
const returns = (workflow: Workflow) =>
  returnsOf(workflow, approval(workflow), kinds).map(({ port, to }) => `${port} ${to}`);

const asked = after(emptyWorkflow('x', 'Thử', 'T'), 'start', 'Procedures.Task');
const drawn = after(asked, 'thuc-hien', 'Procedures.Approval');

it('returns a case to the previous step by default, and requires a reason', () => {
  expect(
    outcomesOf(approval(drawn), kinds.get('Procedures.Approval')!).find((outcome) => outcome['id'] === 'return'),
  ).toMatchObject({ vi: 'Trả lại', commentRequired: true });
  expect(
    portsOf(approval(drawn), kinds.get('Procedures.Approval'))
      .filter((port) => port.needsLine)
      .map((port) => port.id),
  ).toEqual(['approve', 'refuse']);
  expect(returns(drawn)).toEqual(['return thuc-hien']);
  expect(returns(add(stepOf(asked, kinds.get('Procedures.Approval')!, { x: 0, y: 0 }))(asked))).toEqual([]);
});

it('has no default return when the outcome is connected', () => {
  expect(returns(connect('phe-duyet', 'return', 'thuc-hien')(drawn))).toEqual([]);
});
