import type { Concurrency, Exit } from './foreignSteps';
import { takesOneFlow, isJoin, sideTimerOf } from './foreignSteps';

type Flow = Exit & { readonly from: Element; readonly to: Element };

interface Branches {
  readonly concurrencyOf: (node: Element) => Concurrency;
  /** True if each flow into the node comes from another branch of one fork. */
  readonly closesFork: (node: Element) => boolean;
}

/** Finds out which nodes of a process a case can reach while another of its branches runs. */
export function branchesOf(nodes: readonly Element[], flows: readonly Flow[]): Branches {
  const exits = new Map(nodes.map((node) => [node, flows.filter((flow) => flow.from === node)]));
  const entries = new Map(nodes.map((node) => [node, flows.filter((flow) => flow.to === node)]));
  const exitsOf = (node: Element): readonly Flow[] => exits.get(node) ?? [];
  const entriesOf = (node: Element): readonly Flow[] => entries.get(node) ?? [];
  const joins = nodes.filter((node) => isJoin(node, entriesOf(node).length, exitsOf(node).length));
  const concurrency = new Map<Element, Concurrency>();
  const closing = new Map<Element, boolean>();

  const follow = (first: readonly Flow[], stops: readonly Element[]): ReadonlySet<Flow> => {
    const found = new Set(first);
    const seen = new Set(stops);
    for (const { to } of found) {
      if (!seen.has(to)) for (const next of exitsOf(to)) found.add(next);
      seen.add(to);
    }
    return found;
  };
  const mark = (branchFlows: Iterable<Flow>, kind: Concurrency): void => {
    for (const { to } of branchFlows) if (concurrency.get(to) !== 'independent') concurrency.set(to, kind);
  };

  for (const node of nodes) {
    for (const fork of forksAt(node, exitsOf(node))) {
      const branches = fork.map((flow) => follow([flow], [node]));
      const commonJoins = joins.filter((join) =>
        branches.every((branch) => entriesOf(join).some((flow) => branch.has(flow))),
      );
      const parallelFlows = follow(fork, commonJoins);
      mark(parallelFlows, commonJoins.length > 0 ? 'awaited' : 'independent');
      for (const join of commonJoins.filter((candidate) =>
        entriesOf(candidate).some((flow) => parallelFlows.has(flow)),
      ))
        closing.set(join, closing.get(join) !== false && comeFromSeparateBranches(entriesOf(join), branches));
    }
    // a side path runs in parallel with its task. An end that the main path also reaches is still a result of the case.
    const timer = sideTimerOf(exitsOf(node));
    if (timer === undefined) continue;
    const side = exitsOf(node).filter((flow) => flow.boundary === timer);
    const others = exitsOf(node).filter((flow) => flow.boundary !== timer);
    const onMainPath = new Set([...follow(others, [node])].map((flow) => flow.to));
    for (const flow of follow(side, [node])) mark([flow], onMainPath.has(flow.to) ? 'awaited' : 'independent');
  }
  return { concurrencyOf: (node) => concurrency.get(node) ?? 'none', closesFork: (node) => closing.get(node) === true };
}

/** The sets of flows that a node takes together. A flow from a boundary event is an alternative to them. */
function forksAt(node: Element, exits: readonly Flow[]): readonly (readonly Flow[])[] {
  const sources = new Set(exits.map((flow) => flow.boundary));
  if (takesOneFlow(node, exits)) sources.delete(undefined);
  return [...sources]
    .map((source) => exits.filter((flow) => flow.boundary === source))
    .filter((fork) => fork.length > 1);
}

const comeFromSeparateBranches = (entries: readonly Flow[], branches: readonly ReadonlySet<Flow>[]): boolean =>
  branches.every((branch) => entries.filter((flow) => branch.has(flow)).length === 1) &&
  entries.every((flow) => branches.some((branch) => branch.has(flow)));
