import type { Point } from '../model/workflow';
import { MinCardHeight } from './cards';
import type { Link, Row } from './grid';

/** The gap between two columns. Arrows run up and down only there, so none passes behind a card. */
export const Gutter = 20;
/** Arrows leave and arrive this far below the top of a card. */
export const Anchor = MinCardHeight / 2;
/** An arrow that runs back to the left does so this far above a row. */
export const Channel = 10;
/** Paths of different depth keep apart in a gutter. */
const Lanes = 3;
const LaneWidth = 4;

/** Where the grid lies on the page. */
export interface Frame {
  readonly rows: readonly Row[];
  readonly leftOf: (column: number) => number;
  readonly topOf: (row: Row) => number;
}

/** The row above which a link runs to the left, if it does. */
export function channelOf({ kind, from, to }: Link): Row | undefined {
  if (kind === 'wrap') return to.row;
  if (to.column > from.column) return undefined;
  return kind === 'rejoin' ? from.row : to.row;
}

/** The corners of an arrow. */
export function routeOf(link: Link, { rows, leftOf, topOf }: Frame): readonly Point[] {
  const { from, to } = link;
  const laneBefore = (column: number, { depth }: Row): number =>
    leftOf(column) - Gutter + LaneWidth * (1 + (depth % Lanes));
  const laneAfter = (column: number, { depth }: Row): number => leftOf(column + 1) - LaneWidth * (2 + (depth % Lanes));
  const side = { x: leftOf(from.column + 1) - Gutter, y: topOf(from.row) + Anchor };
  const end = { x: leftOf(to.column), y: topOf(to.row) + Anchor };
  const channel = channelOf(link);
  const through = (start: Point, firstLane: number, lastLane: number): readonly Point[] => {
    const arrival = [{ x: lastLane, y: end.y }, end];
    if (channel === undefined) return [start, { x: lastLane, y: start.y }, ...arrival];
    const y = topOf(channel) - Channel;
    return [start, { x: firstLane, y: start.y }, { x: firstLane, y }, { x: lastLane, y }, ...arrival];
  };

  switch (link.kind) {
    case 'next':
      return [side, end];
    case 'wrap': {
      const passed = rows.slice(from.row.index, to.row.index).flatMap((row) => row.cells);
      const lastColumn = Math.max(...passed.map((cell) => cell.column));
      return through(side, laneAfter(lastColumn, to.row), laneBefore(to.column, to.row));
    }
    case 'branch': {
      const foot = { x: leftOf(from.column), y: topOf(from.row) + MinCardHeight - Channel };
      const down = laneBefore(from.column, from.row);
      // an arrow that comes from the right turns in the free cell, clear of the arrows in the gutter
      return through(foot, down, channel === undefined ? down : leftOf(to.column - 1));
    }
    case 'rejoin':
      // it rises in the innermost lane, clear of the arrows that go down
      return through(side, laneAfter(from.column, from.row), end.x - Gutter + LaneWidth * Lanes);
  }
}

export const svgPathOf = (points: readonly Point[]): string => `M${points.map(({ x, y }) => `${x},${y}`).join('L')}`;
