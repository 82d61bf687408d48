import type { Catalogue } from '../api/vocabulary';
import { objectsOf, stringOf } from '../model/json';
import type { Kinds } from '../model/kinds';
import { outcomesOf, Overdue, portsOf, returnsToItself } from '../model/kinds';
import { returnsOf } from '../model/returns';
import { textOf } from '../model/text';
import type { Activity, Connection, Workflow } from '../model/workflow';
import {
  activitiesOf,
  connectionsOf,
  DefaultPort,
  labelOf,
  portOf,
  positionOf,
  procedureOf,
  unwrapped,
} from '../model/workflow';
import { labelFor } from '../words/describe';
import { t } from '../words/locale';
import type { Box, LaneFlow, LaneNode } from './lanes';
import { LaneLayout } from './lanes';
import { element, extension, Namespaces, oneLine, serialized } from './xml';

interface FlowNode extends LaneNode {
  readonly tag: string;
  readonly step: Activity;
  /**
   * Set only for an interrupt: the step that it leads to. It is drawn as an extra start, whose `step` exists only in
   * the diagram.
   */
  readonly goTo?: string;
}
interface Flow extends LaneFlow {
  readonly name: string;
  /** The flow is one of several alternatives. */
  readonly isChoice: boolean;
  readonly content: Element;
}

/** The procedure as BPMN 2.0, with a lane for each post. See docs/reference/bpmn.md. */
export function toBpmn(workflow: Workflow, catalogue: Catalogue): string {
  const nodes = nodesOf(workflow, catalogue);
  const flows = flowsOf(workflow, nodes, catalogue.kinds);
  const layout = new LaneLayout(nodes, flows);
  const timed = [...new Set(flows.filter((flow) => flow.isOverdue).map((flow) => flow.from))];
  const lanes = [...layout.lanes].map(([name, box], index) => ({ id: `Lane_${index}`, name, box }));
  const membersOf = (lane: string): Element[] =>
    nodes.filter((node) => node.lane === lane).map((node) => element('bpmn:flowNodeRef', {}, node.id));
  const inFileOrder = activitiesOf(workflow).flatMap((step) => nodes.filter((node) => node.step === step));
  const process = element(
    'bpmn:process',
    { id: 'Process', name: workflow.name, isExecutable: false },
    extension('definition', { ...workflow, root: { ...workflow.root, activities: [], connections: [] } }),
    element(
      'bpmn:laneSet',
      { id: 'Lanes' },
      ...lanes.map(({ id, name }) => element('bpmn:lane', { id, name }, ...membersOf(name))),
    ),
    ...[...inFileOrder, ...nodes.filter((node) => node.goTo !== undefined)].map((node) => nodeElement(node, flows)),
    ...timed.map((id) => timerElement(id, flows)),
    ...flows.map(flowElement),
  );
  const plane = element(
    'bpmndi:BPMNPlane',
    { id: 'Plane', bpmnElement: 'Collaboration' },
    band('Pool', layout.pool),
    ...lanes.map(({ id, box }) => band(id, box)),
    ...nodes.map((node) => nodeShape(node, layout.boxOf(node.id))),
    ...timed.map((id) => shape(timerId(id), layout.timerOf(id))),
    ...flows.map((flow) => edge(flow, layout)),
  );
  const pool = element('bpmn:participant', { id: 'Pool', name: workflow.name, processRef: 'Process' });
  return serialized(
    element(
      'bpmn:definitions',
      { id: 'Definitions', targetNamespace: Namespaces.procedures, exporter: 'Procedures' },
      element('bpmn:collaboration', { id: 'Collaboration' }, pool),
      process,
      element('bpmndi:BPMNDiagram', { id: 'Diagram' }, plane),
    ),
  );
}

/** Lists the nodes from top to bottom. A step without an assignee stays in the lane of the step above it. */
function nodesOf(workflow: Workflow, { kinds, vocabulary }: Catalogue): readonly FlowNode[] {
  const steps = activitiesOf(workflow).toSorted((a, b) => positionOf(a).y - positionOf(b).y);
  const postOf = (step: Activity): string => {
    const [who] = objectsOf(unwrapped(step['who']));
    if (who === undefined) return '';
    return (
      labelFor(vocabulary.roles, stringOf(who['role'])) || t('Người được nêu trong hồ sơ', 'A person named in the case')
    );
  };
  let lane = steps.map(postOf).find(Boolean) ?? '';
  return steps.flatMap((step, index) => {
    lane = postOf(step) || lane;
    const tag = tagOf(step, kinds);
    const node = { id: `Step_${index}`, lane, tag, shape: shapeOf(tag), step };
    return [...interruptsTo(node, workflow), node];
  });
}

function interruptsTo(target: FlowNode, workflow: Workflow): readonly FlowNode[] {
  const interrupts = objectsOf(procedureOf(workflow)['interrupts']).filter(
    (interrupt) => interrupt['goTo'] === target.step.id,
  );
  return interrupts.map((interrupt, index) => {
    const id = `${target.id}_interrupt_${index}`;
    const step = { id, type: 'Elsa.Start', name: textOf(interrupt).vi };
    return { id, lane: target.lane, tag: 'startEvent', shape: 'event', step, goTo: target.step.id };
  });
}

function tagOf(step: Activity, kinds: Kinds): string {
  const mode = unwrapped(step['mode']);
  switch (step.type) {
    case 'Elsa.Start':
      return 'startEvent';
    case 'Elsa.End':
    case 'Elsa.Finish':
      return 'endEvent';
    case 'Elsa.FlowDecision':
    case 'Elsa.FlowSwitch':
      return mode === 'MatchAny' ? 'inclusiveGateway' : 'exclusiveGateway';
    case 'Elsa.FlowFork':
      return 'parallelGateway';
    case 'Elsa.FlowJoin':
      if (mode === 'WaitAny') return 'complexGateway';
      return mode === 'WaitAll' ? 'parallelGateway' : 'inclusiveGateway';
    case 'Procedures.Wait':
      return 'intermediateCatchEvent';
    case 'Procedures.Notice':
    case 'Procedures.Send':
      return 'sendTask';
    default:
      return kinds.get(step.type)?.isHuman === true ? 'userTask' : 'serviceTask';
  }
}

function shapeOf(tag: string): LaneNode['shape'] {
  if (tag.endsWith('Task')) return 'task';
  return tag.endsWith('Gateway') ? 'gateway' : 'event';
}

/** The connections of the workflow, including the implicit ones. */
function flowsOf(workflow: Workflow, nodes: readonly FlowNode[], kinds: Kinds): readonly Flow[] {
  const lines = connectionsOf(workflow).map((line) => ({ line, content: extension('line', line) }));
  const returns = nodes
    .flatMap((node) => implicitConnectionsOf(node, workflow, kinds))
    .map((line) => ({ line, content: extension('return', {}) }));
  const byStep = new Map(nodes.map((node) => [node.step.id, node]));
  return [...lines, ...returns].flatMap(({ line, content }, index) => {
    const from = byStep.get(line.source.activity);
    const to = byStep.get(line.target.activity);
    if (from === undefined || to === undefined) return [];
    const ports = portsOf(from.step, kinds.get(from.step.type));
    const isOverdue = portOf(line) === Overdue;
    const hasSeveralExits =
      ports.filter((port) => port.id !== Overdue).length > 1 || from.step['reroute'] !== undefined;
    const label = ports.find((port) => port.id === portOf(line))?.label.vi ?? 'Thẩm quyền thay đổi';
    const isChoice = hasSeveralExits && !isOverdue && from.tag !== 'parallelGateway';
    return {
      id: `Flow_${index}`,
      from: from.id,
      to: to.id,
      name: hasSeveralExits || isOverdue ? label : '',
      isOverdue,
      isChoice,
      content,
    };
  });
}

/** Returns, rerouted votes, interrupts, and outcomes after which the case waits at the same step. */
function implicitConnectionsOf({ step, goTo }: FlowNode, workflow: Workflow, kinds: Kinds): readonly Connection[] {
  const kind = kinds.get(step.type);
  const returns = goTo === undefined ? returnsOf(workflow, step, kinds) : [{ port: DefaultPort, to: goTo }];
  const lines = connectionsOf(workflow).filter((line) => line.source.activity === step.id);
  const taken = new Set([...lines.map(portOf), ...returns.map((exit) => exit.port)]);
  const loops = (kind?.isHuman === true ? outcomesOf(step, kind) : [])
    .filter((outcome) => returnsToItself(kind, stringOf(outcome['id'])) || outcome['suspendsUntil'] !== undefined)
    .map((outcome) => ({ port: stringOf(outcome['id']), to: step.id }))
    .filter((exit) => !taken.has(exit.port));
  return [...returns, ...loops].map(({ port, to }) => ({
    source: { activity: step.id, port },
    target: { activity: to },
  }));
}

const timerId = (task: string): string => `${task}_overdue`;
const sourceOf = (flow: Flow): string => (flow.isOverdue ? timerId(flow.from) : flow.from);

const flowsAt = (id: string, flows: readonly Flow[]): readonly Element[] => [
  ...flows.filter((flow) => flow.to === id).map((flow) => element('bpmn:incoming', {}, flow.id)),
  ...flows.filter((flow) => sourceOf(flow) === id).map((flow) => element('bpmn:outgoing', {}, flow.id)),
];

function nodeElement({ id, tag, step, goTo }: FlowNode, flows: readonly Flow[]): Element {
  const content = goTo === undefined ? extension('step', step) : extension('return', {});
  const node = element(`bpmn:${tag}`, { id, name: labelOf(step).vi }, content, ...flowsAt(id, flows));
  if (goTo !== undefined) node.append(element('bpmn:signalEventDefinition'));
  if (step.type === 'Elsa.Finish') node.append(element('bpmn:terminateEventDefinition'));
  if (step.type === 'Procedures.Wait') node.append(element('bpmn:timerEventDefinition'));
  return node;
}

const timerElement = (task: string, flows: readonly Flow[]): Element =>
  element(
    'bpmn:boundaryEvent',
    { id: timerId(task), attachedToRef: task, cancelActivity: false },
    ...flowsAt(timerId(task), flows),
    element('bpmn:timerEventDefinition'),
  );

function flowElement(flow: Flow): Element {
  const created = element(
    'bpmn:sequenceFlow',
    { id: flow.id, name: flow.name, sourceRef: sourceOf(flow), targetRef: flow.to },
    flow.content,
  );
  if (flow.isChoice) created.append(element('bpmn:conditionExpression', {}, oneLine(flow.name)));
  return created;
}

const shape = (id: string, box: Box, flags: Readonly<Record<string, boolean>> = {}): Element =>
  element('bpmndi:BPMNShape', { id: `${id}_di`, bpmnElement: id, ...flags }, element('dc:Bounds', box));

const band = (id: string, box: Box): Element => shape(id, box, { isHorizontal: true });

const label = (box: Box): Element => element('bpmndi:BPMNLabel', {}, element('dc:Bounds', box));

function nodeShape(node: FlowNode, box: Box): Element {
  const created = shape(node.id, box, node.tag === 'exclusiveGateway' ? { isMarkerVisible: true } : {});
  if (node.shape !== 'task')
    created.append(label({ x: box.x + box.width / 2 - 80, y: box.y - 50, width: 160, height: 44 }));
  return created;
}

function edge(flow: Flow, layout: LaneLayout): Element {
  const points = layout.routeOf(flow).map((point) => element('di:waypoint', point));
  return element(
    'bpmndi:BPMNEdge',
    { id: `${flow.id}_di`, bpmnElement: flow.id },
    ...points,
    label(layout.labelOf(flow)),
  );
}
