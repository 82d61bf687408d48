import { expect, it } from 'vitest';
import { formPaths } from './workflowPaths';
import { rowFieldsOf, withRow } from './paths';

it('offers the columns of a list that has the id of its step', () => {
  const form = [
    { id: 'answers', type: 'repeat', vi: 'Trả lời', fields: [{ id: 'result', type: 'text', vi: 'Kết quả' }] },
  ];
  const known = [...formPaths('', form, 'Bước này'), ...formPaths('answers.', form, 'Nhận trả lời')];
  const paths = new Map(known.map((entry) => [entry.path, entry]));
  expect(rowFieldsOf(withRow(paths, 'answers'), 'answers').map((field) => field['id'])).toContain('result');
});
