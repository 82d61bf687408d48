import type { JsonObject } from '../model/json';
import { isObject, listOf, objectOf, objectsOf, stringOf } from '../model/json';
import type { Kinds } from '../model/kinds';
import { portsOf } from '../model/kinds';
import type { Activity } from '../model/workflow';
import { readConnections, readInput, shortType } from './reading';
import type { StepMapping } from './stepMapping';
import { forkBranches, isTrigger, joinMode, mapActivity, mapContainer, mapTrigger } from './stepMapping';

export interface Exit {
  readonly step: string;
  readonly port: string;
}
/** A connection from `port` of the source `step` to the step `to`. */
export interface Line extends Exit {
  readonly to: string;
}
/** A step with its column and row, relative to the other steps that were nested in the same Elsa activity. */
export interface Placed {
  readonly activity: Activity;
  readonly column: number;
  readonly row: number;
}

/** What one step of the file has become: one step, or a small workflow of its nested steps. */
export interface Piece {
  readonly first: string | undefined;
  readonly steps: readonly Placed[];
  readonly lines: readonly Line[];
  /** The ports that have no line yet. */
  readonly exits: readonly Exit[];
  /** Gives our ports for one of Elsa's port names. */
  readonly exitsFor: (port: string) => readonly Exit[];
  readonly columns: number;
  readonly rows: number;
}

/** Gives a step of the file its name, id and place among the new ones. */
type CreateStep = (activity: JsonObject, mapping: StepMapping) => Activity;

/** A flowchart with the pieces of its steps, by their ids in the file. */
interface Chart {
  readonly pieces: ReadonlyMap<string, Piece>;
  readonly lines: readonly Line[];
  readonly first: string | undefined;
  readonly exits: readonly Exit[];
}

const emptyPiece: Piece = {
  first: undefined,
  steps: [],
  lines: [],
  exits: [],
  exitsFor: () => [],
  columns: 0,
  rows: 0,
};
const containers = new Set(['If', 'Switch', 'While', 'For', 'ForEach', 'ParallelForEach', 'Fork', 'Parallel']);
const activityIn = (value: JsonObject[string]): JsonObject | undefined =>
  isObject(value) && typeof value['type'] === 'string' ? value : undefined;

/** Converts Elsa's nested activities (sequences, branches, loops) to steps of one flowchart. */
export function createFlattener(
  kinds: Kinds,
  createStep: CreateStep,
): {
  readonly chart: (flowchart: JsonObject, isRoot: boolean) => Chart;
  readonly chain: (activities: readonly JsonObject[], isRoot: boolean) => Piece;
} {
  const leaf = (activity: JsonObject, mapping: StepMapping): Piece => {
    const step = createStep(activity, mapping);
    const ports = portsOf(step, kinds.get(step.type));
    const exits = ports.filter((port) => port.needsLine).map((port): Exit => ({ step: step.id, port: port.id }));
    return {
      first: step.id,
      steps: [{ activity: step, column: 0, row: 0 }],
      lines: [],
      exits,
      columns: 1,
      rows: 1,
      exitsFor: (port) =>
        ports.some((ownPort) => ownPort.id === mapping.port(port))
          ? [{ step: step.id, port: mapping.port(port) }]
          : exits,
    };
  };

  const piece = (activity: JsonObject, ports: readonly string[], begins = false): Piece => {
    const type = shortType(activity);
    if (begins && isTrigger(activity)) return leaf(activity, mapTrigger(activity));
    if (type === 'Sequence') return chain(objectsOf(activity['activities']), begins);
    if (type === 'Flowchart') {
      const nested = chart(activity, begins);
      return stacked([...nested.pieces.values()], nested);
    }
    const cases = objectsOf(activity['cases']);
    if (containers.has(type) || cases.some((switchCase) => activityIn(switchCase['activity']) !== undefined))
      return container(activity, type, cases);
    return leaf(activity, mapActivity(activity, stringOf(activity['type']), ports, kinds));
  };

  /** Connects the activities one after the other. */
  const chain = (activities: readonly JsonObject[], isRoot = false): Piece => {
    const pieces = activities
      .map((activity, index) => piece(activity, ['Done'], isRoot && index === 0))
      .filter((part) => part.first !== undefined);
    const lines = pieces.flatMap((part, index) => {
      const to = pieces[index + 1]?.first;
      return [...part.lines, ...(to === undefined ? [] : part.exits.map((exit) => ({ ...exit, to })))];
    });
    const exits = pieces.at(-1)?.exits ?? [];
    return stacked(pieces, { first: pieces[0]?.first, lines, exits });
  };

  /** Converts a step with branches, and the steps on each branch. */
  const container = (activity: JsonObject, type: string, cases: readonly JsonObject[]): Piece => {
    const forks = type === 'Fork' || type === 'Parallel';
    const loops = !forks && type !== 'If' && !type.endsWith('Switch');
    const links: readonly { readonly port: string; readonly inner: JsonObject | undefined }[] = forks
      ? listOf(activity['branches'] ?? activity['activities']).flatMap((branch, index) => {
          const inner = activityIn(branch);
          return inner === undefined ? [] : [{ port: `nhanh-${index + 1}`, inner }];
        })
      : type === 'If'
        ? [
            { port: 'True', inner: activityIn(activity['then']) },
            { port: 'False', inner: activityIn(activity['else']) },
          ]
        : loops
          ? [{ port: 'True', inner: activityIn(activity['body']) }]
          : [
              ...cases.map((switchCase) => ({
                port: stringOf(switchCase['label']),
                inner: activityIn(switchCase['activity']),
              })),
              { port: 'Default', inner: activityIn(activity['default']) },
            ];
    const mapping = mapContainer(activity, kinds);
    const ports = links.map((link) => link.port);
    const branchingStep = createStep(activity, forks ? { ...mapping, properties: forkBranches(ports) } : mapping);
    const steps: Placed[] = [{ activity: branchingStep, column: 0, row: 0 }];
    const lines: Line[] = [];
    const exits: Exit[] = loops ? [{ step: branchingStep.id, port: 'False' }] : [];
    const emptyBranches = new Set<string>();
    let [column, rows] = [0, 1];
    for (const { port, inner } of links) {
      const branchPiece = inner === undefined ? emptyPiece : piece(inner, ['Done']);
      if (branchPiece.first === undefined) {
        emptyBranches.add(port);
        exits.push({ step: branchingStep.id, port });
        continue;
      }
      steps.push(...branchPiece.steps.map((step) => ({ ...step, column: step.column + column, row: step.row + 1 })));
      lines.push({ step: branchingStep.id, port, to: branchPiece.first }, ...branchPiece.lines);
      if (loops) lines.push(...branchPiece.exits.map((exit) => ({ ...exit, to: branchingStep.id })));
      else exits.push(...branchPiece.exits);
      column += branchPiece.columns;
      rows = Math.max(rows, branchPiece.rows + 1);
    }
    if (forks && exits.length > 1) {
      const waitsForAny =
        stringOf(activity['joinMode']) === 'WaitAny' || readInput(activity, 'joinMode')?.words === 'WaitAny';
      const join = createStep(
        { type: 'Elsa.FlowJoin' },
        {
          type: 'Elsa.FlowJoin',
          properties: joinMode(waitsForAny ? 'WaitAny' : 'WaitAllActive'),
          port: (port) => port,
        },
      );
      steps.push({ activity: join, column: 0, row: rows });
      lines.push(...exits.map((exit) => ({ ...exit, to: join.id })));
      exits.splice(0, exits.length, { step: join.id, port: 'Done' });
      rows++;
    }
    // Elsa's older files draw lines from the cases themselves
    return {
      first: branchingStep.id,
      steps,
      lines,
      exits,
      exitsFor: (port) => (emptyBranches.has(port) ? [{ step: branchingStep.id, port }] : exits),
      columns: Math.max(1, column),
      rows,
    };
  };

  const chart = (flowchart: JsonObject, isRoot: boolean): Chart => {
    const activities = objectsOf(flowchart['activities']);
    const links = readConnections(flowchart);
    const entry = entryOf(flowchart, activities, new Set(links.map((link) => link.to)));
    const pieces = new Map(
      activities.map((activity): [string, Piece] => {
        const id = stringOf(activity['id']);
        const ports = links.filter((link) => link.from === id).map((link) => link.port);
        return [
          id,
          piece(
            activity,
            ports.length === 0 ? ['Done'] : ports,
            isRoot && id === entry && !links.some((link) => link.to === id),
          ),
        ];
      }),
    );
    const between = links.flatMap((link): readonly Line[] => {
      const to = pieces.get(link.to)?.first;
      return to === undefined
        ? []
        : (pieces.get(link.from)?.exitsFor(link.port) ?? []).map((exit) => ({ ...exit, to }));
    });
    const taken = new Set(between.map((line) => `${line.step}:${line.port}`));
    return {
      pieces,
      lines: [...[...pieces.values()].flatMap((part) => part.lines), ...between],
      first: pieces.get(entry)?.first,
      exits: [...pieces.values()]
        .flatMap((part) => part.exits)
        .filter((exit) => !taken.has(`${exit.step}:${exit.port}`)),
    };
  };

  return { chart, chain };
}

/** Combines pieces into one, each below the previous one. */
function stacked(pieces: readonly Piece[], { lines, first, exits }: Omit<Chart, 'pieces'>): Piece {
  let row = 0;
  const steps = pieces.flatMap((part) => {
    const from = row;
    row += part.rows;
    return part.steps.map((step) => ({ ...step, row: step.row + from }));
  });
  return {
    first,
    steps,
    lines,
    exits,
    exitsFor: () => exits,
    columns: Math.max(0, ...pieces.map((part) => part.columns)),
    rows: row,
  };
}

/** Finds where Elsa begins: at a trigger, else at the named start, else at the first step without an incoming line. */
function entryOf(flowchart: JsonObject, activities: readonly JsonObject[], targets: ReadonlySet<string>): string {
  const starts = (activity: JsonObject): boolean =>
    activity['canStartWorkflow'] === true || objectOf(activity['customProperties'])['canStartWorkflow'] === true;
  const found =
    activities.find((activity) => starts(activity) && isTrigger(activity)) ??
    activities.find((activity) => activity['id'] === flowchart['start'] && flowchart['start'] !== undefined) ??
    activities.find((activity) => activity['type'] === 'Elsa.Start') ??
    activities.find(starts) ??
    activities.find((activity) => !targets.has(stringOf(activity['id']))) ??
    activities[0];
  return stringOf(found?.['id']);
}
