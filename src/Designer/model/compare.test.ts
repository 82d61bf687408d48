import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { differences } from './compare';
import { connect, move, remove, withProperty } from './edits';
import { kindsOf } from './kinds';
import type { Workflow } from './workflow';
import { activitiesOf } from './workflow';

const admission = JSON.parse(
  readFileSync(join(import.meta.dirname, '../../../workflows/admission/workflow.json'), 'utf8'),
) as Workflow;
const kinds = kindsOf([{ typeName: 'Procedures.Vote', inputs: [{ name: 'Threshold', displayName: 'Tỷ lệ cần đạt' }] }]);
const changesIn = (after: Workflow) => differences(admission, after, kinds).map((difference) => difference.text.vi);

it('describes differences with the names of the steps', () => {
  expect(changesIn(withProperty('cell-vote', ['threshold'], 'other')(admission))).toEqual([
    'Bước “Chi bộ xét, biểu quyết từng người một”: đổi tỷ lệ cần đạt',
  ]);
  expect(changesIn(remove(new Set(['record-decision']))(admission))).toEqual([
    'Bỏ bước “Ghi quyết định kết nạp”',
    'Thêm 1 đường nối',
    'Bỏ 2 đường nối',
  ]);
  expect(changesIn(connect('start', 'Done', 'cv')(admission))).toEqual(['Thêm 1 đường nối', 'Bỏ 1 đường nối']);
});

it('ignores positions and the order of steps', () => {
  const moved = move(new Map([['cv', { x: 900, y: 9 }]]))(admission);
  expect(changesIn({ ...moved, root: { ...moved.root, activities: activitiesOf(moved).toReversed() } })).toEqual([]);
});
