import { expect, it } from 'vitest';
import { kindsOf } from '../model/kinds';
import type { ConvertedStep } from './steps';
import { summaryOf } from './summary';

const kinds = kindsOf([
  { typeName: 'Procedures.Task', displayName: 'Thực hiện' },
  { typeName: 'Procedures.Wait', displayName: 'Chờ' },
]);
const convertedStep = (
  name: string,
  how: ConvertedStep['how'],
  type = 'Procedures.Task',
  open?: string,
): ConvertedStep => ({
  step: name,
  name,
  how,
  type,
  originalBehaviour: undefined,
  open: open === undefined ? undefined : { vi: open },
});

it('lists open decisions first, and groups similar steps', () => {
  expect(
    summaryOf(
      [
        convertedStep('Mở', 'same'),
        convertedStep('Ghi', 'idle'),
        convertedStep('Duyệt', 'open', 'Procedures.Task', 'Chọn ai làm.'),
        convertedStep('Bảy ngày', 'nearest', 'Procedures.Wait'),
        convertedStep('Ký', 'open', 'Procedures.Task', 'Chọn ai làm.'),
      ],
      kinds,
    ),
  ).toEqual([
    {
      how: 'open',
      title: '2 bước cần quyết định thêm',
      groups: [{ kindName: 'Thực hiện', open: 'Chọn ai làm.', names: ['Duyệt', 'Ký'] }],
    },
    {
      how: 'nearest',
      title: '1 bước thay bằng loại gần nhất',
      groups: [{ kindName: 'Chờ', open: '', names: ['Bảy ngày'] }],
    },
    {
      how: 'idle',
      title: '1 bước chỉ máy tính làm; ở đây hồ sơ đi qua',
      groups: [{ kindName: '', open: '', names: ['Ghi'] }],
    },
    { how: 'same', title: '1 bước giữ nguyên', groups: [{ kindName: '', open: '', names: ['Mở'] }] },
  ]);
});
