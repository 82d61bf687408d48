import type { StepKind } from '../model/kinds';
import { InParallel } from '../model/parallel';
import type { Text } from '../model/text';
import type { IconName } from './Icon';
import { iconNamed } from './Icon';

/** The groups of the palette. */
type Group = 'common' | 'people' | 'system' | 'branches' | 'bounds';
export const groups: readonly { readonly id: Group; readonly label: Text }[] = [
  { id: 'common', label: { vi: 'Hay dùng', en: 'Common' } },
  { id: 'people', label: { vi: 'Người làm', en: 'Manual' } },
  { id: 'system', label: { vi: 'Tự động', en: 'Automatic' } },
  { id: 'branches', label: { vi: 'Rẽ và gặp', en: 'Branches' } },
  { id: 'bounds', label: { vi: 'Bắt đầu, kết thúc', en: 'Start and end' } },
];

export const iconOf = (kind: StepKind | undefined): IconName => iconNamed(kind?.icon ?? '');

const common = [
  'Procedures.Task',
  'Procedures.Approval',
  'Procedures.Vote',
  'Procedures.Document',
  'Elsa.FlowDecision',
  'Elsa.Finish',
  InParallel,
];

export function groupOf(kind: StepKind): Group {
  if (common.includes(kind.type)) return 'common';
  if (kind.isHuman) return 'people';
  if (kind.isStart || kind.isTerminal) return 'bounds';
  return kind.type.startsWith('Elsa.') ? 'branches' : 'system';
}

/** Control steps only direct the case, and nobody works on them. They get small cards. */
export const isControl = (type: string): boolean => type.startsWith('Elsa.');

export const isEnd = (type: string): boolean => type === 'Elsa.Finish' || type === 'Elsa.End';
