import { actors } from '../diagram/actors';
import type { Box, Card, PlacedChip } from '../diagram/cards';
import { CardPadding, ChipPadding, IconIndent, IconSize, numberIndentOf, textHeightOf } from '../diagram/cards';
import type { Arrow, Band, Diagram } from '../diagram/diagram';
import { BandPadding } from '../diagram/diagram';
import { svgPathOf } from '../diagram/routes';
import { outlineOf } from '../diagram/shapes';
import type { Font } from '../diagram/text';
import { LineHeight, NameFont, SmallFont, fontFamily, widthOf } from '../diagram/text';
import { iconMarkupOf } from '../icons/Icon';
import type { Point } from '../model/workflow';

const escape = (value: string): string =>
  value.replace(
    /[&<>"']/g,
    (letter) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#39;' })[letter] ?? letter,
  );

/** A mark on a step: a border, and a short word in its corner. */
export interface Mark {
  readonly tone: 'now' | 'passed' | 'changed' | 'added' | 'removed' | 'missed' | 'target';
  readonly note?: string;
}
const tones = {
  now: ['#a4161a', '#fbeaea'],
  passed: ['#2b6a4b', '#e8f2ec'],
  changed: ['#8a5a00', '#fbf1dc'],
  added: ['#2b6a4b', '#e8f2ec'],
  removed: ['#a4161a', '#fbeaea'],
  missed: ['#8a5a00', '#fff'],
  target: ['#1d1b19', '#ffd166'],
} as const;

const Ink = '#1d1b19';
const Soft = '#5b5651';
const Baseline = 11;

/** The border and the background of a card without a mark. */
const shapes = {
  step: ['#bdb5ab', '#fff'],
  start: ['#bdb5ab', '#ece7e0'],
  branch: ['#8a5a00', '#fbf1dc'],
  fork: ['#41607f', '#dfe8f1'],
  join: ['#41607f', '#dfe8f1'],
  end: [Soft, '#ece7e0'],
  goal: ['#2b6a4b', '#fff'],
} as const;

type Attributes = Readonly<Record<string, string | number | undefined>>;

function element(name: string, attributes: Attributes, ...children: readonly string[]): string {
  const given = Object.entries(attributes).filter(([, value]) => value !== undefined);
  const written = given.map(([key, value]) => ` ${key}="${escape(`${value}`)}"`);
  return `<${name}${written.join('')}>${children.join('')}</${name}>`;
}

const rect = ({ x, y, width, height }: Box, style: Attributes): string =>
  element('rect', { x, y, width, height, ...style });

function text(lines: readonly string[], { x, y }: Point, font: Font, style: Attributes = {}): string {
  const shared = { x, 'font-size': font.size, 'font-weight': font.weight, ...style };
  return lines
    .map((line, row) => element('text', { ...shared, y: y + Baseline + row * LineHeight }, escape(line)))
    .join('');
}

/** Draws a diagram as a standalone picture on white. */
export function svgOf(diagram: Diagram, title: string, marks: ReadonlyMap<string, Mark> = new Map()): string {
  const { width, height } = diagram;
  const size = { width, height, viewBox: `0 0 ${width} ${height}` };
  const tip = { id: 'tip', refX: 5, refY: 2.5, markerWidth: 5, markerHeight: 5 };
  return element(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', ...size, 'font-family': fontFamily, fill: Ink, role: 'img' },
    element('title', {}, escape(title)),
    element('marker', tip, element('path', { d: 'M0,0L5,2.5L0,5z', fill: Soft })),
    element('rect', { width, height, fill: '#fff' }),
    ...diagram.bands.map(bandSvg),
    ...diagram.arrows.map(arrowSvg),
    ...diagram.cards.map((card) => cardSvg(card, marks.get(card.id))),
  );
}

const bandSvg = (band: Band): string =>
  rect(band, { rx: 8, fill: '#f6f3ee' }) +
  text(band.titleLines, { x: band.x + ChipPadding, y: band.y + BandPadding }, NameFont);

const arrowSvg = ({ points, isException }: Arrow): string =>
  element('path', {
    d: svgPathOf(points),
    fill: 'none',
    stroke: Soft,
    'stroke-width': 1.4,
    'stroke-dasharray': isException ? '4 3' : undefined,
    'marker-end': 'url(#tip)',
  });

function cardSvg(card: Card, mark: Mark | undefined): string {
  const { width, height, nameLines, captionLines } = card;
  const [stroke, fill] = mark === undefined ? shapes[card.shape] : tones[mark.tone];
  const isStep = card.shape === 'step';
  const x = isStep ? CardPadding.left : width / 2;
  const y = (height - textHeightOf(card)) / 2;
  const anchor = { 'text-anchor': isStep ? 'start' : 'middle' };
  const indent = IconIndent + numberIndentOf(card.number);
  const [firstLine = '', ...otherLines] = nameLines;
  const iconX = isStep ? x : x - (widthOf(firstLine, NameFont) + indent) / 2;
  const small = [...captionLines, ...card.conditionLines, ...(card.answer === '' ? [] : [card.answer])];
  const border = { fill, stroke, 'stroke-width': mark === undefined ? 1 : 2 };
  const points = outlineOf(card.shape, width, height);
  const face = element(
    'g',
    { 'data-step': card.id },
    points === undefined
      ? element('rect', { width, height, rx: isStep ? 5 : 16, ...border })
      : element('polygon', { points, ...border }),
    isStep ? element('rect', { width: 4, height, rx: 2, fill: actors[card.actor].colour }) : '',
    mark?.note ? cornerSvg(mark.note, width, stroke) : '',
    iconSvg(card, { x: iconX, y }),
    card.number === '' ? '' : text([card.number], { x: iconX + IconIndent, y }, SmallFont, { fill: Soft }),
    text([firstLine], { x: iconX + indent, y }, NameFont),
    text(otherLines, { x, y: y + LineHeight }, NameFont, anchor),
    text(small, { x, y: y + nameLines.length * LineHeight }, SmallFont, { ...anchor, fill: Soft }),
  );
  const chips = card.chips.map((chip) => chipSvg(chip, card.id));
  return element('g', { transform: `translate(${card.x},${card.y})` }, face, ...chips);
}

function iconSvg({ icon, shape, actor }: Card, { x, y }: Point): string {
  const style = { fill: 'none', stroke: shape === 'step' ? actors[actor].colour : Ink, 'stroke-width': 2 };
  return element('g', { transform: `translate(${x},${y}) scale(${IconSize / 24})`, ...style }, iconMarkupOf(icon));
}

function cornerSvg(words: string, cardWidth: number, colour: string): string {
  const width = Math.ceil(widthOf(words, SmallFont)) + ChipPadding;
  const box = { x: cardWidth - width - ChipPadding, y: -8, width, height: 12 };
  const start = { x: box.x + ChipPadding / 2, y: box.y - 1 };
  return rect(box, { rx: 6, fill: '#fff' }) + text([words], start, SmallFont, { fill: colour });
}

function chipSvg(chip: PlacedChip, step: string): string {
  const folds = chip.kind === 'fold' || chip.kind === 'unfold';
  const y = chip.y + (chip.height - chip.lines.length * LineHeight) / 2;
  return element(
    'g',
    { 'data-folds': folds ? step : undefined, 'data-leads-to': chip.exit?.targets[0], cursor: 'pointer' },
    element('title', {}, escape(chip.details ?? chip.text)),
    rect(chip, { rx: 8, fill: '#e8e2d9' }),
    text(chip.lines, { x: chip.x + ChipPadding, y }, SmallFont, { fill: Soft }),
  );
}
