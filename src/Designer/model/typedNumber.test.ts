import { expect, it } from 'vitest';
import { repositoryFile } from '../test/shipped';
import { parseNumber, readNumber, writeNumber } from './typedNumber';

const examples = JSON.parse(repositoryFile('tests/Examples/numbers.json')) as {
  typed: string;
  vi: number | string;
  en: number | string;
  whole: number | string;
}[];

it.each(examples)('reads "$typed" as the host does', ({ typed, vi, en, whole }) => {
  expect([parseNumber(typed, 'vi'), parseNumber(typed, 'en')]).toEqual([vi, en]);
  expect([parseNumber(typed, 'vi', true), parseNumber(typed, 'en', true)]).toEqual([whole, whole]);
});

it.each(['vi', 'en'] as const)('reads back in %s what it writes', (language) => {
  let state = 99;
  const below = (limit: number) => (state = (state * 48271) % 2147483647) % limit;
  for (let count = 0; count < 5000; count++) {
    const number = (below(10 ** below(10)) * (below(4) === 0 ? -1 : 1)) / 10 ** below(4) + 0;
    expect(readNumber(writeNumber(number, language), language)).toBe(number);
  }
});
