import { t } from './say';

/** The largest drawing that can be imported. */
export const MostSteps = 1_000;
export const MostLines = 2_000;

export const tooManySteps = (count: number): string =>
  t(
    `Tệp có ${count} bước; một quy trình không quá ${MostSteps} bước.`,
    `The file has ${count} steps; a procedure has at most ${MostSteps}.`,
  );

export const tooManyLines = (count: number): string =>
  t(
    `Tệp có ${count} đường nối; một quy trình không quá ${MostLines} đường nối.`,
    `The file has ${count} lines; a procedure has at most ${MostLines}.`,
  );
