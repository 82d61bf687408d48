import { objectOf, stringOf, withValueAt } from './json';
import type { Text } from './text';
import { textOf } from './text';
import type { Activity, Workflow } from './workflow';
import { activitiesOf } from './workflow';

export const PhasePath = ['metadata', 'phase'];

/** The name of the phase that begins at this step. */
export function phaseAt(step: Activity): Text | undefined {
  const name = textOf(objectOf(step.metadata)['phase']);
  return name.vi.trim() === '' ? undefined : name;
}

export const withPhase = (step: Activity, name: Text | undefined): Activity =>
  withValueAt(step, PhasePath, name && { ...name });

export const hasPhases = (workflow: Workflow): boolean =>
  activitiesOf(workflow).some((step) => phaseAt(step) !== undefined);

/** The port by which the main path leaves this step; empty when nobody has chosen one. */
export const mainPortOf = (step: Activity): string => stringOf(objectOf(step.metadata)['mainWay']);
