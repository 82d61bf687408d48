import { isControl, isEnd } from '../icons/kinds';
import type { Activity } from '../model/workflow';

/** `goal` is the end of the main path. */
export type Shape = 'step' | 'start' | 'branch' | 'fork' | 'join' | 'end' | 'goal';

/** How far a slanted side leans in. */
export const Slant = 8;

/** Arrows leave and arrive this far below the top of a card. */
export const Anchor = 22;

const controlShapes: Readonly<Record<string, Shape>> = {
  'Elsa.FlowDecision': 'branch',
  'Elsa.FlowSwitch': 'branch',
  'Elsa.FlowFork': 'fork',
  'Elsa.FlowJoin': 'join',
};

export function shapeOf({ type }: Activity, isGoal: boolean): Shape {
  if (isEnd(type)) return isGoal ? 'goal' : 'end';
  return controlShapes[type] ?? (isControl(type) ? 'start' : 'step');
}

/**
 * The corners of a shape that is not a rectangle, as SVG writes them. A branch has two points, like a diamond. A fork
 * widens to the right,
 * and a join narrows.
 */
export function outlineOf(shape: Shape, width: number, height: number): string | undefined {
  const right = width - Slant;
  const low = height - Slant;
  const outlines: Partial<Record<Shape, string>> = {
    branch: `0,${Anchor} ${Slant},0 ${right},0 ${width},${Anchor} ${right},${height} ${Slant},${height}`,
    fork: `0,${Slant} ${width},0 ${width},${height} 0,${low}`,
    join: `0,0 ${width},${Slant} ${width},${low} 0,${height}`,
  };
  return outlines[shape];
}
