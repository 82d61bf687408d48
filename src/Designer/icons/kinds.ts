import type { StepKind } from '../model/kinds';
import type { Text } from '../model/text';
import type { IconName } from './Icon';
import { iconNamed } from './Icon';

/** The groups of the palette. */
type Group = 'people' | 'system' | 'ways' | 'bounds';
export const groups: readonly { readonly id: Group; readonly label: Text }[] = [
  { id: 'people', label: { vi: 'Người làm', en: 'People' } },
  { id: 'system', label: { vi: 'Tự động', en: 'By itself' } },
  { id: 'ways', label: { vi: 'Rẽ và gặp', en: 'Ways' } },
  { id: 'bounds', label: { vi: 'Bắt đầu, kết thúc', en: 'Start and end' } },
];

export const iconOf = (kind: StepKind | undefined): IconName => iconNamed(kind?.icon ?? '');

export function groupOf(kind: StepKind): Group {
  if (kind.isHuman) return 'people';
  if (kind.isStart || kind.isTerminal) return 'bounds';
  return kind.type.startsWith('Elsa.') ? 'ways' : 'system';
}

/** Control steps only direct the case, and nobody works on them. They get small cards. */
export const isControl = (type: string): boolean => type.startsWith('Elsa.');
