import { objectOf, withValueAt } from './json';
import type { Workflow } from './workflow';
import { activitiesOf, positionOf } from './workflow';

/** The automatic layout stores a checksum of its positions. The checksum shows whether another editor has moved a card since. */
export function checksumOf(workflow: Workflow): number {
  const positions = activitiesOf(workflow).map(positionOf);
  return positions.reduce((sum, { x, y }) => sum + 31 * x + y, 0);
}

/** Undefined if the automatic layout has never placed the cards. */
export function storedChecksumOf(workflow: Workflow): number | undefined {
  const stored = objectOf(workflow.root['metadata'])['arranged'];
  return typeof stored === 'number' ? stored : undefined;
}

const Path = ['root', 'metadata', 'arranged'];

export const placedByLayout = (workflow: Workflow): Workflow => withValueAt(workflow, Path, checksumOf(workflow));

/** The size of every card in Elsa Studio. */
const Card = { width: 260, height: 72 };

export function hasOverlap(workflow: Workflow): boolean {
  const positions = activitiesOf(workflow).map(positionOf);
  return positions.some(({ x, y }, index) =>
    positions
      .slice(0, index)
      .some((other) => Math.abs(other.x - x) < Card.width && Math.abs(other.y - y) < Card.height),
  );
}
