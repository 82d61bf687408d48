import type { Exit, ForeignNode } from './foreignSteps';
import { t } from '../words/say';
import { attributeOf, childOf, childrenOf, descendantsOf, extensionOf } from './xml';

/** A sequence flow. One that leaves an event on the edge of a node counts as leaving that node. */
export interface Flow extends Exit {
  readonly element: Element;
  readonly from: Element;
  readonly to: Element;
}

const NodeTag = /(task|gateway|event|subProcess|callActivity|transaction)$/i;

export const nodesIn = (process: Element): readonly Element[] =>
  childrenOf(process).filter((child) => NodeTag.test(child.localName) && child.localName !== 'boundaryEvent');

/** The nodes and flows of one BPMN process. `loose`: how many flows lack one of their ends. */
export function graphOf(process: Element): {
  readonly nodes: readonly ForeignNode[];
  readonly flows: readonly Flow[];
  readonly loose: number;
} {
  const elements = nodesIn(process);
  const byId = new Map(childrenOf(process).map((child) => [attributeOf(child, 'id'), child]));
  const nodeAt = (id: string): Element | undefined => elements.find((element) => element === byId.get(id));
  // our returns are stored in the outcomes of their steps, so they need no line
  const drawn = childrenOf(process).filter(
    (child) => child.localName === 'sequenceFlow' && extensionOf(child, 'return') === undefined,
  );
  const flows = drawn.flatMap((element, index): Flow[] => {
    const source = byId.get(attributeOf(element, 'sourceRef'));
    const boundary = source?.localName === 'boundaryEvent' ? source : undefined;
    const from = nodeAt(attributeOf(boundary, 'attachedToRef') || attributeOf(element, 'sourceRef'));
    const to = nodeAt(attributeOf(element, 'targetRef'));
    if (from === undefined || to === undefined) return [];
    const name =
      [element, boundary, to].map((named) => attributeOf(named, 'name')).find(Boolean) ?? t('Đi tiếp', 'Go on');
    return [
      {
        id: `${index}`,
        name,
        element,
        from,
        to,
        boundary,
        isConditional: childOf(element, 'conditionExpression') !== undefined,
      },
    ];
  });
  const lanes = new Map(
    descendantsOf(process, 'flowNodeRef').map((member) => [
      member.textContent.trim(),
      attributeOf(member.parentElement ?? undefined, 'name'),
    ]),
  );
  const exitsOf = (element: Element): readonly Flow[] => flows.filter((flow) => flow.from === element);
  const mayRunBeside = elements.some((element) => opensBranches(element, exitsOf(element)));
  const start = elements.find((element) => element.localName === 'startEvent');
  const nodes = elements.map((element) => ({
    element,
    lane: lanes.get(attributeOf(element, 'id')) ?? '',
    entries: flows.filter((flow) => flow.to === element).length,
    exits: exitsOf(element),
    isFirstStart: element === start,
    mayRunBeside,
  }));
  return { nodes, flows, loose: drawn.length - flows.length };
}

function opensBranches(node: Element, exits: readonly Flow[]): boolean {
  if (node.localName.endsWith('Gateway')) return node.localName === 'parallelGateway';
  return exits.filter((exit) => !exit.isConditional).length > 1;
}
