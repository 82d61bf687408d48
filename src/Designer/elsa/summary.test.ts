import { expect, it } from 'vitest';
import { kindsOf } from '../model/kinds';
import type { Became } from './steps';
import { summaryOf } from './summary';

const kinds = kindsOf([
  { typeName: 'Procedures.Task', displayName: 'Thực hiện' },
  { typeName: 'Procedures.Wait', displayName: 'Chờ' },
]);
const became = (name: string, how: Became['how'], type = 'Procedures.Task', open?: string): Became => ({
  step: name,
  name,
  how,
  type,
  did: undefined,
  open: open === undefined ? undefined : { vi: open },
});

it('says first what has to be decided, and steps of one lot together', () => {
  expect(
    summaryOf(
      [
        became('Mở', 'same'),
        became('Ghi', 'idle'),
        became('Duyệt', 'open', 'Procedures.Task', 'Chọn ai làm.'),
        became('Bảy ngày', 'nearest', 'Procedures.Wait'),
        became('Ký', 'open', 'Procedures.Task', 'Chọn ai làm.'),
      ],
      kinds,
    ),
  ).toEqual([
    {
      how: 'open',
      title: '2 bước cần quyết định thêm',
      lots: [{ now: 'Thực hiện', open: 'Chọn ai làm.', names: ['Duyệt', 'Ký'] }],
    },
    { how: 'nearest', title: '1 bước thay bằng loại gần nhất', lots: [{ now: 'Chờ', open: '', names: ['Bảy ngày'] }] },
    {
      how: 'idle',
      title: '1 bước chỉ máy tính làm; ở đây hồ sơ đi qua',
      lots: [{ now: '', open: '', names: ['Ghi'] }],
    },
    { how: 'same', title: '1 bước giữ nguyên', lots: [{ now: '', open: '', names: ['Mở'] }] },
  ]);
});
