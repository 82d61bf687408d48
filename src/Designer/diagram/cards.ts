import type { IconName } from '../icons/Icon';

import { labelOf } from '../model/workflow';
import { localise } from '../words/locale';
import type { Actor } from './actors';
import { actorOf } from './actors';
import type { Chip } from './chips';
import { outcomeName } from './chips';
import type { PathStep } from './paths';
import { isFork } from './paths';
import type { Shape } from './shapes';
import { shapeOf, Slant } from './shapes';
import { LineHeight, NameFont, SmallFont, widthOf, wrapped } from './text';

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Its position counts from the upper left corner of its card. */
export interface PlacedChip extends Chip, Box {
  readonly lines: readonly string[];
}

export interface Card extends Box {
  readonly id: string;
  readonly number: string;
  readonly shape: Shape;
  readonly icon: IconName;
  readonly actor: Actor;
  readonly isException: boolean;
  readonly nameLines: readonly string[];
  readonly captionLines: readonly string[];
  /** The outcome of the straight arrow, where a reader cannot guess it. */
  readonly answer: string;
  /** The badge of a step that has a condition. */
  readonly conditionLines: readonly string[];
  readonly chips: readonly PlacedChip[];
}

export const CardPadding = { left: 8, right: 3, vertical: 4 };
export const ChipPadding = 6;
export const MinCardHeight = 44;
const ChipGap = 1;
const MaxCardLines = 6;
const MaxChipLines = 5;

/** The first line of a name begins after the icon. */
export const IconSize = 13;
export const IconIndent = IconSize + 3;

const NumberGap = 4;

/** The room that a step's number takes between the icon and the name. */
export const numberIndentOf = (number: string): number =>
  number === '' ? 0 : Math.ceil(widthOf(number, SmallFont)) + NumberGap;

const MaxConditionLines = 3;

export interface CardWords {
  readonly caption: string;
  /** Empty if the step is always done. */
  readonly condition: string;
}

export const textHeightOf = (card: Pick<Card, 'nameLines' | 'captionLines' | 'answer' | 'conditionLines'>): number =>
  (card.nameLines.length + card.captionLines.length + card.conditionLines.length + (card.answer === '' ? 0 : 1)) *
  LineHeight;

export interface CardSize {
  readonly width: number;
  /** Pixels that are added above and below the words, and between the chips. */
  readonly spacing: number;
}

/** A card at the origin, as high as its words need, with its chips stacked below it. */
export function cardOf(
  step: PathStep,
  words: CardWords,
  chips: readonly Chip[],
  size: CardSize,
  isGoal: boolean,
): Card {
  const { width, spacing } = size;
  const { id, number, activity, icon, isException } = step;
  const shape = shapeOf(activity, isGoal);
  const room = width - (shape === 'step' ? CardPadding.left + CardPadding.right : 2 * Slant);
  const texts = {
    nameLines: wrapped(localise(labelOf(activity)), NameFont, room, MaxCardLines, IconIndent + numberIndentOf(number)),
    captionLines: wrapped(words.caption, SmallFont, room, MaxCardLines),
    answer: wrapped(answerOf(step), SmallFont, room - 2 * ChipPadding, 1).join(''),
    conditionLines: wrapped(words.condition, SmallFont, room - ChipPadding, MaxConditionLines),
  };
  const height = Math.max(MinCardHeight, textHeightOf(texts) + 2 * (CardPadding.vertical + spacing));
  const stacked: PlacedChip[] = [];
  for (const chip of chips)
    stacked.push({ ...sizedChip(chip, width), y: fullHeight({ height, chips: stacked }) + ChipGap + spacing });
  return {
    id,
    number,
    shape,
    icon,
    actor: actorOf(activity),
    isException,
    ...texts,
    chips: stacked,
    x: 0,
    y: 0,
    width,
    height,
  };
}

/** Names the outcome of the straight arrow where a reader cannot guess it: after a question, or if it is not the first. */
function answerOf({ activity, straight, firstPort }: PathStep): string {
  if (straight === undefined || isFork(activity)) return '';
  return shapeOf(activity, false) === 'branch' || straight.port.id !== firstPort ? `${outcomeName(straight)} →` : '';
}

export function sizedChip(chip: Chip, maxWidth: number, maxLines = MaxChipLines): PlacedChip {
  const lines = wrapped(chip.text, SmallFont, maxWidth - 2 * ChipPadding, chip.details === undefined ? maxLines : 1);
  const textWidth = Math.max(0, ...lines.map((line) => widthOf(line, SmallFont)));
  // the user will click an unconnected outcome next, so its chip is larger
  const padding = chip.kind === 'free' ? 10 : 1;
  return {
    ...chip,
    lines,
    x: 0,
    y: 0,
    width: Math.ceil(textWidth) + 2 * ChipPadding,
    height: lines.length * LineHeight + padding,
  };
}

export const fullHeight = ({ height, chips }: Pick<Card, 'height' | 'chips'>): number =>
  Math.max(height, ...chips.map((chip) => chip.y + chip.height));
