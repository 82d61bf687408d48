import { expect, it } from 'vitest';
import type { Vocabulary } from '../api/vocabulary';
import { text } from '../model/text';
import { catalogue } from '../test/catalogue';
import { shipped, shippedKinds } from '../test/shipped';
import { describePath } from './paths';
import { describeCondition, describeTerm } from './sentences';
import { optionsAt } from './values';
import { pathsFor } from './workflowPaths';

const vocabulary: Vocabulary = {
  ...catalogue.vocabulary,
  places: [...catalogue.vocabulary.places, { id: 'province', label: text('Tỉnh ủy') }],
  paths: [
    { path: 'subject.marks', type: 'text', label: text('Tình trạng kèm theo') },
    { path: 'organisation.flags', type: 'text', label: text('Đặc điểm') },
    { path: 'organisation.committee', type: 'repeat', label: text('Các cấp ủy viên') },
  ],
  builtIn: {
    paths: {},
    values: {
      mark: [{ id: 'suspended', label: text('Đình chỉ sinh hoạt đảng') }],
      flags: [{ id: 'border', label: text('Biên giới') }],
    },
  },
};
const namesIn = (id: string, step?: string) => ({
  paths: pathsFor(shipped(id), vocabulary, shippedKinds, step),
  vocabulary,
});
const admission = namesIn('admission');

it('names the outcome and the handler of an interrupt', () => {
  expect(describeCondition({ field: { latest: ['stale.outcome'] }, op: 'is', value: 'stale' }, admission)).toBe(
    'giá trị mới nhất của Kết quả (Hồ sơ quá thời hạn) là Hồ sơ quá thời hạn',
  );
  expect(describeTerm('stale.handler', admission)).toBe('Tổ chức xử lý (Hồ sơ quá thời hạn)');
});

it('names the marks of a member, and says "có" once', () => {
  const members = { some: 'subject.marks', that: { field: 'row', op: 'in', value: ['suspended'] } };
  expect(describeTerm({ members }, admission)).toBe(
    'các đảng viên có dòng Tình trạng kèm theo: Mục đang xét là một trong Đình chỉ sinh hoạt đảng',
  );
});

it('names a fixed value on the left by the field on the right', () => {
  const condition = { field: { value: 'border' }, op: 'in', value: { field: 'organisation.flags' } };
  expect(describeCondition(condition, admission)).toBe('Biên giới là một trong Đặc điểm');
});

it('names the state of a paper', () => {
  expect(describeCondition({ field: 'dossier.1-KNĐ.state', op: 'is', value: 'checked' }, admission)).toMatch(
    /là Đã kiểm tra$/,
  );
});

it.each([
  ['organisation.committee', /^Cấp ủy viên của /],
  ['elect.names', /^Đảng viên của /],
])('names the member in the rows of %s', (values, words) =>
  expect(describeTerm({ values, of: 'member' }, namesIn('delegate-election'))).toMatch(words),
);

it('offers the results of a named value that chooses between fixed values', () => {
  const ids = optionsAt('terms.level', namesIn('discipline-appeal')).map(({ id }) => id);
  expect(ids).toEqual(['cell', 'province', 'grassroots', 'above']);
});

it('names the date that a step gets because it changes the register', () => {
  expect(describePath('doneOn', namesIn('cell-merge', 'change').paths)).toBe('Ngày thực hiện');
  expect(namesIn('cell-merge').paths.has('doneOn')).toBe(false);
});
