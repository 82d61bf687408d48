import type { StepKind } from '../model/kinds';
import type { Text } from '../model/text';
import type { IconName } from './Icon';
import { iconNamed } from './Icon';

/** The palette's groups, in the order in which a procedure is thought of. */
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

/** Small cards: they say where the way goes, nobody works there. */
export const isControl = (type: string): boolean => type.startsWith('Elsa.');
