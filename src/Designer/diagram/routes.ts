import type { Point } from '../model/workflow';
import type { Link, Row } from './grid';
import { Anchor } from './shapes';
import type { Piece } from './tracks';
import { tracksOf } from './tracks';

/** The minimum gap between two columns. Arrows run up and down only there, so none passes behind a card. */
export const Gutter = 21;

/** An arrow that runs back to the left does so at least this far above a row. */
export const Channel = 10;

/** An arrowhead is 7 pixels long. The first track of a gutter stays clear of it. */
const HeadRoom = 12;
const TrackWidth = 5;
const TracksInLeastGutter = 2;

/** An arrow to a side path leaves this far below the top of its card. */
const Foot = 34;

/** Where the grid lies on the page. */
export interface Frame {
  readonly leftOf: (column: number) => number;
  readonly topOf: (row: Row) => number;
}

/** The course of an arrow through the grid. A gutter has the number of the column to its right. */
interface Course {
  /** From the card to the channel, or straight to the row of the target. */
  readonly first: Piece;
  readonly channel?: Piece;
  /** From the channel to the target. An arrow to a side path turns in the free cell instead. */
  readonly last?: Piece;
}

export interface Routes {
  /** The gap between two columns that all tracks need. */
  readonly gutter: number;
  /** The room that the channel above a row needs beyond `Channel`; undefined if no arrow runs there. */
  readonly extraAbove: (row: Row) => number | undefined;
  /** The corners of an arrow. */
  readonly pointsOf: (link: Link, frame: Frame) => readonly Point[];
}

/** Heights in the grid: the channel above a row, and then the row itself. */
const above = (row: number): number => 2 * row;
const at = (row: Row): number => 2 * row.index + 1;

const lastColumnOf = (rows: readonly Row[]): number =>
  Math.max(...rows.flatMap((row) => row.cells.map((cell) => cell.column)));

function courseOf({ kind, from, to }: Link, rows: readonly Row[]): Course | undefined {
  const key = kind === 'branch' ? `from ${from.step.id}` : `to ${to.step.id}`;
  const direct = (corridor: number): Course => ({ first: { corridor, from: at(from.row), to: at(to.row), key } });
  const through = (gutter: number, row: number): Required<Course> => ({
    first: { corridor: gutter, from: at(from.row), to: above(row), key },
    channel: { corridor: row, from: gutter, to: kind === 'branch' ? to.column - 1 : to.column, key },
    last: { corridor: to.column, from: above(row), to: at(to.row), key },
  });
  switch (kind) {
    case 'next':
      return undefined;
    case 'wrap':
      return through(lastColumnOf(rows.slice(from.row.index, to.row.index)) + 1, to.row.index);
    case 'branch': {
      const { first, channel } = through(from.column, to.row.index);
      return to.column > from.column ? direct(from.column) : { first, channel };
    }
    case 'rejoin': {
      const between = rows.slice(to.row.index + 1, from.row.index);
      // it goes round the cards in between, instead of passing just in front of their arrowheads
      const isBlocked = between.some((row) => row.cells.some((cell) => cell.column === to.column));
      if (isBlocked) return through(lastColumnOf([...between, from.row]) + 1, to.row.index + 1);
      return to.column > from.column ? direct(to.column) : through(from.column + 1, from.row.index);
    }
  }
}

/** Gives every arrow a track of its own in each gutter and channel. The host does the same in `ArrowRoutes`. */
export function routesOf(links: readonly Link[], rows: readonly Row[]): Routes {
  const courses = new Map(links.map((link) => [link, courseOf(link, rows)]));
  const bent = [...courses.values()].filter((course) => course !== undefined);
  const lanes = tracksOf(bent.flatMap(({ first, last }) => (last === undefined ? [first] : [first, last])));
  const levels = tracksOf(bent.flatMap(({ channel }) => channel ?? []));
  const gutter =
    Gutter + TrackWidth * Math.max(0, ...[...lanes.values()].map((lane) => lane + 1 - TracksInLeastGutter));

  const extraAbove = (row: Row): number | undefined => {
    const used = [...levels].filter(([piece]) => piece.corridor === row.index).map(([, level]) => level);
    return used.length === 0 ? undefined : TrackWidth * Math.max(...used);
  };

  const pointsOf = (link: Link, { leftOf, topOf }: Frame): readonly Point[] => {
    const { kind, from, to } = link;
    const xOf = (piece: Piece): number => leftOf(piece.corridor) - HeadRoom - TrackWidth * (lanes.get(piece) ?? 0);
    const side = { x: leftOf(from.column + 1) - gutter, y: topOf(from.row) + Anchor };
    const start = kind === 'branch' ? { x: leftOf(from.column), y: topOf(from.row) + Foot } : side;
    const end = { x: leftOf(to.column), y: topOf(to.row) + Anchor };
    const course = courses.get(link);
    if (course === undefined) return [start, end];
    const { first, channel, last } = course;
    const x = xOf(first);
    if (channel === undefined) return [start, { x, y: start.y }, { x, y: end.y }, end];
    const y = topOf(rows[channel.corridor] ?? to.row) - Channel - TrackWidth * (levels.get(channel) ?? 0);
    const lastX = last === undefined ? leftOf(to.column - 1) : xOf(last);
    return [start, { x, y: start.y }, { x, y }, { x: lastX, y }, { x: lastX, y: end.y }, end];
  };

  return { gutter, extraAbove, pointsOf };
}

export const svgPathOf = (points: readonly Point[]): string => `M${points.map(({ x, y }) => `${x},${y}`).join('L')}`;
