import { renameStepInAccess } from './access';
import type { Json, JsonObject, Path } from './json';
import { deepEqual, isList, isObject, objectOf, objectsOf, stringOf, stringsOf, withValueAt } from './json';
import type { Kinds, StepKind } from './kinds';
import { portsOf } from './kinds';
import { mainPortOf, phaseAt, withPhase } from './phases';
import { termsUsedBy, withMissingTerms } from './terms';
import type { Text } from './text';
import { kebab, pascal, uniqueId } from './text';
import type { Activity, Connection, Point, Workflow } from './workflow';
import {
  activitiesOf,
  activityOf,
  connectionsOf,
  labelOf,
  lineId,
  portOf,
  positionOf,
  procedureOf,
  unwrapped,
  verticesOf,
  withProcedure,
} from './workflow';

/** Every edit is `Workflow => Workflow`; it never changes its argument. */
export type Edit = (workflow: Workflow) => Workflow;

/** Distance between a step and the one drawn under it. */
export const RowPitch = 168;
const ColumnPitch = 320;

const withRoot = (workflow: Workflow, root: JsonObject): Workflow => ({
  ...workflow,
  root: { ...workflow.root, ...root },
});
const withActivities = (workflow: Workflow, activities: readonly Activity[]): Workflow =>
  withRoot(workflow, { activities });
const withConnections = (workflow: Workflow, connections: readonly Connection[]): Workflow =>
  withRoot(workflow, { connections });

export const withActivity =
  (id: string, change: (activity: Activity) => Activity): Edit =>
  (workflow) => {
    const activities = activitiesOf(workflow);
    const index = activities.findIndex((activity) => activity.id === id);
    const activity = activities[index];
    if (activity === undefined) return workflow;
    const next = change(activity);
    return next === activity ? workflow : withActivities(workflow, activities.with(index, next));
  };

export const withProperty = (id: string, path: Path, value: Json | undefined): Edit =>
  withActivity(id, (activity) => withValueAt(activity, path, value));

/** Makes a step at a position. Its id comes from its name, and does not change by itself later. */
export function stepOf(workflow: Workflow, kind: StepKind, at: Point, label: Text = kind.name): Activity {
  const activities = activitiesOf(workflow);
  const id = uniqueId(kebab(label.vi), new Set(activities.map((step) => step.id)));
  const name = uniqueId(pascal(id), new Set(activities.map((step) => step.name ?? '')));
  return {
    id,
    name,
    type: kind.type,
    version: 1,
    ...(label.en === undefined ? {} : { en: { displayText: label.en } }),
    ...kind.initial,
    customProperties: {},
    metadata: { displayText: label.vi, designer: { position: at, size: { width: 0, height: 0 } } },
  };
}

export const add =
  (activity: Activity): Edit =>
  (workflow) =>
    withActivities(workflow, [...activitiesOf(workflow), activity]);

/** Draws a line from a port to a step. A port has only one line, so this replaces the old one. */
export const connect =
  (from: string, port: string, to: string): Edit =>
  (workflow) => {
    if (activityOf(workflow, from) === undefined || activityOf(workflow, to) === undefined) return workflow;
    const remainingLines = connectionsOf(workflow).filter(
      (line) => !(line.source.activity === from && portOf(line) === port),
    );
    return withConnections(workflow, [
      ...remainingLines,
      { source: { activity: from, port }, target: { activity: to, port: 'In' } },
    ]);
  };

export const disconnect =
  (lines: ReadonlySet<string>): Edit =>
  (workflow) =>
    withConnections(
      workflow,
      connectionsOf(workflow).filter((line) => !lines.has(lineId(line))),
    );

/** Inserts a step into a line. The steps below move down. */
export const insertOn =
  (line: Connection, activity: Activity, kinds: Kinds): Edit =>
  (workflow) => {
    const target = activityOf(workflow, line.target.activity);
    const source = activityOf(workflow, line.source.activity);
    if (target === undefined || source === undefined) return workflow;
    const { x, y } = positionOf(target);
    const hasRoom = y - positionOf(source).y >= 2 * RowPitch;
    const shiftsDown = y > positionOf(source).y && !hasRoom;
    const place: Point = hasRoom ? { x, y: y - RowPitch } : shiftsDown ? { x, y } : { x: x + ColumnPitch, y };
    const lower = new Map(
      shiftsDown
        ? activitiesOf(workflow).flatMap((step): [string, Point][] => {
            const at = positionOf(step);
            return at.y >= y ? [[step.id, { x: at.x, y: at.y + RowPitch }]] : [];
          })
        : [],
    );
    const roomier = move(lower)(workflow);
    const placed = movedTo(activity, place);
    const firstPort = portsOf(placed, kinds.get(placed.type))[0]?.id;
    const lines = connectionsOf(roomier).flatMap((connection): readonly Connection[] => {
      if (lineId(connection) !== lineId(line)) return [connection];
      const before: Connection = { source: connection.source, target: { activity: placed.id, port: 'In' } };
      return firstPort === undefined
        ? [before]
        : [before, { source: { activity: placed.id, port: firstPort }, target: connection.target }];
    });
    return withConnections(withActivities(roomier, [...activitiesOf(roomier), placed]), lines);
  };

/** Adds a step on the first free port that needs a line, else on the straight path, else beside the step without a line. */
export const addAfter =
  (id: string, activity: Activity, kinds: Kinds): Edit =>
  (workflow) => {
    const before = activityOf(workflow, id);
    if (before === undefined) return add(activity)(workflow);
    const ports = portsOf(before, kinds.get(before.type));
    const lines = connectionsOf(workflow).filter((line) => line.source.activity === id);
    const empty = ports.find((port) => port.needsLine && !lines.some((line) => portOf(line) === port.id));
    const { x, y } = positionOf(before);
    if (empty !== undefined) {
      const at = freePositionNear(workflow, { x: lines.length === 0 ? x : x + ColumnPitch, y: y + RowPitch });
      return connect(id, empty.id, activity.id)(add(movedTo(activity, at))(workflow));
    }
    const straight = lines.find((line) => portOf(line) === ports[0]?.id);
    return straight === undefined
      ? add(movedTo(activity, freePositionNear(workflow, { x, y: y + RowPitch })))(workflow)
      : insertOn(straight, activity, kinds)(workflow);
  };

/** The nearest free position to the right. */
export function freePositionNear(workflow: Workflow, at: Point): Point {
  const taken = activitiesOf(workflow).map(positionOf);
  let { x } = at;
  while (taken.some((other) => Math.abs(other.x - x) < 280 && Math.abs(other.y - at.y) < 110)) x += ColumnPitch;
  return { x, y: at.y };
}

/** Removes steps with their lines. If a single step is removed from a straight path, its neighbours are connected. */
export const remove =
  (ids: ReadonlySet<string>): Edit =>
  (workflow) => {
    const [only] = ids;
    const lines = connectionsOf(workflow);
    const remainingLines = lines.filter((line) => !ids.has(line.source.activity) && !ids.has(line.target.activity));
    const into = lines.filter((line) => line.target.activity === only && line.source.activity !== only);
    const out = lines.filter((line) => line.source.activity === only && line.target.activity !== only);
    const next = out[0];
    const joined =
      ids.size === 1 && out.length === 1 && next !== undefined
        ? into.map((line) => ({ source: line.source, target: next.target }))
        : [];
    return withConnections(
      withActivities(
        workflow,
        activitiesOf(workflow)
          .filter((step) => !ids.has(step.id))
          .map((step) => inheritingPhase(step, ids, workflow)),
      ),
      [...remainingLines, ...joined],
    );
  };

/** If the first step of a phase is removed, the phase begins at the next step. */
function inheritingPhase(step: Activity, removed: ReadonlySet<string>, workflow: Workflow): Activity {
  if (phaseAt(step) !== undefined) return step;
  const starts = activitiesOf(workflow).filter(
    (activity) => removed.has(activity.id) && phaseAt(activity) !== undefined,
  );
  const before = starts.find((start) => {
    const lines = connectionsOf(workflow).filter((line) => line.source.activity === start.id);
    const main = lines.find((line) => portOf(line) === mainPortOf(start)) ?? lines[0];
    return main?.target.activity === step.id;
  });
  return before === undefined ? step : withPhase(step, phaseAt(before));
}

const movedTo = (activity: Activity, { x, y }: Point): Activity => {
  const at = positionOf(activity);
  const storedPosition = objectOf(objectOf(activity.metadata)['designer'])['position'];
  if (storedPosition !== undefined && at.x === Math.round(x) && at.y === Math.round(y)) return activity;
  return withValueAt(activity, ['metadata', 'designer', 'position'], { x: Math.round(x), y: Math.round(y) });
};

const movedSteps = (workflow: Workflow, places: ReadonlyMap<string, Point>): readonly Activity[] =>
  activitiesOf(workflow).map((step) => {
    const place = places.get(step.id);
    return place === undefined ? step : movedTo(step, place);
  });

export const move =
  (places: ReadonlyMap<string, Point>): Edit =>
  (workflow) => {
    const activities = movedSteps(workflow, places);
    if (activities.every((step, index) => step === activitiesOf(workflow)[index])) return workflow;
    return withConnections(
      withActivities(workflow, activities),
      connectionsOf(workflow).map((line) => withMovedBends(line, places, workflow)),
    );
  };

/** The bends of a line move if both its ends move. They are dropped if only one end moves. */
function withMovedBends(line: Connection, places: ReadonlyMap<string, Point>, workflow: Workflow): Connection {
  const offset = (id: string): Point | undefined => {
    const place = places.get(id);
    const activity = activityOf(workflow, id);
    if (place === undefined || activity === undefined) return undefined;
    const at = positionOf(activity);
    return { x: Math.round(place.x) - at.x, y: Math.round(place.y) - at.y };
  };
  const [from, to] = [offset(line.source.activity), offset(line.target.activity)];
  if (from === undefined && to === undefined) return line;
  if (from?.x === to?.x && from?.y === to?.y)
    return {
      ...line,
      vertices: verticesOf(line).map(({ x, y }) => ({ x: x + (from?.x ?? 0), y: y + (from?.y ?? 0) })),
    };
  return verticesOf(line).length === 0 ? line : { ...line, vertices: [] };
}

/** Applies the positions and bends of the automatic layout. */
export const arrange =
  (places: ReadonlyMap<string, Point>, bends: ReadonlyMap<string, readonly Point[]>): Edit =>
  (workflow) =>
    withConnections(
      withActivities(workflow, movedSteps(workflow, places)),
      connectionsOf(workflow).map((line) => ({ ...line, vertices: bends.get(lineId(line)) ?? [] })),
    );

/** What the clipboard holds: steps, and the lines between them. */
interface Clip {
  /** Marks the JSON as a clip of this product. */
  readonly procedures: 1;
  readonly activities: readonly Activity[];
  readonly connections: readonly Connection[];
  /** The named values that the steps use. Another procedure may not have them. */
  readonly terms?: JsonObject;
  readonly termNames?: JsonObject;
}

export const copied = (workflow: Workflow, ids: ReadonlySet<string>): Clip => ({
  procedures: 1,
  activities: activitiesOf(workflow).filter((step) => ids.has(step.id)),
  connections: connectionsOf(workflow).filter((line) => ids.has(line.source.activity) && ids.has(line.target.activity)),
  terms: termsUsedBy(
    activitiesOf(workflow).filter((step) => ids.has(step.id)),
    objectOf(procedureOf(workflow)['terms']),
  ),
  termNames: objectOf(procedureOf(workflow)['termNames']),
});

export function readClip(words: string): Clip | undefined {
  try {
    const value = JSON.parse(words) as Json;
    if (!isObject(value) || value['procedures'] !== 1) return undefined;
    const activities = objectsOf(value['activities']).filter(
      (step) => typeof step['id'] === 'string' && typeof step['type'] === 'string',
    ) as unknown as readonly Activity[];
    const connections = objectsOf(value['connections']).filter(
      (connection) => isObject(connection['source']) && isObject(connection['target']),
    ) as unknown as readonly Connection[];
    return activities.length === 0
      ? undefined
      : {
          procedures: 1,
          activities,
          connections,
          terms: objectOf(value['terms']),
          termNames: objectOf(value['termNames']),
        };
  } catch {
    return undefined;
  }
}

/** Pastes a clip. Its steps get new ids, and their references to each other are updated. Returns the new ids too. */
export function paste(
  workflow: Workflow,
  clip: Clip,
  offset: Point,
): { readonly workflow: Workflow; readonly ids: readonly string[] } {
  const existing = new Set(activitiesOf(workflow).map((step) => step.id));
  // references are replaced one id after the other, so a new id must not equal another id of the clip
  const taken = new Set([...existing, ...clip.activities.map((step) => step.id)]);
  const names = new Set(activitiesOf(workflow).map((step) => step.name ?? ''));
  const ids = new Map<string, string>();
  for (const { id } of clip.activities) {
    const newId = existing.has(id) ? uniqueId(id, taken) : id;
    taken.add(newId);
    ids.set(id, newId);
  }
  const renamed = [...ids].filter(([from, to]) => from !== to);
  const activities = clip.activities.map((original) => {
    const place = positionOf(original);
    const name = uniqueId(original.name ?? pascal(original.id), names);
    names.add(name);
    const copy = renamed.reduce(
      (step, [from, to]) => replaceStepId(step, from, to) as Activity,
      withPhase(original, undefined),
    );
    return movedTo(
      { ...copy, id: ids.get(original.id) ?? original.id, name },
      { x: place.x + offset.x, y: place.y + offset.y },
    );
  });
  const connections = clip.connections.map((line) => ({
    ...line,
    source: { ...line.source, activity: ids.get(line.source.activity) ?? line.source.activity },
    target: { ...line.target, activity: ids.get(line.target.activity) ?? line.target.activity },
  }));
  const terms = renamed.reduce<Json>((all, [from, to]) => replaceStepId(all, from, to), clip.terms ?? {});
  const withTerms = withMissingTerms(workflow, objectOf(terms), clip.termNames ?? {});
  return {
    workflow: withConnections(withActivities(withTerms, [...activitiesOf(workflow), ...activities]), [
      ...connectionsOf(workflow),
      ...connections,
    ]),
    ids: [...ids.values()],
  };
}

/** Properties whose value is the id of a step, or a list of them. */
const stepProperties = new Set([
  'returnsTo',
  'reroute',
  'goTo',
  'at',
  'after',
  'before',
  'startsAt',
  'until',
  'without',
]);
/** Properties that hold a text, a rule or an id, and never a path. */
const wordProperties = new Set(['vi', 'en', 'rule', 'type', 'id', 'displayText', 'name']);

/** Replaces the id of a step in a value: in references, paths and merge fields. */
export function replaceStepId(value: Json, from: string, to: string, property = '', listed = false): Json {
  if (typeof value === 'string') {
    // a single `of` is a place, but a list in `of` holds steps
    if ((stepProperties.has(property) || (listed && property === 'of')) && value === from) return to;
    const at = from.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
    const merged = value.replace(new RegExp(`\\{(${at})(?=\\.)`, 'g'), `{${to}`);
    if (wordProperties.has(property) || /\s/.test(merged)) return merged;
    return merged
      .replace(new RegExp(`^${at}(?=\\.)`), to)
      .replace(new RegExp(`^(visits|opened|deadline)\\.${at}(?=$|\\.)`), `$1.${to}`);
  }
  if (isList(value)) return value.map((item) => replaceStepId(item, from, to, property, true));
  if (isObject(value))
    return Object.fromEntries(
      Object.entries(value).map(([name, inner]) => [
        name,
        inner === undefined ? inner : replaceStepId(inner, from, to, name),
      ]),
    );
  return value;
}

/** Gives a step a new id, and updates every reference. Its Elsa name changes too if it was derived from the old id. */
export const renameStep =
  (from: string, to: string): Edit =>
  (workflow) => {
    if (from === to || to === '' || activityOf(workflow, to) !== undefined || activityOf(workflow, from) === undefined)
      return workflow;
    const activities = activitiesOf(workflow)
      .map((step) => replaceStepId(step, from, to) as Activity)
      .map((step) =>
        step.id === from ? { ...step, id: to, ...(step.name === pascal(from) ? { name: pascal(to) } : {}) } : step,
      );
    const connections = connectionsOf(workflow).map((line) => ({
      ...line,
      source: line.source.activity === from ? { ...line.source, activity: to } : line.source,
      target: line.target.activity === from ? { ...line.target, activity: to } : line.target,
    }));
    const whole = withConnections(withActivities(workflow, activities), connections);
    return withProcedure(whole, objectOf(replaceStepId(renameStepInAccess(procedureOf(whole), from, to), from, to)));
  };

/** When an outcome, case or branch gets a new id, its line and its label move to the new id. When it is removed, its line is removed too. */
export const portsFollow =
  (id: string, kinds: Kinds, edit: Edit): Edit =>
  (workflow) => {
    const ports = (of: Workflow): readonly string[] => {
      const activity = activityOf(of, id);
      return activity === undefined ? [] : portsOf(activity, kinds.get(activity.type)).map((port) => port.id);
    };
    const [before, changed] = [ports(workflow), edit(workflow)];
    const after = ports(changed);
    const renamed = new Map(
      before.length === after.length
        ? before.flatMap((port, index): [string, string][] => {
            const to = after[index];
            return to !== undefined && to !== port && !after.includes(port) && !before.includes(to) ? [[port, to]] : [];
          })
        : [],
    );
    const removed = new Set(before.filter((port) => !after.includes(port) && !renamed.has(port)));
    if (renamed.size === 0 && removed.size === 0) return changed;
    const named = withActivity(id, (activity) =>
      [...renamed].reduce((step, [from, to]) => {
        const words = objectOf(objectOf(step.metadata)['ports'])[from];
        return words === undefined
          ? step
          : withValueAt(withValueAt(step, ['metadata', 'ports', from], undefined), ['metadata', 'ports', to], words);
      }, activity),
    )(changed);
    return withConnections(
      named,
      connectionsOf(changed).flatMap((line) => {
        if (line.source.activity !== id) return [line];
        const port = portOf(line);
        return removed.has(port) ? [] : [{ ...line, source: { ...line.source, port: renamed.get(port) ?? port } }];
      }),
    );
  };

/** Keeps Elsa's list of outcomes in sync with the results of the end steps. Other entries of that list stay. */
export const resultsFollow =
  (edit: Edit): Edit =>
  (workflow) => {
    const after = edit(workflow);
    const [before, now] = [resultsOf(workflow), resultsOf(after)];
    if (deepEqual(before, now)) return after;
    return {
      ...after,
      outcomes: [
        ...stringsOf(after['outcomes']).filter((outcome) => !before.includes(outcome) && !now.includes(outcome)),
        ...now,
      ],
    };
  };

const resultsOf = (workflow: Workflow): readonly string[] => [
  ...new Set(
    activitiesOf(workflow)
      .filter((step) => step.type === 'Elsa.Finish')
      .map((step) => stringOf(unwrapped(step['result'])) || step.id),
  ),
];

/** The interrupt that withdraws a case. Every new workflow starts with it. */
const withdrawal: JsonObject = {
  id: 'withdrawn',
  command: 'withdraw',
  vi: 'Rút hồ sơ',
  en: 'Withdrawal',
  who: [],
  consequence: {
    vi: 'Hồ sơ đóng lại là đã rút; việc đang chờ không còn phải làm.',
    en: 'The case is closed as withdrawn, and its open tasks are cancelled.',
  },
};

/** A new procedure has only a start and the interrupt for withdrawal. */
export function emptyWorkflow(definitionId: string, name: string, prefix: string, subject = 'member'): Workflow {
  return {
    id: '',
    definitionId,
    name,
    version: 1,
    toolVersion: '3.8.0.0',
    isLatest: true,
    isPublished: false,
    variables: [],
    inputs: [],
    outputs: [],
    outcomes: [],
    options: {},
    customProperties: {
      procedure: {
        prefix,
        subject,
        class: 'B',
        start: { who: [], daily: null, ...(subject === 'organisation' ? { single: false } : {}) },
        terms: {},
        dossier: [],
        spans: [],
        interrupts: [withdrawal],
      },
    },
    root: {
      id: 'root',
      name: 'Flowchart1',
      type: 'Elsa.Flowchart',
      version: 1,
      customProperties: {},
      metadata: {},
      variables: [],
      activities: [
        {
          id: 'start',
          name: 'Start',
          type: 'Elsa.Start',
          version: 1,
          en: { displayText: 'Start' },
          customProperties: {},
          metadata: { displayText: 'Bắt đầu', designer: { position: { x: 0, y: 0 }, size: { width: 0, height: 0 } } },
        },
      ],
      connections: [],
    },
  };
}

export const describeStep = (workflow: Workflow, id: string): Text => {
  const activity = activityOf(workflow, id);
  return activity === undefined ? { vi: id } : labelOf(activity);
};
