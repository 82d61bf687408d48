import { isEnd } from '../icons/kinds';
import { labelOf } from '../model/workflow';
import { formatCount, localise, t } from '../words/locale';
import type { Exit } from './exits';
import type { Cell } from './grid';
import type { Branch, PathStep, PathTree } from './paths';
import { isFork, stepsOn } from './paths';

/** A small label of a card. A `branch` chip lies on the arrow to a side path, and the others are under the card. */
export interface Chip {
  readonly kind: 'unfold' | 'fold' | 'jump' | 'free' | 'branch' | 'problem';
  readonly text: string;
  /** The full text of a chip that is cut to one line. */
  readonly details?: string;
  /** Where the inspector opens for a problem. */
  readonly field?: string;
  readonly exit?: Exit | undefined;
}

export const outcomeName = ({ port }: Exit): string => localise(port.label) || port.id;

/** The label on the arrow to a side path. The branch of a fork needs no name of its own. */
export function branchName(step: PathStep, exit: Exit): string {
  const isUnnamed = isFork(step.activity) && outcomeName(exit) === exit.port.id;
  return isUnnamed ? t('cùng lúc', 'in parallel') : outcomeName(exit);
}

/** The chips under a card, for those of its exits that have no arrow. */
export function chipsOf(cell: Cell, arrows: ReadonlySet<Exit>, tree: PathTree): readonly Chip[] {
  const { step } = cell;
  const free = step.free.map((exit): Chip => {
    const name =
      exit.port.kind === 'on' && step.free.length === 1 ? t('Bước tiếp theo', 'Next step') : outcomeName(exit);
    return { kind: 'free', text: `+ ${name}`, exit };
  });
  const empty = step.empty.map((exit): Chip => ({
    kind: 'free',
    text: t('+ Việc song song', '+ Parallel step'),
    exit,
  }));
  const jumps = step.jumps
    .filter((exit) => !arrows.has(exit) && !step.empty.includes(exit))
    .map((exit) => ({ kind: 'jump' as const, text: jumpText(step, exit, tree, nameWithNumber), exit }));
  // the last step of a parallel branch always shows where the case goes on
  const onward = jumps.filter(({ exit }) => step.straight === undefined && exit.port.id === step.firstPort);
  return [...free, ...empty, ...onward, ...foldable(cell, jumps.slice(onward.length), tree)];
}

function foldable(
  { step, isUnfolded }: Cell,
  jumps: readonly (Chip & { readonly exit: Exit })[],
  tree: PathTree,
): readonly Chip[] {
  const texts = [...step.branches.map(branchText), ...jumps.map((jump) => jump.text)];
  const details = texts.join('\n');
  const [jump] = jumps;
  if (texts.length === 0 || step.owner !== undefined || isFork(step.activity)) return jumps;
  if (texts.length === 1 && jump !== undefined)
    return [isUnfolded ? jump : { ...jump, text: jumpText(step, jump.exit, tree, numberOnly), details }];
  if (isUnfolded) return [{ kind: 'fold', text: t('− Thu gọn', '− Collapse') }, ...jumps];
  const summary = texts.length === 1 ? details : t(`↳ ${texts.length} lối khác`, `↳ ${texts.length} other paths`);
  return [{ kind: 'unfold', text: summary, details }];
}

const nameWithNumber = (step: PathStep): string => `${localise(labelOf(step.activity))} (${step.number})`;
const numberOnly = (step: PathStep): string =>
  isEnd(step.activity.type) ? t('kết thúc', 'ends') : t(`đến ${step.number}`, `to ${step.number}`);

function branchText({ exit, path }: Branch): string {
  const count = stepsOn(path).filter((step) => !isEnd(step.activity.type)).length;
  const steps = formatCount(count, 'bước', 'step');
  return `↳ ${outcomeName(exit)}: ${count === 0 ? t('kết thúc', 'ends') : steps}`;
}

function jumpText(from: PathStep, exit: Exit, tree: PathTree, nameOf: (target: PathStep) => string): string {
  const targets = exit.targets.flatMap((id) => tree.steps.get(id) ?? []);
  const [target] = targets;
  const outcome = exit.port.id === 'Done' ? '' : `${outcomeName(exit)}: `;
  if (target === undefined || targets.length > 1)
    return `↩ ${outcome}${t('về bước', 'back to step')} ${targets.map((step) => step.number).join(', ')}`;
  if (target === from) return `↻ ${outcomeName(exit)}`;
  const isEarlier = target.owner === undefined && parseInt(target.number) <= parseInt(from.number);
  const arrow = exit.line === undefined || isEarlier ? '↩' : '↳';
  return `${arrow} ${outcome}${nameOf(target)}`;
}
