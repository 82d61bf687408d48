import type { Text } from '../model/text';
import { text } from '../model/text';
import { labelOf } from '../model/workflow';
import type { WorkflowGraph, Step } from './graph';

/** A problem of a workflow. Its step (null for the procedure itself) and JSON path let a click lead to the field. Errors block publishing. */
export interface Problem {
  readonly check: string;
  readonly severity: 'error' | 'warning';
  readonly node: string | null;
  readonly path: string;
  readonly text: Text;
}

/** The host has the same check, and many more. Tests compare both with tests/Examples/checks. */
export interface Check {
  readonly id: string;
  readonly find: (graph: WorkflowGraph) => readonly Problem[];
}

type Finding = Omit<Problem, 'check'>;

export const check = (id: string, find: (graph: WorkflowGraph) => readonly Finding[]): Check => ({
  id,
  find: (graph) => find(graph).map((found) => ({ check: id, ...found })),
});

export const error = (node: string | null, path: string, vi: string, en: string): Finding => ({
  severity: 'error',
  node,
  path,
  text: text(vi, en),
});

/** The name of a step in both languages, for the text of a problem. */
export const nameOf = (step: Step): { readonly vi: string; readonly en: string } => {
  const label = labelOf(step.activity);
  return { vi: label.vi, en: label.en ?? label.vi };
};
