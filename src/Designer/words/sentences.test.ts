import { expect, it } from 'vitest';
import { objectOf } from '../model/json';
import { activityOf, procedureOf } from '../model/workflow';
import { shipped, shippedIds, shippedKinds } from '../test/shipped';
import { catalogue } from '../test/catalogue';
import { pathsFor } from './workflowPaths';
import { keywordsOf } from './keywords';
import { describeCondition, describeTerm } from './sentences';

const { vocabulary } = catalogue;
const namesIn = (id: string) => ({ paths: pathsFor(shipped(id), vocabulary, shippedKinds, undefined), vocabulary });

it.each(shippedIds)('every named value of %s has a name, and a formula in words', (id) => {
  const procedure = procedureOf(shipped(id));
  const terms = objectOf(procedure['terms']);
  const names = namesIn(id);
  expect(Object.keys(objectOf(procedure['termNames']))).toEqual(Object.keys(terms));
  for (const term of Object.values(terms)) expect(describeTerm(term, names)).not.toMatch(/[{}]|^…$/);
});

it('shows to which part of a condition a "not" belongs', () => {
  const all = [
    { field: 'terms.ofCell', op: 'is', value: false },
    { field: 'terms.duty', op: 'is', value: 'assigned-above' },
  ];
  expect(describeCondition({ all }, namesIn('member-discipline'))).toBe(
    '(không phải: Hồ sơ do chi bộ mở) và Hoàn cảnh vi phạm là Thực hiện nhiệm vụ do cấp trên giao',
  );
});

it('names the column of the committees on which a person sits', () => {
  const term = { values: 'subject.committees', of: 'organisation' };
  expect(describeTerm(term, namesIn('member-discipline'))).toMatch(/^Tổ chức đảng của /);
});

it.each(['Bí thư chi bộ', 'Vi phạm khi', 'do cấp trên giao'])(
  'finds a step by its post, field or option: %s',
  (word) => {
    expect(keywordsOf(activityOf(shipped('member-discipline'), 'open-discipline'), vocabulary)).toContain(word);
  },
);
