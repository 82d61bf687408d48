import type { Point } from '../model/workflow';
import { titleOf } from '../phases/order';
import type { Caption } from './captions';
import { hasConditionCaption } from './captions';
import type { Box, Card, PlacedChip } from './cards';
import { cardOf, fullHeight, sizedChip } from './cards';
import type { Chip } from './chips';
import { branchName, chipsOf } from './chips';
import type { Exit } from './exits';
import type { Cell, Link } from './grid';
import { gridOf } from './grid';
import type { PathTree } from './paths';
import type { Frame } from './routes';
import { Channel, Gutter, routesOf } from './routes';
import { Anchor } from './shapes';
import { LineHeight, NameFont, widthOf, wrapped } from './text';

/** The picture of a procedure, in pixels. See docs/developers/decisions/diagrams-are-laid-out-automatically.md. */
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
  readonly isException: boolean;
  readonly points: readonly Point[];
}

interface DiagramOptions {
  readonly width: number;
  /** Adds space in and around the cards. Without it, the longest procedure fits one screen. */
  readonly isSpacious?: boolean;
  readonly isUnfolded: (step: string) => boolean;
  readonly caption: Caption;
  /** The badge of a step that has a condition. By default it only says that there is one. */
  readonly condition?: Caption;
  readonly problemsOf?: (step: string) => readonly Chip[];
}

export const BandPadding = 8;
const BandFoot = 3;
const BandGap = 4;
const ExtraSpacing = 3;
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
  const spacing = options.isSpacious === true ? ExtraSpacing : 0;
  const hasTitleColumn = tree.hasPhases && width >= MinWidthForTitleColumn;
  const titleWidth = titleWidthOf(tree);
  const left = Gutter + (hasTitleColumn ? titleWidth + BandPadding : BandGap);
  const columns = Math.min(Columns.max, Math.max(Columns.min, Math.floor((width - left) / MinColumnWidth)));
  const { rows, links } = gridOf(tree, columns, options.isUnfolded);
  const routes = routesOf(links, rows);
  const columnWidth = Math.floor((width - left) / columns);
  const linked = new Set(links.map((link) => link.exit));
  const goal = tree.roots[0]?.at(-1);
  const cardFor = (cell: Cell): Card => {
    const { step } = cell;
    const problems = options.problemsOf?.(step.id) ?? [];
    const chips = [...chipsOf(cell, linked, tree), ...problems];
    const words = {
      caption: options.caption(step.activity),
      condition: (options.condition ?? hasConditionCaption)(step.activity),
    };
    return cardOf(step, words, chips, { width: columnWidth - routes.gutter, spacing }, step === goal);
  };

  const tops: number[] = [];
  const frame: Frame = { leftOf: (column) => left + column * columnWidth, topOf: (row) => tops[row.index] ?? 0 };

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
      const extra = routes.extraAbove(row);
      y += BandPadding + spacing + (extra ?? 0) + (extra !== undefined && y > top ? Channel : 0);
      tops[row.index] = y;
      const placed = row.cells.map((cell) => ({ ...cardFor(cell), x: frame.leftOf(cell.column), y }));
      cards.push(...placed);
      y += Math.max(...placed.map(fullHeight));
    }
    y = Math.max(y, titleBottom) + BandFoot + 2 * spacing;
    const steps = phase?.steps.map((step) => step.id) ?? [];
    bands.push({ titleLines, steps, x: BandGap, y: top, width: width - 2 * BandGap, height: y - top });
    y += BandGap + spacing;
  }

  const branches = links.filter((link) => link.kind === 'branch');
  const labelled = cards.map((card) => {
    const labels = branches
      .filter((link) => link.from.step.id === card.id)
      .map((link) => labelOn(link, card, frame, routes.gutter));
    return { ...card, chips: [...card.chips, ...labels] };
  });
  return {
    width,
    height: y - BandGap + spacing,
    bands,
    cards: labelled,
    arrows: links.map((link) => arrowOf(link, routes.pointsOf(link, frame))),
  };
}

/** The column of titles is as wide as their longest word. */
function titleWidthOf({ phases }: PathTree): number {
  const widths = phases.flatMap((phase) => titleOf(phase).split(' ')).map((word) => Math.ceil(widthOf(word, NameFont)));
  return Math.min(TitleWidth.max, Math.max(TitleWidth.min, ...widths));
}

/** The name of the outcome lies on its arrow, just before the side path. */
function labelOn({ exit, from, to }: Link, card: Card, { leftOf, topOf }: Frame, gutter: number): PlacedChip {
  const chip = sizedChip({ kind: 'branch', text: branchName(from.step, exit), exit }, card.width - Channel, 2);
  const x = leftOf(to.column) - gutter - chip.width;
  const y = topOf(to.row) + Anchor - chip.height / 2;
  return { ...chip, x: x - card.x, y: y - card.y };
}

function arrowOf({ kind, exit, from, to }: Link, points: readonly Point[]): Arrow {
  const isException = from.step.isException || to.step.isException;
  return { kind, exit, from: from.step.id, to: to.step.id, isException, points };
}
