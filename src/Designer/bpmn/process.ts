import type { Text } from '../model/text';
import { text } from '../model/text';
import { t } from '../words/locale';
import { branchesOf } from './branches';
import type { Exit, ForeignNode } from './foreignSteps';
import { attributeOf, childOf, childrenOf, descendantsOf, extensionOf } from './xml';

/** A sequence flow. A flow from a node's boundary event counts as leaving that node. */
export interface Flow extends Exit {
  readonly element: Element;
  readonly from: Element;
  readonly to: Element;
}

interface Graph {
  readonly nodes: readonly ForeignNode[];
  readonly flows: readonly Flow[];
  /** Remarks about the unconnected flows and events that are not imported. */
  readonly dropped: readonly Text[];
}

const NodeTag = /(task|gateway|event|subProcess|callActivity|transaction)$/i;

/** Our returns and interrupts are stored in the steps and in the procedure, so their shapes are not imported. */
const importableIn = (process: Element): readonly Element[] =>
  childrenOf(process).filter((child) => extensionOf(child, 'return') === undefined);

export const nodesIn = (process: Element): readonly Element[] =>
  importableIn(process).filter((child) => NodeTag.test(child.localName) && child.localName !== 'boundaryEvent');

/** What the report calls an element. An id means nothing to the reader. */
export const nameOf = (element: Element | undefined): string =>
  attributeOf(element, 'name') || t('không có tên', 'unnamed');

/** The nodes and flows of one BPMN process. */
export function graphOf(process: Element): Graph {
  const drawn = flowsIn(process);
  const { elements, flows } = withLinksJoined(nodesIn(process), drawn.flows);
  const lanes = new Map(
    descendantsOf(process, 'flowNodeRef').map((member) => [
      member.textContent.trim(),
      attributeOf(member.parentElement ?? undefined, 'name'),
    ]),
  );
  const branches = branchesOf(elements, flows);
  const start = elements.find((element) => element.localName === 'startEvent');
  const nodes = elements.map((element) => ({
    element,
    lane: lanes.get(attributeOf(element, 'id')) ?? '',
    entryCount: flows.filter((flow) => flow.to === element).length,
    exits: flows.filter((flow) => flow.from === element),
    isFirstStart: element === start,
    concurrency: branches.concurrencyOf(element),
    closesFork: branches.closesFork(element),
    incomingName: incomingName(element, flows),
  }));
  const unconnectedEvents = childrenOf(process)
    .filter((child) => child.localName === 'boundaryEvent' && !flows.some((flow) => flow.boundary === child))
    .map(nameOf)
    .map((name) =>
      text(
        `Không nhập sự kiện “${name}”, vì nó không dẫn đến bước nào.`,
        `The event “${name}” is not connected and was not imported.`,
      ),
    );
  return { nodes, flows, dropped: [...drawn.dropped, ...unconnectedEvents] };
}

function flowsIn(process: Element): Omit<Graph, 'nodes'> {
  const nodes = new Set<Element | undefined>(nodesIn(process));
  const byId = new Map(childrenOf(process).map((child) => [attributeOf(child, 'id'), child]));
  const nodeAt = (id: string): Element | undefined => (nodes.has(byId.get(id)) ? byId.get(id) : undefined);
  const flows: Flow[] = [];
  const dropped: Text[] = [];
  for (const element of importableIn(process).filter((child) => child.localName === 'sequenceFlow')) {
    const source = byId.get(attributeOf(element, 'sourceRef'));
    const boundary = source?.localName === 'boundaryEvent' ? source : undefined;
    const from = nodeAt(attributeOf(boundary, 'attachedToRef') || attributeOf(element, 'sourceRef'));
    const to = nodeAt(attributeOf(element, 'targetRef'));
    if (from === undefined || to === undefined) {
      const nodeName = nameOf(from ?? to);
      dropped.push(
        text(
          `Không nhập đường nối thiếu một đầu ở “${nodeName}”.`,
          `A flow at “${nodeName}” is connected at only one end and was not imported.`,
        ),
      );
      continue;
    }
    const name =
      [element, boundary, to].map((named) => attributeOf(named, 'name')).find(Boolean) ?? t('Đi tiếp', 'Continue');
    const isConditional = childOf(element, 'conditionExpression') !== undefined;
    flows.push({ id: `${flows.length}`, name, element, from, to, boundary, isConditional });
  }
  return { flows, dropped };
}

function linkOf(event: Element, tag: string): string | undefined {
  const link = event.localName === tag ? childOf(event, 'linkEventDefinition') : undefined;
  return link && (attributeOf(link, 'name') || attributeOf(event, 'name'));
}

/** Two link events of one name stand for a flow that was too long to draw. */
function withLinksJoined(
  nodes: readonly Element[],
  drawn: readonly Flow[],
): { readonly elements: readonly Element[]; readonly flows: readonly Flow[] } {
  let flows = drawn;
  const joined = new Set<Element>();
  const replace = (event: Element, replacement: Element): void => {
    joined.add(event);
    flows = flows
      .filter((flow) => flow.from !== event)
      .map((flow) => (flow.to === event ? { ...flow, to: replacement } : flow));
  };
  const sources = new Map(nodes.map((node) => [node, linkOf(node, 'intermediateThrowEvent')]));
  for (const target of nodes) {
    const link = linkOf(target, 'intermediateCatchEvent');
    if (link === undefined) continue;
    for (const [source, name] of sources) if (name === link) replace(source, target);
    const [only, second] = flows.filter((flow) => flow.from === target);
    if (only !== undefined && second === undefined && only.to !== target) replace(target, only.to);
  }
  return { elements: nodes.filter((node) => !joined.has(node)), flows };
}

/** The name of the flow, event or step by which a case comes to a node. */
function incomingName(node: Element, flows: readonly Flow[]): string {
  const incoming = flows.find((flow) => flow.to === node);
  return (
    [incoming?.element, incoming?.boundary, incoming?.from].map((named) => attributeOf(named, 'name')).find(Boolean) ??
    ''
  );
}
