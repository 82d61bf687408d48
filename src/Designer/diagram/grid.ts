import type { Exit } from './exits';
import type { Path, PathStep, PathTree } from './paths';
import { isFork } from './paths';

/** A row holds consecutive steps of one path. */
export interface Row {
  readonly index: number;
  /** The index of its phase. */
  readonly band: number;
  /** 0 on the main path, and one more for each branching. */
  readonly depth: number;
  readonly cells: readonly Cell[];
}

export interface Cell {
  readonly step: PathStep;
  readonly row: Row;
  readonly column: number;
  readonly isUnfolded: boolean;
}

/** An exit that is drawn as an arrow. All other exits are chips. */
export interface Link {
  /**
   * `next`: to the next card. `wrap`: to the first card of a later row. `branch`: down to a side path. `rejoin`: up
   * from the end of a side path.
   */
  readonly kind: 'next' | 'wrap' | 'branch' | 'rejoin';
  readonly exit: Exit;
  readonly from: Cell;
  readonly to: Cell;
}

interface Grid {
  readonly rows: readonly Row[];
  readonly links: readonly Link[];
}

/** Flows the paths into rows, like lines of text. A side path gets rows of its own below the row that it leaves. */
export function gridOf(tree: PathTree, columns: number, isUnfolded: (step: string) => boolean): Grid {
  const phaseStarts = new Set(tree.phases.slice(1).map((phase) => phase.id));
  const rows: Row[] = [];
  const cells = new Map<string | undefined, Cell>();
  /** The cell from which a side path leaves, by the path's last step. */
  const origins = new Map<PathStep | undefined, Cell>();
  let band = 0;

  const place = (path: Path, firstColumn: number, depth: number): void => {
    for (const steps of rowsOfPath(path, columns - firstColumn, phaseStarts)) {
      if (steps.some((step) => phaseStarts.has(step.id))) band++;
      const row = { index: rows.length, band, depth, cells: [] as Cell[] };
      row.cells = steps.map((step, index) => ({
        step,
        row,
        column: firstColumn + index,
        isUnfolded: step.owner !== undefined || isFork(step.activity) || isUnfolded(step.id),
      }));
      rows.push(row);
      // from right to left, so that an arrow down passes to the left of the side paths above its own
      for (const cell of row.cells.toReversed()) {
        cells.set(cell.step.id, cell);
        if (cell.isUnfolded) placeBranches(cell);
      }
    }
  };
  const placeBranches = (cell: Cell): void => {
    for (const { path } of cell.step.branches) {
      origins.set(path.at(-1), cell);
      // one column stays free for the name of the outcome
      const lastThatFits = Math.max(1, columns - path.length);
      place(path, Math.min(cell.column + 1, lastThatFits), cell.row.depth + 1);
    }
  };
  for (const root of tree.roots) place(root, 0, 0);

  const links = rows.flatMap((row) => row.cells).flatMap((cell) => linksFrom(cell, origins.get(cell.step), cells));
  return { rows, links };
}

function rowsOfPath(path: Path, length: number, phaseStarts: ReadonlySet<string>): readonly Path[] {
  const rows: PathStep[][] = [];
  for (const step of path) {
    const last = rows.at(-1);
    if (last === undefined || last.length === length || phaseStarts.has(step.id)) rows.push([step]);
    else last.push(step);
  }
  return rows;
}

function linksFrom(
  from: Cell,
  origin: Cell | undefined,
  cells: ReadonlyMap<string | undefined, Cell>,
): readonly Link[] {
  const link = (exit: Exit | undefined, kindFor: (to: Cell) => Link['kind'] | undefined): readonly Link[] => {
    const to = cells.get(exit?.targets[0]);
    const kind = to && kindFor(to);
    return exit?.line === undefined || to === undefined || kind === undefined ? [] : [{ kind, exit, from, to }];
  };
  const { straight, branches, jumps } = from.step;
  // the arrow out of a card's side is read as its usual outcome, so a later outcome does not take it
  const usual = jumps.find((exit) => exit.port.id === from.step.firstPort);
  return [
    ...link(straight, (to) => (to.row === from.row ? 'next' : 'wrap')),
    ...branches.flatMap(({ exit }) => link(exit, () => 'branch')),
    ...link(usual, (to) => origin && rejoining(origin, to)),
  ];
}

/** The end of a side path gets an arrow if it leads to the rest of the row that it left, or to the step after that row. */
function rejoining(origin: Cell, to: Cell): Link['kind'] | undefined {
  if (to.row === origin.row) return to.column > origin.column ? 'rejoin' : undefined;
  const afterRow = origin.row.cells.at(-1)?.step.straight?.targets[0];
  return to.step.id === afterRow ? 'wrap' : undefined;
}
