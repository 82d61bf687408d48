import type { ConversionResult } from '../elsa/fromElsa';
import type { StepMapping } from '../elsa/stepMapping';
import type { ConvertedStep } from '../elsa/steps';
import { convertedStepOf } from '../elsa/steps';
import { initialsOf } from '../model/copying';
import { emptyWorkflow, resultsFollow } from '../model/edits';
import { objectOf, stringOf, withValueAt } from '../model/json';
import type { Kinds } from '../model/kinds';
import { Overdue, portsOf } from '../model/kinds';
import { uniqueId, text } from '../model/text';
import type { Activity, Connection, Workflow } from '../model/workflow';
import { DefaultPort, labelOf, withNotes } from '../model/workflow';
import { t, localise } from '../words/locale';
import type { Exit, ForeignNode } from './foreignSteps';
import { fork, idFor, nearestStep, timerOf } from './foreignSteps';
import type { Flow } from './process';
import { graphOf } from './process';
import { attributeOf, childOf, extensionOf, oneLine } from './xml';

/** Turns a process into a workflow. A file that we exported comes back complete, with the names and flows that it has now. */
export function convertProcess(process: Element, name: string, kinds: Kinds, now: string): ConversionResult {
  const { nodes, flows, dropped: remarks } = graphOf(process);
  const conversion = new Conversion(kinds, now);
  // our own steps come first, so that they keep their ids
  const foreign: ForeignNode[] = [];
  for (const node of nodes) {
    const exportedStep = extensionOf(node.element, 'step');
    if (exportedStep === undefined) foreign.push(node);
    else conversion.addExported(node.element, exportedStep as Activity);
  }
  for (const node of foreign) conversion.addForeign(node);
  conversion.connect(flows);

  const id = idFor(name);
  const baseWorkflow =
    (extensionOf(process, 'definition') as Workflow | undefined) ?? emptyWorkflow(id, name, initialsOf(id));
  const workflow = {
    ...baseWorkflow,
    root: { ...baseWorkflow.root, activities: conversion.steps, connections: conversion.lines },
  };
  if (conversion.steps.length === nodes.length - foreign.length)
    return { workflow, convertedSteps: conversion.convertedSteps, remarks };
  return {
    workflow: resultsFollow(() => workflow)(baseWorkflow),
    convertedSteps: conversion.convertedSteps,
    remarks: [
      ...remarks,
      text('Sơ đồ được sắp xếp lại từ trên xuống.', 'The diagram was rearranged from top to bottom.'),
    ],
  };
}

/** The steps and lines of a workflow while they are collected. */
class Conversion {
  readonly steps: Activity[] = [];
  readonly lines: Connection[] = [];
  readonly convertedSteps: ConvertedStep[] = [];
  private readonly ids = new Set<string>();
  private readonly stepOf = new Map<Element, { readonly id: string; readonly portOf: (flow: Flow) => string }>();

  constructor(
    private readonly kinds: Kinds,
    private readonly now: string,
  ) {}

  addExported(node: Element, exportedStep: Activity): void {
    if (stringOf(exportedStep.id) === '' || stringOf(exportedStep.type) === '')
      throw new SyntaxError('A step lacks its id or type.');
    const name = attributeOf(node, 'name');
    const isRenamed = name !== '' && name !== oneLine(labelOf(exportedStep).vi);
    const step = {
      ...(isRenamed ? withValueAt(exportedStep, ['metadata', 'displayText'], name) : exportedStep),
      id: this.freeId(exportedStep.id),
    };
    const ports = portsOf(step, this.kinds.get(step.type));
    const portOf = (flow: Flow): string => {
      if (timerOf(flow.boundary) !== undefined) return Overdue;
      const exported = objectOf(extensionOf(flow.element, 'line')?.['source']);
      if (exported['activity'] === exportedStep.id) return stringOf(exported['port']) || DefaultPort;
      return (ports.find((port) => port.label.vi === flow.name) ?? ports[0])?.id ?? DefaultPort;
    };
    this.steps.push(step);
    this.convertedSteps.push({
      step: step.id,
      name: labelOf(step).vi,
      type: step.type,
      how: 'same',
      originalBehaviour: undefined,
      open: undefined,
    });
    this.stepOf.set(node, { id: step.id, portOf });
  }

  addForeign(node: ForeignNode): void {
    const mapping = nearestStep(node);
    const id = this.add(mapping, node.exits, node.element);
    this.stepOf.set(node.element, { id, portOf: (flow) => mapping.port(flow.id) });
  }

  /** In our format a port has only one line, so several flows from one port get a fork. */
  connect(flows: readonly Flow[]): void {
    const links = flows.flatMap((flow) => {
      const from = this.stepOf.get(flow.from);
      const to = this.stepOf.get(flow.to);
      return from === undefined || to === undefined
        ? []
        : { ...flow, step: from.id, port: from.portOf(flow), target: to.id };
    });
    for (const link of links) {
      const fromSamePort = links.filter((other) => other.step === link.step && other.port === link.port);
      const exported = extensionOf(link.element, 'line');
      if (
        fromSamePort.length === 1 ||
        fromSamePort.every((other) => extensionOf(other.element, 'line') !== undefined)
      ) {
        this.lines.push({ ...exported, ...line(link.step, link.port, link.target) });
      } else if (link === fromSamePort[0]) {
        const split = fork(fromSamePort);
        const id = this.add(split, fromSamePort);
        this.lines.push(
          line(link.step, link.port, id),
          ...fromSamePort.map((branch) => line(id, split.port(branch.id), branch.target)),
        );
      }
    }
  }

  private add(mapping: StepMapping, exits: readonly Exit[], node?: Element): string {
    const { type, properties, originalBehaviour, open } = mapping;
    const name = attributeOf(node, 'name') || localise(mapping.defaultName ?? this.kinds.get(type)?.name ?? text(type));
    const id = this.freeId(idFor(name));
    const ports = Object.fromEntries(exits.map((exit) => [mapping.port(exit.id), { vi: exit.name }]));
    const metadata = type === 'Elsa.FlowFork' ? { displayText: name, ports } : { displayText: name };
    const noteTexts = [
      originalBehaviour && localise(originalBehaviour),
      open && localise(open),
      childOf(node, 'documentation')?.textContent.trim(),
    ];
    const notes = noteTexts.flatMap((remark) =>
      remark ? { text: remark, author: t('Nhập từ BPMN', 'Import from BPMN'), at: this.now } : [],
    );
    const step = withNotes({ id, type, version: 1, ...properties, customProperties: {}, metadata }, notes);
    this.steps.push(step);
    this.convertedSteps.push(convertedStepOf(step, name, mapping));
    return id;
  }

  private freeId(wanted: string): string {
    const id = uniqueId(wanted, this.ids);
    this.ids.add(id);
    return id;
  }
}

const line = (from: string, port: string, to: string): Connection => ({
  source: { activity: from, port },
  target: { activity: to, port: 'In' },
});
