import { expect, it } from 'vitest';
import { emptyWorkflow, withProperty } from '../model/edits';
import type { Conflict } from '../model/merge';
import { mergeDrafts } from '../model/merge';
import type { Workflow } from '../model/workflow';
import { catalogue } from '../test/catalogue';
import { describeConflict } from './conflicts';

const first = emptyWorkflow('thu', 'Thử', 'T');
const drawn: Workflow = {
  ...first,
  root: {
    ...first.root,
    activities: [
      ...(first.root.activities ?? []),
      {
        id: 'duyet',
        type: 'Procedures.Approval',
        metadata: { displayText: 'Duyệt đơn' },
        fields: [{ id: 'lyDo', type: 'text', vi: 'Lý do' }],
      },
    ],
  },
};
const describeConflicts = (mine: Workflow, theirs: Workflow) =>
  mergeDrafts({ sent: drawn, stored: drawn }, mine, theirs).conflicts.map((conflict: Conflict) =>
    describeConflict(conflict, { ...catalogue, mine, theirs }),
  );

it('describes both sides of a conflict', () => {
  expect(describeConflicts({ ...drawn, name: 'Một' }, { ...drawn, name: 'Hai' })).toEqual([
    { what: 'Đổi tên của quy trình', mine: 'Một', theirs: 'Hai' },
  ]);
  const who = (role: string) => withProperty('duyet', ['who'], [{ role, of: 'cell' }])(drawn);
  expect(describeConflicts(who('clerk'), who('cell-secretary'))).toEqual([
    { what: 'Bước “Duyệt đơn”: đổi who', mine: 'Văn thư · Chi bộ', theirs: 'Bí thư chi bộ · Chi bộ' },
  ]);
  const field = (vi: string) => withProperty('duyet', ['fields', 0, 'vi'], vi)(drawn);
  expect(describeConflicts(field('Vì sao'), field('Nguyên nhân'))[0]).toMatchObject({
    what: 'Bước “Duyệt đơn”: đổi fields › Vì sao › tên',
    mine: 'Vì sao',
    theirs: 'Nguyên nhân',
  });
  const removed = { ...drawn, root: { ...drawn.root, activities: first.root.activities ?? [] } };
  expect(describeConflicts(removed, field('Vì sao'))).toEqual([
    { what: 'Bước “Duyệt đơn”: một người xóa, người kia vừa sửa', mine: 'Đã xóa bước này', theirs: 'Giữ lại bước này' },
  ]);
});
