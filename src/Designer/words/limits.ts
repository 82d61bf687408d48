import { t } from './locale';

/** The largest workflow that can be imported. */
export const MaxSteps = 1_000;
export const MaxLines = 2_000;

export const tooManySteps = (count: number): string =>
  t(
    `Tệp có ${count} bước; một quy trình không quá ${MaxSteps} bước.`,
    `The file has ${count} steps; a procedure has at most ${MaxSteps}.`,
  );

export const tooManyLines = (count: number): string =>
  t(
    `Tệp có ${count} đường nối; một quy trình không quá ${MaxLines} đường nối.`,
    `The file has ${count} lines; a procedure has at most ${MaxLines}.`,
  );
