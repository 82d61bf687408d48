import { plural } from '../model/text';
import { formatNumber, t } from './locale';

/** The largest workflow that can be imported. */
export const MaxSteps = 1_000;
export const MaxLines = 2_000;

export const tooManySteps = (count: number): string =>
  t(
    `Tệp có ${formatNumber(count)} bước; một quy trình không quá ${formatNumber(MaxSteps)} bước.`,
    `The file has ${plural(count, 'step')}; the limit is ${formatNumber(MaxSteps)}.`,
  );

export const tooManyLines = (count: number): string =>
  t(
    `Tệp có ${formatNumber(count)} đường nối; một quy trình không quá ${formatNumber(MaxLines)} đường nối.`,
    `The file has ${plural(count, 'connection')}; the limit is ${formatNumber(MaxLines)}.`,
  );
