import { isControl } from '../icons/kinds';
import type { Port, StepKind } from '../model/kinds';
import { Overdue, portsOf } from '../model/kinds';
import type { Activity, Point } from '../model/workflow';
import { labelOf, positionOf } from '../model/workflow';
import { words } from '../words/say';
import type { Caption } from './caption';

/** The sizes of a card are computed before it is drawn. So layout, lines and printed pictures need no browser. */
export interface Card {
  readonly width: number;
  readonly height: number;
  readonly ports: readonly Port[];
  readonly overdue: boolean;
  /** The height above the ports. */
  readonly face: number;
  /** The words of the card, broken into lines. */
  readonly nameLines: readonly string[];
  readonly captionLines: readonly string[];
  readonly portLines: readonly (readonly string[])[];
}

/** The width of cards in drawings that are older than the designer. A wider card grows equally to both sides. */
export const Base = 260;
const PortWidth = 104;
const Padding = 26;
/** The line with the kind of the step, and the room around the words. */
const Frame = 36;

/** The height of a line and the mean width of a letter, in the widest common font. */
export const Fonts = {
  name: { line: 17, letter: 9 },
  caption: { line: 15, letter: 6.8 },
  port: { line: 13, letter: 6.5 },
};

/** A card is as high as its words need. */
export function cardOf(activity: Activity, kind: StepKind | undefined, { who, time }: Caption): Card {
  const all = portsOf(activity, kind);
  const ports = all.filter((port) => port.kind !== 'overdue');
  const named = isPlain({ ports }) ? [] : ports;
  const width = Math.max(Base, named.length * PortWidth);
  const nameLines = wrapped(words(labelOf(activity)), (width - Padding) / Fonts.name.letter);
  const captionLines = [who, time].flatMap((part) => wrapped(part, (width - Padding) / Fonts.caption.letter));
  const portLines = named.map((port) =>
    wrapped(words(port.label) || port.id, (width / named.length - Padding) / Fonts.port.letter),
  );
  const captionRows = Math.max(captionLines.length, isControl(activity.type) ? 0 : 1);
  const face = Frame + nameLines.length * Fonts.name.line + captionRows * Fonts.caption.line;
  const portRows = Math.max(2, ...portLines.map((lines) => lines.length));
  const height = face + (named.length === 0 ? 0 : 8 + portRows * Fonts.port.line);
  return {
    width,
    height,
    face,
    ports,
    overdue: all.some((port) => port.id === Overdue),
    nameLines,
    captionLines,
    portLines,
  };
}

/** Breaks words into lines of at most so many letters. A longer word is broken too. */
function wrapped(value: string, letters: number): readonly string[] {
  const lines: string[] = [];
  for (const word of value.match(new RegExp(`\\S{1,${Math.floor(letters)}}`, 'gu')) ?? []) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length + 1 <= letters) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(word);
  }
  return lines;
}

/** The card has only one exit, which needs no label. */
export const isPlain = (card: Pick<Card, 'ports'>): boolean =>
  card.ports.length === 0 || (card.ports.length === 1 && card.ports[0]?.kind === 'on');

/** The middle of the card's upper edge, which stays when the card grows. */
export const topOf = (activity: Activity): Point => {
  const { x, y } = positionOf(activity);
  return { x: x + Base / 2, y };
};

/** Where lines leave and arrive, from the card's upper left corner. */
export function portPlace(card: Card, port: string): Point {
  if (port === Overdue) return { x: card.width, y: 30 };
  const index = card.ports.findIndex((each) => each.id === port);
  if (index < 0) return { x: card.width / 2, y: card.height };
  return { x: (card.width / card.ports.length) * (index + 0.5), y: card.height };
}
