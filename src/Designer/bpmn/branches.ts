import type { Company, Exit } from './foreignSteps';
import { chooses, isJoin, sideTimerOf } from './foreignSteps';

type Way = Exit & { readonly from: Element; readonly to: Element };

interface Branches {
  readonly companyOf: (node: Element) => Company;
  /** True if each flow into the node comes from another branch of one fork. */
  readonly closesFork: (node: Element) => boolean;
}

/** Finds out which nodes of a process a case can reach while another of its branches runs. */
export function branchesOf(nodes: readonly Element[], flows: readonly Way[]): Branches {
  const exits = new Map(nodes.map((node) => [node, flows.filter((flow) => flow.from === node)]));
  const entries = new Map(nodes.map((node) => [node, flows.filter((flow) => flow.to === node)]));
  const exitsOf = (node: Element): readonly Way[] => exits.get(node) ?? [];
  const entriesOf = (node: Element): readonly Way[] => entries.get(node) ?? [];
  const joins = nodes.filter((node) => isJoin(node, entriesOf(node).length, exitsOf(node).length));
  const company = new Map<Element, Company>();
  const closing = new Map<Element, boolean>();

  const follow = (first: readonly Way[], stops: readonly Element[]): ReadonlySet<Way> => {
    const found = new Set(first);
    const seen = new Set(stops);
    for (const { to } of found) {
      if (!seen.has(to)) for (const next of exitsOf(to)) found.add(next);
      seen.add(to);
    }
    return found;
  };
  const mark = (ways: Iterable<Way>, as: Company): void => {
    for (const { to } of ways) if (company.get(to) !== 'independent') company.set(to, as);
  };

  for (const node of nodes) {
    for (const fork of forksAt(node, exitsOf(node))) {
      const branches = fork.map((way) => follow([way], [node]));
      const gathering = joins.filter((join) =>
        branches.every((branch) => entriesOf(join).some((way) => branch.has(way))),
      );
      const apart = follow(fork, gathering);
      mark(apart, gathering.length > 0 ? 'awaited' : 'independent');
      for (const join of gathering.filter((each) => entriesOf(each).some((way) => apart.has(way))))
        closing.set(join, closing.get(join) !== false && comeApart(entriesOf(join), branches));
    }
    // a side path runs beside its task, but an end that the main path reaches too stays a result
    const timer = sideTimerOf(exitsOf(node));
    if (timer === undefined) continue;
    const side = exitsOf(node).filter((way) => way.boundary === timer);
    const others = exitsOf(node).filter((way) => way.boundary !== timer);
    const onMainPath = new Set([...follow(others, [node])].map((way) => way.to));
    for (const way of follow(side, [node])) mark([way], onMainPath.has(way.to) ? 'awaited' : 'independent');
  }
  return { companyOf: (node) => company.get(node) ?? 'none', closesFork: (node) => closing.get(node) === true };
}

/** The sets of flows that a node takes together. A flow from an event on its edge is an alternative to them. */
function forksAt(node: Element, exits: readonly Way[]): readonly (readonly Way[])[] {
  const sources = new Set(exits.map((way) => way.boundary));
  if (chooses(node, exits)) sources.delete(undefined);
  return [...sources].map((source) => exits.filter((way) => way.boundary === source)).filter((fork) => fork.length > 1);
}

const comeApart = (entries: readonly Way[], branches: readonly ReadonlySet<Way>[]): boolean =>
  branches.every((branch) => entries.filter((way) => branch.has(way)).length === 1) &&
  entries.every((way) => branches.some((branch) => branch.has(way)));
