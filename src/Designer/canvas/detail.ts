import type { ReactFlowState } from '@xyflow/react';

/** How much the canvas shows: whole cards, cards with only their names, or the overview in place of the cards. */
export type Detail = 'cards' | 'names' | 'overview';

/** The zoom below which the small print of a card cannot be read, and the one below which its name cannot. */
const NamesBelow = 0.5;
const OverviewBelow = 0.36;

/** Zooming further out would show nothing new, and one step inwards leaves the overview. */
export const LeastZoom = 0.31;

export function detailOf({ transform: [, , zoom] }: ReactFlowState): Detail {
  if (zoom < OverviewBelow) return 'overview';
  return zoom < NamesBelow ? 'names' : 'cards';
}
