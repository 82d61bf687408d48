import { isControl, isEnd } from '../icons/kinds';
import type { Activity } from '../model/workflow';
import { labelOf } from '../model/workflow';
import { localise } from '../words/locale';
import type { Actor } from './actors';
import { actorOf } from './actors';
import type { Chip } from './chips';
import { outcomeName } from './chips';
import type { PathStep } from './paths';
import { isFork } from './paths';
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
  /** `goal` is the end of the main path. */
  readonly shape: 'step' | 'control' | 'end' | 'goal';
  readonly actor: Actor;
  readonly isSide: boolean;
  readonly nameLines: readonly string[];
  readonly captionLines: readonly string[];
  readonly chips: readonly PlacedChip[];
}

export const CardPadding = { left: 8, right: 3, vertical: 4 };
export const ChipPadding = 6;
export const MinCardHeight = 44;
const ChipGap = 1;
const MaxCardLines = 6;
const MaxChipLines = 5;

const signs: Readonly<Record<string, string>> = { 'Elsa.FlowDecision': '◇ ', 'Elsa.FlowSwitch': '◇ ' };

/** A card at the origin, as high as its words need, with its chips stacked below it. */
export function cardOf(step: PathStep, caption: string, chips: readonly Chip[], width: number, isGoal: boolean): Card {
  const { id, number, activity } = step;
  const room = width - CardPadding.left - CardPadding.right;
  const nameLines = wrapped((signs[activity.type] ?? '') + localise(labelOf(activity)), NameFont, room, MaxCardLines);
  const captionLines = [
    ...wrapped(caption, SmallFont, room, MaxCardLines),
    ...wrapped(answerOf(step), SmallFont, room, 1),
  ];
  const textHeight = (nameLines.length + captionLines.length) * LineHeight;
  const height = Math.max(MinCardHeight, textHeight + 2 * CardPadding.vertical);
  const stacked: PlacedChip[] = [];
  for (const chip of chips)
    stacked.push({ ...sizedChip(chip, width), y: fullHeight({ height, chips: stacked }) + ChipGap });
  return {
    id,
    number,
    shape: shapeOf(activity, isGoal),
    actor: actorOf(activity),
    isSide: step.owner !== undefined,
    nameLines,
    captionLines,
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
  return activity.type in signs || straight.port.id !== firstPort ? `→ ${outcomeName(straight)}` : '';
}

function shapeOf(step: Activity, isGoal: boolean): Card['shape'] {
  if (isEnd(step.type)) return isGoal ? 'goal' : 'end';
  return isControl(step.type) ? 'control' : 'step';
}

export function sizedChip(chip: Chip, maxWidth: number, maxLines = MaxChipLines): PlacedChip {
  const lines = wrapped(chip.text, SmallFont, maxWidth - 2 * ChipPadding, chip.details === undefined ? maxLines : 1);
  const textWidth = Math.max(0, ...lines.map((line) => widthOf(line, SmallFont)));
  // a free outcome is the next thing to press, so it is larger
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
