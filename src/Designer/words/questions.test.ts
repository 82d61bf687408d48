import { expect, it } from 'vitest';
import { emptyWorkflow, withProperty } from '../model/edits';
import type { Question } from '../model/merge';
import { merged } from '../model/merge';
import type { Workflow } from '../model/workflow';
import { surroundings } from '../test/surroundings';
import { describeConflict } from './questions';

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
const said = (mine: Workflow, theirs: Workflow) =>
  merged({ sent: drawn, stored: drawn }, mine, theirs).questions.map((question: Question) =>
    describeConflict(question, { ...surroundings, mine, theirs }),
  );

it('says the two sides of a place in words', () => {
  expect(said({ ...drawn, name: 'Một' }, { ...drawn, name: 'Hai' })).toEqual([
    { what: 'Đổi tên của quy trình', mine: 'Một', theirs: 'Hai' },
  ]);
  const who = (role: string) => withProperty('duyet', ['who'], [{ role, of: 'cell' }])(drawn);
  expect(said(who('clerk'), who('cell-secretary'))).toEqual([
    { what: 'Bước “Duyệt đơn”: đổi who', mine: 'Văn thư · Chi bộ', theirs: 'Bí thư chi bộ · Chi bộ' },
  ]);
  const field = (vi: string) => withProperty('duyet', ['fields', 0, 'vi'], vi)(drawn);
  expect(said(field('Vì sao'), field('Nguyên nhân'))[0]).toMatchObject({
    what: 'Bước “Duyệt đơn”: đổi fields › Vì sao › tên',
    mine: 'Vì sao',
    theirs: 'Nguyên nhân',
  });
  const gone = { ...drawn, root: { ...drawn.root, activities: first.root.activities ?? [] } };
  expect(said(gone, field('Vì sao'))).toEqual([
    { what: 'Bước “Duyệt đơn”: một người xóa, người kia vừa sửa', mine: 'Đã xóa bước này', theirs: 'Giữ lại bước này' },
  ]);
});
