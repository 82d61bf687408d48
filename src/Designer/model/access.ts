import type { JsonObject } from './json';
import { isObject, objectOf, stringsOf, withValueAt } from './json';

/** The access settings (`circle`) are keyed by step id: `knows` gives extra access during a step, and `sees` limits what the step's assignees can read. */
export function renameStepInAccess(procedure: JsonObject, from: string, to: string): JsonObject {
  const renamed = (id: string): string => (id === from ? to : id);
  let result = procedure;
  for (const part of ['knows', 'sees']) {
    const byStep = objectOf(procedure['circle'])[part];
    if (!isObject(byStep)) continue;
    const entries = Object.entries(byStep).map(
      ([step, list]) => [renamed(step), stringsOf(list).map(renamed)] as const,
    );
    result = withValueAt(result, ['circle', part], Object.fromEntries(entries));
  }
  return result;
}
