import { emptyWorkflow, remove, resultsFollow } from '../model/edits';
import type { JsonObject } from '../model/json';
import { isObject, listOf, objectOf, objectsOf, stringOf } from '../model/json';
import type { Kinds } from '../model/kinds';
import type { Text } from '../model/text';
import { free, kebab, text } from '../model/text';
import type { Activity, Point, Workflow } from '../model/workflow';
import { activitiesOf, connectionsOf, portOf, positionOf, procedureOf } from '../model/workflow';
import { words } from '../words/say';
import { answersIn } from './answers';
import type { Nearest } from './nearest';
import { joining, nearestOf } from './nearest';
import { Across, Down, placed, runsAcross } from './places';
import { asToday, shortType, waysOf, withoutScripts } from './reading';
import type { Became } from './steps';
import { becameOf, isAutomatic, isChosen, nameFor, stepFrom } from './steps';
import type { Added } from './tokens';
import { drawnOut } from './tokens';
import type { Leaving, Line, Piece, Placed } from './unfold';
import { unfolding } from './unfold';

export interface FromElsa {
  readonly workflow: Workflow;
  readonly became: readonly Became[];
  readonly also: readonly Text[];
}

/** A drawing that this product has not made. */
export const isForeign = (workflow: Workflow): boolean => !isObject(objectOf(workflow.customProperties)['procedure']);

/** Prepares a file for import. In a drawing of ours, it converts only the steps that were added with Elsa's tools and cannot run here. */
export const taken = (file: Workflow, kinds: Kinds, at: string): FromElsa =>
  isForeign(file) ? fromElsa(file, kinds, at) : withSteps(file, kinds, at);

function withSteps(file: Workflow, kinds: Kinds, at: string): FromElsa {
  const became: Became[] = [];
  const ports = new Map<string, Nearest['port']>();
  const activities = activitiesOf(file).map((activity) => {
    if (kinds.has(activity.type) && withoutScripts(activity).scripts.length === 0) return activity;
    const ways = connectionsOf(file)
      .filter((line) => line.source.activity === activity.id)
      .map(portOf);
    const nearest = nearestOf(activity, activity.type, ways.length === 0 ? ['Done'] : ways, kinds);
    const name = nameFor(activity, nearest, kinds);
    const step = stepFrom(activity, nearest, {
      id: activity.id,
      called: activity.name ?? pascal(activity.id),
      name,
      at,
    });
    ports.set(step.id, nearest.port);
    became.push(becameOf(step, name, nearest));
    return step;
  });
  if (became.length === 0) return { workflow: file, became, also: [] };
  const connections = connectionsOf(file).map((line) => {
    const port = ports.get(line.source.activity);
    return port === undefined ? line : { ...line, source: { ...line.source, port: port(portOf(line)) } };
  });
  return { workflow: { ...file, root: { ...file.root, activities, connections } }, became, also: [] };
}

const pascal = (id: string): string =>
  id
    .split('-')
    .map((word) => word.charAt(0).toUpperCase() + word.slice(1))
    .join('');

/**
 * Converts a procedure that was drawn with Elsa. Every step becomes a step that runs here. It keeps its original content, and gets a note
 * on what it was and what is left to decide. A person must replace the scripts. Lines and positions stay.
 */
function fromElsa(file: Workflow, kinds: Kinds, at: string): FromElsa {
  const today = asToday(file) as unknown as Workflow;
  const root = ended(today.root);
  const became: Became[] = [];
  const [ids, names] = [new Set<string>(), new Set<string>()];

  const answers = answersIn(today);
  const followed = new Map<string, (ids: ReadonlyMap<string, string>) => JsonObject>();
  const newIds = new Map<string, string>();
  const make = (activity: JsonObject, first: Nearest): Activity => {
    const asked = answers.asked(activity, first);
    const nearest = answers.given(activity, asked?.nearest ?? first);
    const name = nameFor(activity, nearest, kinds);
    const given = stringOf(activity['id']);
    const id = free(isChosen(given) ? given : kebab(name) || 'buoc', ids);
    ids.add(id);
    const called = free(
      /^[A-Za-z]\w*$/.test(stringOf(activity['name'])) && !isAutomatic(activity)
        ? stringOf(activity['name'])
        : pascal(id),
      names,
    );
    names.add(called);
    newIds.set(given, id);
    if (asked !== undefined) followed.set(id, asked.own);
    const step = stepFrom(activity, nearest, { id, called, name, at });
    if (given !== '') became.push(becameOf(step, name, nearest));
    return step;
  };

  const { chart, chain } = unfolding(kinds, make);
  const drawn = root.type === 'Elsa.Sequence' ? ofChain(chain(objectsOf(root.activities), true)) : chart(root, true);
  const here = laidOut(root, drawn.pieces).map((step): Activity => ({ ...step, ...followed.get(step.id)?.(newIds) }));
  const added: Text[] = [];
  const between = (type: string, label: Text, own: JsonObject = {}): Activity =>
    make({ metadata: { displayText: words(label) } }, { type, own, port: (port) => port });
  const types = new Map(
    [...drawn.pieces.values()]
      .flatMap((piece) => piece.steps)
      .map(({ activity }): [string, string] => [activity.id, activity.type]),
  );
  const merging = (mode: string): ReadonlySet<string> =>
    new Set(
      objectsOf(root.activities)
        .filter((step) => objectOf(step['customProperties'])['mergeMode'] === mode)
        .map((step) => drawn.pieces.get(stringOf(step['id']))?.first ?? ''),
    );
  const runsForEachBranch = merging('Cascade');
  const takesFirstBranch = merging('Race');
  const flow = drawnOut(
    drawn.lines,
    types,
    (kind, step, ways) => {
      if (kind === 'join') {
        added.push(text('thêm bước gộp ở chỗ các nhánh song song gặp nhau', 'a join where parallel branches meet'));
        return takesFirstBranch.has(step)
          ? between('Elsa.FlowJoin', text('Nhánh đến trước', 'The first branch'), joining('WaitAny'))
          : between('Elsa.FlowJoin', text('Chờ các nhánh', 'Wait for the branches'), joining('WaitAllActive'));
      }
      added.push(text('thêm bước tách ở chỗ một lối dẫn đến nhiều bước', 'a fork where one way led to several steps'));
      const fork = between('Elsa.FlowFork', text('Làm song song', 'Side by side'), {
        branches: { typeName: null, expression: { type: 'Object', value: JSON.stringify(ways) } },
      });
      const labels = Object.fromEntries(
        ways.map((way) => [way, { vi: became.find((each) => each.step === way)?.name ?? way }]),
      );
      return { ...fork, metadata: { ...fork.metadata, ports: labels } };
    },
    (step) => !runsForEachBranch.has(step),
  );

  const sketch = new Sketch([...here], [...flow.lines]);
  for (const each of flow.added) sketch.between(each);
  if (drawn.first !== undefined && types.get(drawn.first) !== 'Elsa.Start') {
    sketch.begin(between('Elsa.Start', text('Bắt đầu', 'Start')), drawn.first);
    added.push(text('thêm chỗ bắt đầu', 'a start'));
  }
  if (drawn.exits.length > 0) {
    const parallel = sketch.steps.some((each) => each.type === 'Elsa.FlowFork');
    sketch.end(
      parallel ? between('Elsa.End', text('Hết việc', 'Done')) : between('Elsa.Finish', text('Kết thúc', 'End')),
      drawn.exits,
    );
    added.push(text('thêm chỗ kết thúc', 'an end'));
  }
  const values = ['variables', 'inputs', 'outputs'].reduce((sum, list) => sum + listOf(today[list]).length, 0);
  return {
    workflow: resultsFollow(() => sketch.on(today))(today),
    became,
    also: [
      ...(added.length === 0
        ? []
        : [
            text(
              `Đã ${[...new Set(added.map((each) => each.vi))].join('; ')}.`,
              `Added: ${[...new Set(added.map((each) => each.en ?? ''))].join('; ')}.`,
            ),
          ]),
      ...(values === 0
        ? []
        : [
            text(
              `Tệp có ${values} biến. Ở đây thông tin của hồ sơ nằm ở biểu mẫu của từng bước, nên cần đặt các trường vào biểu mẫu.`,
              `The file has ${values} variables. Here what is known of a case stands in the forms of its steps: draw the fields there.`,
            ),
          ]),
    ],
  };
}

/** Elsa's End stops everything. In a drawing without parallel branches, it becomes a Finish, which closes the case. */
function ended(root: Workflow['root']): Workflow['root'] {
  const ways = waysOf(root);
  const parallel =
    objectsOf(root.activities).some((each) => ['FlowFork', 'Fork', 'Parallel'].includes(shortType(each))) ||
    new Set(ways.map((way) => `${way.from}:${way.port}`)).size < ways.length;
  return parallel
    ? root
    : {
        ...root,
        activities: (root.activities ?? []).map((each) =>
          each.type === 'Elsa.End'
            ? { ...each, type: 'Elsa.Finish', name: (each.name ?? '').replace(/^End(?=\d*$)/, 'Finish') }
            : each,
        ),
      };
}

const ofChain = (piece: Piece) => ({
  pieces: new Map([['', piece]]),
  lines: piece.lines,
  first: piece.first,
  exits: piece.exits,
});

/** Gives the steps their positions. A drawing without any positions gets them when it is saved. */
function laidOut(root: Workflow['root'], pieces: ReadonlyMap<string, Piece>): readonly Activity[] {
  const of = new Map(objectsOf(root.activities).map((each) => [stringOf(each['id']), each as unknown as Activity]));
  const all = [...pieces];
  const known = all.some(
    ([id]) =>
      isObject(objectOf(objectOf(objectOf(of.get(id)?.metadata)['designer'])['position'])) &&
      'x' in objectOf(objectOf(objectOf(of.get(id)?.metadata)['designer'])['position']),
  );
  if (!known) return all.flatMap(([, piece]) => piece.steps.map(({ activity }) => activity));
  const where = (id: string): Point => {
    const step = of.get(id);
    return step === undefined ? { x: 0, y: 0 } : positionOf(step);
  };
  const across = runsAcross(waysOf(root as JsonObject).map((way) => [where(way.from), where(way.to)] as const));
  const places = placed(
    all.map(([id, piece]) => ({ at: where(id), columns: piece.columns, rows: Math.max(1, piece.rows) })),
    across,
  );
  return all.flatMap(([, piece], index) => piece.steps.map((step) => at(step, places[index] ?? { x: 0, y: 0 })));
}

const at = ({ activity, column, row }: Placed, { x, y }: Point): Activity =>
  stood(activity, { x: x + column * Across, y: y + row * Down });
const stood = (activity: Activity, position: Point): Activity => ({
  ...activity,
  metadata: { ...activity.metadata, designer: { position: { ...position }, size: { width: 0, height: 0 } } },
});
const hasPlace = (activity: Activity): boolean => isObject(objectOf(activity.metadata)['designer']);

/** The new drawing while steps are inserted into it. Lower steps move down to make room. */
class Sketch {
  constructor(
    public steps: Activity[],
    private lines: Line[],
  ) {}

  between({ activity, after, before }: Added): void {
    const beside = this.steps.find((each) => each.id === (after ?? before));
    if (beside === undefined) return;
    const { x, y } = positionOf(beside);
    this.put(activity, { x, y: after === undefined ? y : y + Down });
  }

  begin(start: Activity, first: string): void {
    const { x, y } = positionOf(this.steps.find((each) => each.id === first) ?? start);
    this.put(start, { x, y });
    this.lines = [{ step: start.id, port: 'Done', to: first }, ...this.lines];
  }

  end(end: Activity, exits: readonly Leaving[]): void {
    const last = this.steps.reduce(
      (low, each) => (positionOf(each).y >= positionOf(low).y ? each : low),
      this.steps[0] ?? end,
    );
    this.put(end, { x: positionOf(last).x, y: positionOf(last).y + Down });
    this.lines = [...this.lines, ...exits.map((exit) => ({ ...exit, to: end.id }))];
  }

  /** Puts a step in a row of its own. Steps in that row or below it move down one row. */
  private put(activity: Activity, place: Point): void {
    if (!this.steps.some(hasPlace)) {
      this.steps.push(activity);
      return;
    }
    this.steps = [
      ...this.steps.map((each) => {
        const { x, y } = positionOf(each);
        return y >= place.y ? stood(each, { x, y: y + Down }) : each;
      }),
      stood(activity, place),
    ];
  }

  /** Writes the drawing into the file, with the start at the origin. */
  on(file: Workflow): Workflow {
    const start = this.steps.find((each) => each.type === 'Elsa.Start');
    const from = start === undefined ? { x: 0, y: 0 } : positionOf(start);
    const activities = this.steps.map((each) => {
      const { x, y } = positionOf(each);
      return hasPlace(each) ? stood(each, { x: x - from.x, y: y - from.y }) : each;
    });
    const empty = emptyWorkflow(
      file.definitionId,
      file.name,
      kebab(file.name)
        .split('-')
        .filter(Boolean)
        .map((word) => word.charAt(0).toUpperCase())
        .join('')
        .slice(0, 4),
    );
    const { $schema: _, ...today } = file;
    const connections = this.lines.map((line) => ({
      source: { activity: line.step, port: line.port },
      target: { activity: line.to, port: 'In' },
    }));
    return {
      ...today,
      version: typeof file.version === 'number' ? file.version : 1,
      toolVersion: '3.8.0.0',
      customProperties: { ...objectOf(file.customProperties), procedure: procedureOf(empty) },
      root: {
        id: stringOf(file.root.id) || 'root',
        name: stringOf(file.root['name']) || 'Flowchart1',
        type: 'Elsa.Flowchart',
        version: 1,
        customProperties: {},
        metadata: {},
        variables: [],
        activities,
        connections,
      },
    };
  }
}

/** Removes the steps that do nothing here, and joins the lines before and after them. */
export const withoutIdle = (workflow: Workflow, became: readonly Became[]): Workflow =>
  became
    .filter((each) => each.how === 'idle')
    .reduce((drawing, { step }) => remove(new Set([step]))(drawing), workflow);
