import { expect, it } from 'vitest';
import { repositoryFile } from '../test/shipped';
import { readNumber, writeNumber } from './typedNumber';

const examples = JSON.parse(repositoryFile('tests/Examples/numbers.json')) as {
  typed: string;
  vi: number | null;
  en: number | null;
}[];

it.each(examples)('reads "$typed" as the host does', ({ typed, vi, en }) => {
  expect([readNumber(typed, 'vi') ?? null, readNumber(typed, 'en') ?? null]).toEqual([vi, en]);
});

it.each(['vi', 'en'] as const)('reads back in %s what it writes', (language) => {
  let state = 99;
  const below = (limit: number) => (state = (state * 48271) % 2147483647) % limit;
  for (let count = 0; count < 5000; count++) {
    const number = (below(10 ** below(10)) * (below(4) === 0 ? -1 : 1)) / 10 ** below(4) + 0;
    expect(readNumber(writeNumber(number, language), language)).toBe(number);
  }
});
