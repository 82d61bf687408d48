import { initialsOf } from '../model/copying';
import { emptyWorkflow, remove, resultsFollow } from '../model/edits';
import type { JsonObject } from '../model/json';
import { isObject, listOf, objectOf, objectsOf, stringOf, valueAt } from '../model/json';
import type { Kinds } from '../model/kinds';
import type { Text } from '../model/text';
import { kebab, pascal, plural, text, uniqueId } from '../model/text';
import type { Activity, Point, Workflow } from '../model/workflow';
import { activitiesOf, connectionsOf, portOf, positionOf, procedureOf } from '../model/workflow';
import { localise } from '../words/locale';
import { answersIn } from './answers';
import type { Exit, Line, Piece, Placed } from './flatten';
import { createFlattener } from './flatten';
import type { AddedGateway } from './forksAndJoins';
import { addForksAndJoins } from './forksAndJoins';
import { ColumnWidth, computePositions, RowHeight, runsAcross } from './positions';
import { readConnections, shortType, toCurrentFormat, withoutScripts } from './reading';
import type { StepMapping } from './stepMapping';
import { forkBranches, joinMode, mapActivity } from './stepMapping';
import type { ConvertedStep } from './steps';
import { convertedStepOf, hasGeneratedName, isReadableId, nameFor, stepFrom } from './steps';

export interface ConversionResult {
  readonly workflow: Workflow;
  readonly convertedSteps: readonly ConvertedStep[];
  readonly remarks: readonly Text[];
}

/** True if another tool created the workflow. */
export const isForeign = (workflow: Workflow): boolean => !isObject(objectOf(workflow.customProperties)['procedure']);

/** Prepares a file for import. In a workflow of ours, it converts only the steps that were added with Elsa's tools and cannot run here. */
export const convertFile = (file: Workflow, kinds: Kinds, at: string): ConversionResult =>
  isForeign(file) ? fromElsa(file, kinds, at) : convertUnsupportedSteps(file, kinds, at);

function convertUnsupportedSteps(file: Workflow, kinds: Kinds, at: string): ConversionResult {
  const convertedSteps: ConvertedStep[] = [];
  const ports = new Map<string, StepMapping['port']>();
  const activities = activitiesOf(file).map((activity) => {
    if (kinds.has(activity.type) && withoutScripts(activity).scripts.length === 0) return activity;
    const exits = connectionsOf(file)
      .filter((line) => line.source.activity === activity.id)
      .map(portOf);
    const mapping = mapActivity(activity, activity.type, exits.length === 0 ? ['Done'] : exits, kinds);
    const name = nameFor(activity, mapping, kinds);
    const step = stepFrom(activity, mapping, {
      id: activity.id,
      called: activity.name ?? pascal(activity.id),
      name,
      at,
    });
    ports.set(step.id, mapping.port);
    convertedSteps.push(convertedStepOf(step, name, mapping));
    return step;
  });
  if (convertedSteps.length === 0) return { workflow: file, convertedSteps, remarks: [] };
  const connections = connectionsOf(file).map((line) => {
    const port = ports.get(line.source.activity);
    return port === undefined ? line : { ...line, source: { ...line.source, port: port(portOf(line)) } };
  });
  return { workflow: { ...file, root: { ...file.root, activities, connections } }, convertedSteps, remarks: [] };
}

/**
 * Converts a procedure that was drawn with Elsa. Every step becomes a step that runs here. It keeps its original content, and gets a note
 * on what it was and what is left to decide. A person must replace the scripts. Lines and positions stay.
 */
function fromElsa(file: Workflow, kinds: Kinds, at: string): ConversionResult {
  const normalised = toCurrentFormat(file) as unknown as Workflow;
  const root = withFinishSteps(normalised.root);
  const convertedSteps: ConvertedStep[] = [];
  const [ids, names] = [new Set<string>(), new Set<string>()];

  const answers = answersIn(normalised);
  const conditionsByStep = new Map<string, (ids: ReadonlyMap<string, string>) => JsonObject>();
  const newIds = new Map<string, string>();
  const createStep = (activity: JsonObject, first: StepMapping): Activity => {
    const conversion = answers.withConditions(activity, first);
    const mapping = answers.withOutcomes(activity, conversion?.mapping ?? first);
    const name = nameFor(activity, mapping, kinds);
    const originalId = stringOf(activity['id']);
    const id = uniqueId(isReadableId(originalId) ? originalId : kebab(name) || 'buoc', ids);
    ids.add(id);
    const called = uniqueId(
      /^[A-Za-z]\w*$/.test(stringOf(activity['name'])) && !hasGeneratedName(activity)
        ? stringOf(activity['name'])
        : pascal(id),
      names,
    );
    names.add(called);
    newIds.set(originalId, id);
    if (conversion !== undefined) conditionsByStep.set(id, conversion.properties);
    const step = stepFrom(activity, mapping, { id, called, name, at });
    if (originalId !== '') convertedSteps.push(convertedStepOf(step, name, mapping));
    return step;
  };

  const { chart, chain } = createFlattener(kinds, createStep);
  const flattened =
    root.type === 'Elsa.Sequence' ? ofChain(chain(objectsOf(root.activities), true)) : chart(root, true);
  const placedSteps = laidOut(root, flattened.pieces).map((step): Activity => ({
    ...step,
    ...conditionsByStep.get(step.id)?.(newIds),
  }));
  const added: Text[] = [];
  const createControlStep = (type: string, label: Text, properties: JsonObject = {}): Activity =>
    createStep({ metadata: { displayText: localise(label) } }, { type, properties, port: (port) => port });
  const types = new Map(
    [...flattened.pieces.values()]
      .flatMap((piece) => piece.steps)
      .map(({ activity }): [string, string] => [activity.id, activity.type]),
  );
  const merging = (mode: string): ReadonlySet<string> =>
    new Set(
      objectsOf(root.activities)
        .filter((step) => objectOf(step['customProperties'])['mergeMode'] === mode)
        .map((step) => flattened.pieces.get(stringOf(step['id']))?.first ?? ''),
    );
  const runsForEachBranch = merging('Cascade');
  const takesFirstBranch = merging('Race');
  const flow = addForksAndJoins(
    flattened.lines,
    types,
    (kind, step, exits) => {
      if (kind === 'join') {
        added.push(text('thêm bước gộp ở chỗ các nhánh song song gặp nhau', 'a join where parallel branches meet'));
        return takesFirstBranch.has(step)
          ? createControlStep('Elsa.FlowJoin', text('Nhánh đến trước', 'The first branch'), joinMode('WaitAny'))
          : createControlStep(
              'Elsa.FlowJoin',
              text('Chờ các nhánh', 'Wait for the branches'),
              joinMode('WaitAllActive'),
            );
      }
      added.push(
        text('thêm bước tách ở chỗ một lối dẫn đến nhiều bước', 'a fork where one outcome led to several steps'),
      );
      const fork = createControlStep('Elsa.FlowFork', text('Làm song song', 'In parallel'), forkBranches(exits));
      const labels = Object.fromEntries(
        exits.map((exit) => [exit, { vi: convertedSteps.find((converted) => converted.step === exit)?.name ?? exit }]),
      );
      return { ...fork, metadata: { ...fork.metadata, ports: labels } };
    },
    (step) => !runsForEachBranch.has(step),
  );

  const builder = new FlowchartBuilder([...placedSteps], [...flow.lines]);
  for (const addition of flow.added) builder.between(addition);
  if (flattened.first !== undefined && types.get(flattened.first) !== 'Elsa.Start') {
    builder.begin(createControlStep('Elsa.Start', text('Bắt đầu', 'Start')), flattened.first);
    added.push(text('thêm chỗ bắt đầu', 'a start'));
  }
  if (flattened.exits.length > 0) {
    const parallel = builder.steps.some((step) => step.type === 'Elsa.FlowFork');
    builder.end(
      parallel
        ? createControlStep('Elsa.End', text('Hết việc', 'Done'))
        : createControlStep('Elsa.Finish', text('Kết thúc', 'End')),
      flattened.exits,
    );
    added.push(text('thêm chỗ kết thúc', 'an end'));
  }
  const variableCount = ['variables', 'inputs', 'outputs'].reduce(
    (sum, list) => sum + listOf(normalised[list]).length,
    0,
  );
  return {
    workflow: resultsFollow(() => builder.writeInto(normalised))(normalised),
    convertedSteps,
    remarks: [
      ...(added.length === 0
        ? []
        : [
            text(
              `Đã ${[...new Set(added.map((addition) => addition.vi))].join('; ')}.`,
              `Added: ${[...new Set(added.map((addition) => addition.en ?? ''))].join('; ')}.`,
            ),
          ]),
      ...(variableCount === 0
        ? []
        : [
            text(
              `Tệp có ${variableCount} biến. Ở đây thông tin của hồ sơ nằm ở biểu mẫu của từng bước, nên cần đặt các trường vào biểu mẫu.`,
              `The file has ${plural(variableCount, 'variable')}. Here, case data is entered in forms, so add the fields you need to the steps.`,
            ),
          ]),
    ],
  };
}

/** Elsa's End stops everything. In a workflow without parallel branches, it becomes a Finish, which closes the case. */
function withFinishSteps(root: Workflow['root']): Workflow['root'] {
  const exits = readConnections(root);
  const parallel =
    objectsOf(root.activities).some((step) => ['FlowFork', 'Fork', 'Parallel'].includes(shortType(step))) ||
    new Set(exits.map((exit) => `${exit.from}:${exit.port}`)).size < exits.length;
  return parallel
    ? root
    : {
        ...root,
        activities: (root.activities ?? []).map((step) =>
          step.type === 'Elsa.End'
            ? { ...step, type: 'Elsa.Finish', name: (step.name ?? '').replace(/^End(?=\d*$)/, 'Finish') }
            : step,
        ),
      };
}

const ofChain = (piece: Piece) => ({
  pieces: new Map([['', piece]]),
  lines: piece.lines,
  first: piece.first,
  exits: piece.exits,
});

/** Gives the steps their positions. A workflow without any positions gets them when it is saved. */
function laidOut(root: Workflow['root'], pieces: ReadonlyMap<string, Piece>): readonly Activity[] {
  const originalById = new Map(
    objectsOf(root.activities).map((step) => [stringOf(step['id']), step as unknown as Activity]),
  );
  const all = [...pieces];
  const hasPositions = all.some(
    ([id]) => 'x' in objectOf(valueAt(originalById.get(id), ['metadata', 'designer', 'position'])),
  );
  if (!hasPositions) return all.flatMap(([, piece]) => piece.steps.map(({ activity }) => activity));
  const originalPosition = (id: string): Point => {
    const step = originalById.get(id);
    return step === undefined ? { x: 0, y: 0 } : positionOf(step);
  };
  const across = runsAcross(
    readConnections(root).map((exit) => [originalPosition(exit.from), originalPosition(exit.to)] as const),
  );
  const places = computePositions(
    all.map(([id, piece]) => ({ at: originalPosition(id), columns: piece.columns, rows: Math.max(1, piece.rows) })),
    across,
  );
  return all.flatMap(([, piece], index) => piece.steps.map((step) => at(step, places[index] ?? { x: 0, y: 0 })));
}

const at = ({ activity, column, row }: Placed, { x, y }: Point): Activity =>
  withPosition(activity, { x: x + column * ColumnWidth, y: y + row * RowHeight });
const withPosition = (activity: Activity, position: Point): Activity => ({
  ...activity,
  metadata: { ...activity.metadata, designer: { position: { ...position }, size: { width: 0, height: 0 } } },
});
const hasPosition = (activity: Activity): boolean => isObject(objectOf(activity.metadata)['designer']);

/** The new workflow while steps are inserted into it. Lower steps move down to make room. */
class FlowchartBuilder {
  constructor(
    public steps: Activity[],
    private lines: Line[],
  ) {}

  between({ activity, after, before }: AddedGateway): void {
    const neighbour = this.steps.find((step) => step.id === (after ?? before));
    if (neighbour === undefined) return;
    const { x, y } = positionOf(neighbour);
    this.put(activity, { x, y: after === undefined ? y : y + RowHeight });
  }

  begin(start: Activity, first: string): void {
    const { x, y } = positionOf(this.steps.find((step) => step.id === first) ?? start);
    this.put(start, { x, y });
    this.lines = [{ step: start.id, port: 'Done', to: first }, ...this.lines];
  }

  end(end: Activity, exits: readonly Exit[]): void {
    const last = this.steps.reduce(
      (low, step) => (positionOf(step).y >= positionOf(low).y ? step : low),
      this.steps[0] ?? end,
    );
    this.put(end, { x: positionOf(last).x, y: positionOf(last).y + RowHeight });
    this.lines = [...this.lines, ...exits.map((exit) => ({ ...exit, to: end.id }))];
  }

  /** Puts a step in a row of its own. Steps in that row or below it move down one row. */
  private put(activity: Activity, place: Point): void {
    if (!this.steps.some(hasPosition)) {
      this.steps.push(activity);
      return;
    }
    this.steps = [
      ...this.steps.map((step) => {
        const { x, y } = positionOf(step);
        return y >= place.y ? withPosition(step, { x, y: y + RowHeight }) : step;
      }),
      withPosition(activity, place),
    ];
  }

  /** Writes the workflow into the file, with the start at the origin. */
  writeInto(file: Workflow): Workflow {
    const start = this.steps.find((step) => step.type === 'Elsa.Start');
    const from = start === undefined ? { x: 0, y: 0 } : positionOf(start);
    const activities = this.steps.map((step) => {
      const { x, y } = positionOf(step);
      return hasPosition(step) ? withPosition(step, { x: x - from.x, y: y - from.y }) : step;
    });
    const empty = emptyWorkflow(file.definitionId, file.name, initialsOf(kebab(file.name)));
    const { $schema: _, ...normalised } = file;
    const connections = this.lines.map((line) => ({
      source: { activity: line.step, port: line.port },
      target: { activity: line.to, port: 'In' },
    }));
    return {
      ...normalised,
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
export const withoutIdle = (workflow: Workflow, convertedSteps: readonly ConvertedStep[]): Workflow =>
  convertedSteps
    .filter((converted) => converted.how === 'idle')
    .reduce((result, { step }) => remove(new Set([step]))(result), workflow);
