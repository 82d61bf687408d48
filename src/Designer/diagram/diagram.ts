import type { Point } from '../model/workflow';
import { titleOf } from '../phases/order';
import type { Caption } from './captions';
import type { Box, Card, PlacedChip } from './cards';
import { cardOf, fullHeight, sizedChip } from './cards';
import type { Chip } from './chips';
import { chipsOf, outcomeName } from './chips';
import type { Exit } from './exits';
import type { Cell, Link } from './grid';
import { gridOf } from './grid';
import type { PathTree } from './paths';
import type { Frame } from './routes';
import { Anchor, Channel, channelOf, Gutter, routeOf } from './routes';
import { LineHeight, NameFont, widthOf, wrapped } from './text';

/** The picture of a procedure, in pixels. See docs/developers/decisions/one-drawing.md. */
export interface Diagram {
  readonly width: number;
  readonly height: number;
  readonly bands: readonly Band[];
  readonly cards: readonly Card[];
  readonly arrows: readonly Arrow[];
}

export interface Band extends Box {
  readonly titleLines: readonly string[];
  readonly steps: readonly string[];
}

export interface Arrow {
  readonly kind: Link['kind'];
  readonly from: string;
  readonly to: string;
  readonly exit: Exit;
  readonly isSide: boolean;
  readonly points: readonly Point[];
}

interface DiagramOptions {
  readonly width: number;
  readonly isUnfolded: (step: string) => boolean;
  readonly caption: Caption;
  readonly problemsOf?: (step: string) => readonly Chip[];
}

export const BandPadding = 8;
const BandFoot = 3;
const BandGap = 4;
/** Leaves room for the toolbar of a card in the first row. */
const Top = 12;
const TitleWidth = { min: 74, max: 130 };
/** In a narrower diagram, the title of a phase is above its cards. */
const MinWidthForTitleColumn = 800;
const MinColumnWidth = 164;
const MinWidth = 300;
const Columns = { min: 2, max: 8 };

export function diagramOf(tree: PathTree, options: DiagramOptions): Diagram {
  const width = Math.max(MinWidth, Math.floor(options.width));
  const hasTitleColumn = tree.hasPhases && width >= MinWidthForTitleColumn;
  const titleWidth = titleWidthOf(tree);
  const left = Gutter + (hasTitleColumn ? titleWidth + BandPadding : BandGap);
  const columns = Math.min(Columns.max, Math.max(Columns.min, Math.floor((width - left) / MinColumnWidth)));
  const columnWidth = Math.floor((width - left) / columns);
  const { rows, links } = gridOf(tree, columns, options.isUnfolded);

  const linked = new Set(links.map((link) => link.exit));
  const goal = tree.roots[0]?.at(-1);
  const cardFor = (cell: Cell): Card => {
    const { step } = cell;
    const problems = options.problemsOf?.(step.id) ?? [];
    const chips = [...chipsOf(cell, linked, tree), ...problems];
    return cardOf(step, options.caption(step.activity), chips, columnWidth - Gutter, step === goal);
  };

  const tops: number[] = [];
  const frame: Frame = { rows, leftOf: (column) => left + column * columnWidth, topOf: (row) => tops[row.index] ?? 0 };
  const channels = new Set(links.map(channelOf));
  const bands: Band[] = [];
  const cards: Card[] = [];
  let y = Top;
  for (const band of new Set(rows.map((row) => row.band))) {
    const phase = tree.phases[band];
    const title = phase !== undefined && (tree.hasPhases || band > 0) ? titleOf(phase) : '';
    const titleLines = wrapped(title, NameFont, hasTitleColumn ? titleWidth : columnWidth);
    const top = y;
    const titleBottom = top + BandPadding + titleLines.length * LineHeight;
    if (!hasTitleColumn && title !== '') y = titleBottom;
    for (const row of rows.filter((candidate) => candidate.band === band)) {
      // the channel above a band's first row is the gap between the bands
      y += BandPadding + (channels.has(row) && y > top ? Channel : 0);
      tops[row.index] = y;
      const placed = row.cells.map((cell) => ({ ...cardFor(cell), x: frame.leftOf(cell.column), y }));
      cards.push(...placed);
      y += Math.max(...placed.map(fullHeight));
    }
    y = Math.max(y, titleBottom) + BandFoot;
    const steps = phase?.steps.map((step) => step.id) ?? [];
    bands.push({ titleLines, steps, x: BandGap, y: top, width: width - 2 * BandGap, height: y - top });
    y += BandGap;
  }

  const branches = links.filter((link) => link.kind === 'branch');
  const labelled = cards.map((card) => {
    const labels = branches.filter((link) => link.from.step.id === card.id).map((link) => labelOn(link, card, frame));
    return { ...card, chips: [...card.chips, ...labels] };
  });
  return { width, height: y - BandGap, bands, cards: labelled, arrows: links.map((link) => arrowOf(link, frame)) };
}

/** The column of titles is as wide as their longest word. */
function titleWidthOf({ phases }: PathTree): number {
  const widths = phases.flatMap((phase) => titleOf(phase).split(' ')).map((word) => Math.ceil(widthOf(word, NameFont)));
  return Math.min(TitleWidth.max, Math.max(TitleWidth.min, ...widths));
}

/** The name of the outcome lies on its arrow, just before the side path. */
function labelOn({ exit, to }: Link, card: Card, { leftOf, topOf }: Frame): PlacedChip {
  const chip = sizedChip({ kind: 'branch', text: outcomeName(exit), exit }, card.width - Channel, 2);
  const x = leftOf(to.column) - Gutter - chip.width;
  const y = topOf(to.row) + Anchor - chip.height / 2;
  return { ...chip, x: x - card.x, y: y - card.y };
}

function arrowOf(link: Link, frame: Frame): Arrow {
  const { kind, exit, from, to } = link;
  const isSide = from.step.owner !== undefined || to.step.owner !== undefined;
  return { kind, exit, from: from.step.id, to: to.step.id, isSide, points: routeOf(link, frame) };
}
