import type { JsonObject } from '../model/json';
import { isObject, listOf, objectOf, objectsOf, stringOf } from '../model/json';
import type { Kinds } from '../model/kinds';
import { portsOf } from '../model/kinds';
import type { Activity } from '../model/workflow';
import type { Nearest } from './nearest';
import { aroundOf, beginningOf, isTrigger, joining, nearestOf } from './nearest';
import { said, shortType, waysOf } from './reading';

export interface Leaving {
  readonly step: string;
  readonly port: string;
}
export interface Line extends Leaving {
  readonly to: string;
}
/** A step, and its cell among the steps that were nested in the same step of Elsa. */
export interface Placed {
  readonly activity: Activity;
  readonly column: number;
  readonly row: number;
}

/** What one step of the file has become: one step, or a small drawing of its nested steps. */
export interface Piece {
  readonly first: string | undefined;
  readonly steps: readonly Placed[];
  readonly lines: readonly Line[];
  /** The ports that have no line yet. */
  readonly exits: readonly Leaving[];
  /** Gives our ports for one of Elsa's port names. */
  readonly leave: (port: string) => readonly Leaving[];
  readonly columns: number;
  readonly rows: number;
}

/** Gives a step of the file its name, id and place among the new ones. */
type Make = (activity: JsonObject, nearest: Nearest) => Activity;

/** A flowchart with the pieces of its steps, by their ids in the file. */
interface Chart {
  readonly pieces: ReadonlyMap<string, Piece>;
  readonly lines: readonly Line[];
  readonly first: string | undefined;
  readonly exits: readonly Leaving[];
}

const nothing: Piece = { first: undefined, steps: [], lines: [], exits: [], leave: () => [], columns: 0, rows: 0 };
const containers = new Set(['If', 'Switch', 'While', 'For', 'ForEach', 'ParallelForEach', 'Fork', 'Parallel']);
const activityIn = (value: JsonObject[string]): JsonObject | undefined =>
  isObject(value) && typeof value['type'] === 'string' ? value : undefined;

/** Draws whatever Elsa nests (sequences, branches, loops) as steps of one flowchart. */
export function unfolding(
  kinds: Kinds,
  make: Make,
): {
  readonly chart: (flowchart: JsonObject, isRoot: boolean) => Chart;
  readonly chain: (activities: readonly JsonObject[], isRoot: boolean) => Piece;
} {
  const leaf = (activity: JsonObject, nearest: Nearest): Piece => {
    const step = make(activity, nearest);
    const ports = portsOf(step, kinds.get(step.type));
    const exits = ports.filter((port) => port.needsLine).map((port): Leaving => ({ step: step.id, port: port.id }));
    return {
      first: step.id,
      steps: [{ activity: step, column: 0, row: 0 }],
      lines: [],
      exits,
      columns: 1,
      rows: 1,
      leave: (port) =>
        ports.some((each) => each.id === nearest.port(port)) ? [{ step: step.id, port: nearest.port(port) }] : exits,
    };
  };

  const piece = (activity: JsonObject, ports: readonly string[], begins = false): Piece => {
    const type = shortType(activity);
    if (begins && isTrigger(activity)) return leaf(activity, beginningOf(activity));
    if (type === 'Sequence') return chain(objectsOf(activity['activities']), begins);
    if (type === 'Flowchart') return stacked(chart(activity, begins));
    const cases = objectsOf(activity['cases']);
    if (containers.has(type) || cases.some((each) => activityIn(each['activity']) !== undefined))
      return around(activity, type, cases);
    return leaf(activity, nearestOf(activity, stringOf(activity['type']), ports, kinds));
  };

  /** Connects the activities one after the other. */
  const chain = (activities: readonly JsonObject[], isRoot = false): Piece => {
    const pieces = activities
      .map((each, index) => piece(each, ['Done'], isRoot && index === 0))
      .filter((each) => each.first !== undefined);
    let row = 0;
    const steps = pieces.flatMap((each) => {
      const from = row;
      row += each.rows;
      return each.steps.map((step) => ({ ...step, row: step.row + from }));
    });
    const lines = pieces.flatMap((each, index) => {
      const to = pieces[index + 1]?.first;
      return [...each.lines, ...(to === undefined ? [] : each.exits.map((exit) => ({ ...exit, to })))];
    });
    const exits = pieces.at(-1)?.exits ?? [];
    return {
      first: pieces[0]?.first,
      steps,
      lines,
      exits,
      leave: () => exits,
      columns: Math.max(0, ...pieces.map((each) => each.columns)),
      rows: row,
    };
  };

  /** Draws a step with branches, and the steps on each branch. */
  const around = (activity: JsonObject, type: string, cases: readonly JsonObject[]): Piece => {
    const forks = type === 'Fork' || type === 'Parallel';
    const loops = !forks && type !== 'If' && !type.endsWith('Switch');
    const ways: readonly { readonly port: string; readonly inner: JsonObject | undefined }[] = forks
      ? listOf(activity['branches'] ?? activity['activities']).flatMap((each, index) => {
          const inner = activityIn(each);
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
              ...cases.map((each) => ({ port: stringOf(each['label']), inner: activityIn(each['activity']) })),
              { port: 'Default', inner: activityIn(activity['default']) },
            ];
    const nearest = aroundOf(activity, kinds);
    const own = make(
      activity,
      forks
        ? {
            ...nearest,
            own: {
              branches: {
                typeName: null,
                expression: { type: 'Object', value: JSON.stringify(ways.map((way) => way.port)) },
              },
            },
          }
        : nearest,
    );
    const steps: Placed[] = [{ activity: own, column: 0, row: 0 }];
    const lines: Line[] = [];
    const exits: Leaving[] = loops ? [{ step: own.id, port: 'False' }] : [];
    const open = new Set<string>();
    let [column, rows] = [0, 1];
    for (const { port, inner } of ways) {
      const drawn = inner === undefined ? nothing : piece(inner, ['Done']);
      if (drawn.first === undefined) {
        open.add(port);
        exits.push({ step: own.id, port });
        continue;
      }
      steps.push(...drawn.steps.map((step) => ({ ...step, column: step.column + column, row: step.row + 1 })));
      lines.push({ step: own.id, port, to: drawn.first }, ...drawn.lines);
      if (loops) lines.push(...drawn.exits.map((exit) => ({ ...exit, to: own.id })));
      else exits.push(...drawn.exits);
      column += drawn.columns;
      rows = Math.max(rows, drawn.rows + 1);
    }
    if (forks && exits.length > 1) {
      const any = stringOf(activity['joinMode']) === 'WaitAny' || said(activity, 'joinMode')?.words === 'WaitAny';
      const join = make(
        { type: 'Elsa.FlowJoin' },
        { type: 'Elsa.FlowJoin', own: joining(any ? 'WaitAny' : 'WaitAllActive'), port: (port) => port },
      );
      steps.push({ activity: join, column: 0, row: rows });
      lines.push(...exits.map((exit) => ({ ...exit, to: join.id })));
      exits.splice(0, exits.length, { step: join.id, port: 'Done' });
      rows++;
    }
    // Elsa's older files draw lines from the cases themselves
    return {
      first: own.id,
      steps,
      lines,
      exits,
      leave: (port) => (open.has(port) ? [{ step: own.id, port }] : exits),
      columns: Math.max(1, column),
      rows,
    };
  };

  const chart = (flowchart: JsonObject, isRoot: boolean): Chart => {
    const activities = objectsOf(flowchart['activities']);
    const ways = waysOf(flowchart);
    const entry = entryOf(flowchart, activities, new Set(ways.map((way) => way.to)));
    const pieces = new Map(
      activities.map((each): [string, Piece] => {
        const id = stringOf(each['id']);
        const ports = ways.filter((way) => way.from === id).map((way) => way.port);
        return [
          id,
          piece(
            each,
            ports.length === 0 ? ['Done'] : ports,
            isRoot && id === entry && !ways.some((way) => way.to === id),
          ),
        ];
      }),
    );
    const between = ways.flatMap((way): readonly Line[] => {
      const to = pieces.get(way.to)?.first;
      return to === undefined ? [] : (pieces.get(way.from)?.leave(way.port) ?? []).map((exit) => ({ ...exit, to }));
    });
    const taken = new Set(between.map((line) => `${line.step}:${line.port}`));
    return {
      pieces,
      lines: [...[...pieces.values()].flatMap((each) => each.lines), ...between],
      first: pieces.get(entry)?.first,
      exits: [...pieces.values()]
        .flatMap((each) => each.exits)
        .filter((exit) => !taken.has(`${exit.step}:${exit.port}`)),
    };
  };

  return { chart, chain };
}

/** Draws a nested flowchart with its steps one below the other. */
function stacked({ pieces, lines, first, exits }: Chart): Piece {
  let row = 0;
  const steps = [...pieces.values()].flatMap((each) => {
    const from = row;
    row += each.rows;
    return each.steps.map((step) => ({ ...step, row: step.row + from }));
  });
  return {
    first,
    steps,
    lines,
    exits,
    leave: () => exits,
    columns: Math.max(0, ...[...pieces.values()].map((each) => each.columns)),
    rows: row,
  };
}

/** Finds where Elsa begins: at a trigger, else at the named start, else at the first step without an incoming line. */
function entryOf(flowchart: JsonObject, activities: readonly JsonObject[], led: ReadonlySet<string>): string {
  const starts = (each: JsonObject): boolean =>
    each['canStartWorkflow'] === true || objectOf(each['customProperties'])['canStartWorkflow'] === true;
  const found =
    activities.find((each) => starts(each) && isTrigger(each)) ??
    activities.find((each) => each['id'] === flowchart['start'] && flowchart['start'] !== undefined) ??
    activities.find((each) => each['type'] === 'Elsa.Start') ??
    activities.find(starts) ??
    activities.find((each) => !led.has(stringOf(each['id']))) ??
    activities[0];
  return stringOf(found?.['id']);
}
