import type { FromElsa } from '../elsa/fromElsa';
import type { Nearest } from '../elsa/nearest';
import type { Became } from '../elsa/steps';
import { becameOf } from '../elsa/steps';
import { initialsOf } from '../model/copying';
import { emptyWorkflow, resultsFollow } from '../model/edits';
import { objectOf, stringOf, withValueAt } from '../model/json';
import type { Kinds } from '../model/kinds';
import { Overdue, portsOf } from '../model/kinds';
import { free, text } from '../model/text';
import type { Activity, Connection, Workflow } from '../model/workflow';
import { DefaultPort, labelOf, withNotes } from '../model/workflow';
import { t, words } from '../words/say';
import type { Exit, ForeignNode } from './foreignSteps';
import { fork, idFor, nearestStep, timerOf } from './foreignSteps';
import type { Flow } from './process';
import { graphOf } from './process';
import { attributeOf, childOf, extensionOf, oneLine } from './xml';

/** Turns a process into a drawing. A file that we exported comes back complete, with the names and flows that it has now. */
export function converted(process: Element, name: string, kinds: Kinds, now: string): FromElsa {
  const { nodes, flows, dropped: also } = graphOf(process);
  const drawing = new Conversion(kinds, now);
  // our own steps come first, so that they keep their ids
  const foreign: ForeignNode[] = [];
  for (const node of nodes) {
    const own = extensionOf(node.element, 'step');
    if (own === undefined) foreign.push(node);
    else drawing.addOwn(node.element, own as Activity);
  }
  for (const node of foreign) drawing.addForeign(node);
  drawing.connect(flows);

  const id = idFor(name);
  const frame = (extensionOf(process, 'definition') as Workflow | undefined) ?? emptyWorkflow(id, name, initialsOf(id));
  const workflow = { ...frame, root: { ...frame.root, activities: drawing.steps, connections: drawing.lines } };
  if (drawing.steps.length === nodes.length - foreign.length) return { workflow, became: drawing.became, also };
  return {
    workflow: resultsFollow(() => workflow)(frame),
    became: drawing.became,
    also: [
      ...also,
      text('Sơ đồ được sắp xếp lại từ trên xuống.', 'The drawing was laid out anew, from top to bottom.'),
    ],
  };
}

/** The steps and lines of a drawing while they are collected. */
class Conversion {
  readonly steps: Activity[] = [];
  readonly lines: Connection[] = [];
  readonly became: Became[] = [];
  private readonly ids = new Set<string>();
  private readonly stepOf = new Map<Element, { readonly id: string; readonly portOf: (flow: Flow) => string }>();

  constructor(
    private readonly kinds: Kinds,
    private readonly now: string,
  ) {}

  addOwn(node: Element, own: Activity): void {
    if (stringOf(own.id) === '' || stringOf(own.type) === '') throw new SyntaxError('A step lacks its id or type.');
    const name = attributeOf(node, 'name');
    const isRenamed = name !== '' && name !== oneLine(labelOf(own).vi);
    const step = {
      ...(isRenamed ? withValueAt(own, ['metadata', 'displayText'], name) : own),
      id: this.freeId(own.id),
    };
    const ports = portsOf(step, this.kinds.get(step.type));
    const portOf = (flow: Flow): string => {
      if (timerOf(flow.boundary) !== undefined) return Overdue;
      const exported = objectOf(extensionOf(flow.element, 'line')?.['source']);
      if (exported['activity'] === own.id) return stringOf(exported['port']) || DefaultPort;
      return (ports.find((port) => port.label.vi === flow.name) ?? ports[0])?.id ?? DefaultPort;
    };
    this.steps.push(step);
    this.became.push({
      step: step.id,
      name: labelOf(step).vi,
      type: step.type,
      how: 'same',
      did: undefined,
      open: undefined,
    });
    this.stepOf.set(node, { id: step.id, portOf });
  }

  addForeign(node: ForeignNode): void {
    const nearest = nearestStep(node);
    const id = this.add(nearest, node.exits, node.element);
    this.stepOf.set(node.element, { id, portOf: (flow) => nearest.port(flow.id) });
  }

  /** A port has one line here, so several flows from one port get a fork. */
  connect(flows: readonly Flow[]): void {
    const ways = flows.flatMap((flow) => {
      const from = this.stepOf.get(flow.from);
      const to = this.stepOf.get(flow.to);
      return from === undefined || to === undefined
        ? []
        : { ...flow, step: from.id, port: from.portOf(flow), target: to.id };
    });
    for (const way of ways) {
      const alike = ways.filter((other) => other.step === way.step && other.port === way.port);
      const exported = extensionOf(way.element, 'line');
      if (alike.length === 1 || alike.every((other) => extensionOf(other.element, 'line') !== undefined)) {
        this.lines.push({ ...exported, ...line(way.step, way.port, way.target) });
      } else if (way === alike[0]) {
        const split = fork(alike);
        const id = this.add(split, alike);
        this.lines.push(
          line(way.step, way.port, id),
          ...alike.map((branch) => line(id, split.port(branch.id), branch.target)),
        );
      }
    }
  }

  private add(nearest: Nearest, exits: readonly Exit[], node?: Element): string {
    const { type, own, did, open } = nearest;
    const name = attributeOf(node, 'name') || words(nearest.called ?? this.kinds.get(type)?.name ?? text(type));
    const id = this.freeId(idFor(name));
    const ports = Object.fromEntries(exits.map((exit) => [nearest.port(exit.id), { vi: exit.name }]));
    const metadata = type === 'Elsa.FlowFork' ? { displayText: name, ports } : { displayText: name };
    const remarks = [did && words(did), open && words(open), childOf(node, 'documentation')?.textContent.trim()];
    const notes = remarks.flatMap((remark) =>
      remark ? { text: remark, author: t('Nhập từ BPMN', 'Import from BPMN'), at: this.now } : [],
    );
    const step = withNotes({ id, type, version: 1, ...own, customProperties: {}, metadata }, notes);
    this.steps.push(step);
    this.became.push(becameOf(step, name, nearest));
    return id;
  }

  private freeId(wanted: string): string {
    const id = free(wanted, this.ids);
    this.ids.add(id);
    return id;
  }
}

const line = (from: string, port: string, to: string): Connection => ({
  source: { activity: from, port },
  target: { activity: to, port: 'In' },
});
