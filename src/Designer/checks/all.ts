import type { Kinds } from '../model/kinds';
import type { Workflow } from '../model/workflow';
import type { Check, Problem } from './check';
import { workflowGraphOf } from './graph';
import { duplicateIds } from './duplicateIds';
import { idsInForm } from './idsInForm';
import { stepWithoutWho } from './stepWithoutWho';
import { unconnectedOutcome } from './unconnectedOutcome';
import { unreachableStep } from './unreachableStep';

/** These checks find unfinished edits at once, even without a connection. The host finds all other problems a moment later. */
export const checks: readonly Check[] = [duplicateIds, idsInForm, unconnectedOutcome, unreachableStep, stepWithoutWho];

const ids = new Set(checks.map((localCheck) => localCheck.id));
export const isLocal = (check: string | null): boolean => check !== null && ids.has(check);

export function problemsOf(workflow: Workflow, kinds: Kinds): readonly Problem[] {
  const graph = workflowGraphOf(workflow, kinds);
  return checks.flatMap((localCheck) => localCheck.find(graph));
}
