import { StepSize } from '../positions/layout';
import type { Point } from '../model/workflow';

/** The room for one card, including the gap to the next. */
export const ColumnWidth = StepSize.width + 72;
export const RowHeight = 190;
const MaxSpread = 4;

/** A step's position in Elsa, and how many columns and rows of cards it takes with its nested steps. */
interface Spot {
  readonly at: Point;
  readonly columns: number;
  readonly rows: number;
}

/** Whether a workflow runs from left to right, as Elsa's do. */
export function runsAcross(lines: readonly (readonly [Point, Point])[]): boolean {
  const [x, y] = lines.reduce(
    ([across, down], [from, to]) => [across + Math.abs(to.x - from.x), down + Math.abs(to.y - from.y)],
    [0, 0],
  );
  return x > y;
}

/**
 * Computes positions that keep the arrangement of Elsa's workflow. A workflow that ran from left to right now runs from top to bottom,
 * because lines leave a card at its bottom. Our cards are larger than Elsa's boxes, so the workflow is stretched, up to `MaxSpread` times.
 * Cards that still overlap are pushed to the right.
 */
export function computePositions(spots: readonly Spot[], across: boolean): readonly Point[] {
  const turned = spots.map(({ at }) => (across ? { x: at.y, y: at.x } : at));
  const pairs = turned
    .flatMap((point, index) =>
      turned.slice(index + 1).map((other) => ({ x: Math.abs(point.x - other.x), y: Math.abs(point.y - other.y) })),
    )
    .filter(({ x, y }) => x < ColumnWidth && y < RowHeight && x + y > 0);
  const stretchFactor = (size: number, gaps: readonly number[]): number =>
    Math.min(MaxSpread, Math.max(1, ...gaps.map((gap) => size / gap)));
  const [scaleX, scaleY] = [
    stretchFactor(
      ColumnWidth,
      pairs.filter(({ x, y }) => x / ColumnWidth > y / RowHeight).map(({ x }) => x),
    ),
    stretchFactor(
      RowHeight,
      pairs.filter(({ x, y }) => x / ColumnWidth <= y / RowHeight).map(({ y }) => y),
    ),
  ];
  // the steps that were nested in a step take the rows under it
  const nestedHeightAbove = (y: number): number =>
    spots.reduce((sum, spot, index) => ((turned[index]?.y ?? 0) < y ? sum + (spot.rows - 1) * RowHeight : sum), 0);
  const taken: Point[] = [];
  return turned.map(({ x, y }) => {
    const place = { x: Math.round(x * scaleX), y: Math.round(y * scaleY + nestedHeightAbove(y)) };
    while (
      taken.some((other) => Math.abs(other.x - place.x) < StepSize.width && Math.abs(other.y - place.y) < RowHeight / 2)
    )
      place.x += ColumnWidth;
    taken.push(place);
    return place;
  });
}
