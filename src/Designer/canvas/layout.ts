import type { ElkExtendedEdge, ElkNode, LayoutOptions } from 'elkjs/lib/elk-api';
import type { Surroundings } from '../api/vocabulary';
import { placedByLayout } from '../model/arranged';
import type { Edit } from '../model/edits';
import { arrange } from '../model/edits';
import { Overdue } from '../model/kinds';
import type { Activity, Point, Workflow } from '../model/workflow';
import { activitiesOf, connectionsOf, lineId, portOf } from '../model/workflow';
import { phasesOf } from '../phases/order';
import { captionOf } from './caption';
import type { Card } from './card';
import { Base, cardOf, portPlace } from './card';

const Options: LayoutOptions = {
  'elk.algorithm': 'layered',
  'elk.direction': 'DOWN',
  'elk.separateConnectedComponents': 'false',
  // phases stand below each other
  'elk.partitioning.activate': 'true',
  // only a line to an earlier number runs upwards
  'elk.layered.cycleBreaking.strategy': 'MODEL_ORDER',
  // beside a step of the main way, lettered steps stand to the right
  'elk.layered.crossingMinimization.semiInteractive': 'true',
  'elk.layered.nodePlacement.favorStraightEdges': 'false',
  'elk.spacing.nodeNode': '56',
  'elk.spacing.edgeNode': '24',
  'elk.spacing.edgeEdge': '12',
  'elk.spacing.nodeSelfLoop': '24',
  'elk.layered.spacing.nodeNodeBetweenLayers': '56',
  'elk.layered.spacing.edgeNodeBetweenLayers': '24',
};

/** The placement that keeps the main way straight is too slow for more steps. */
const MostStraightened = 150;

/** The input for ELK. Drawings with equal graphs get equal layouts. */
export function graphOf(workflow: Workflow, surroundings: Surroundings): ElkNode {
  const { kinds } = surroundings;
  const cardFor = (step: Activity): Card => cardOf(step, kinds.get(step.type), captionOf(step, workflow, surroundings));
  const steps = phasesOf(workflow, kinds).flatMap((phase, index) =>
    phase.steps.map((step) => ({ ...step, phase: index + 1 })),
  );
  const starts = activitiesOf(workflow).filter((step) => step.type === 'Elsa.Start');
  const children = [
    ...starts.map((start) => nodeOf(start.id, cardFor(start), 0, 0)),
    ...steps.map((step, index) => nodeOf(step.id, cardFor(step.activity), step.phase, step.level === 1 ? 0 : index)),
  ];
  const ports = new Set(children.flatMap((node) => node.ports ?? []).map((port) => port.id));
  const lines = connectionsOf(workflow).map((line) => ({
    id: lineId(line),
    sources: [`${line.source.activity}:${portOf(line)}`],
    targets: [topPort(line.target.activity)],
  }));
  const drawable = lines.filter((line) => [...line.sources, ...line.targets].every((port) => ports.has(port)));
  const mainWay = [...starts, ...steps.filter((step) => step.level === 1)].map((step) => step.id);
  const placement = children.length > MostStraightened ? 'BRANDES_KOEPF' : 'NETWORK_SIMPLEX';
  return {
    id: 'the drawing',
    layoutOptions: { ...Options, 'elk.layered.nodePlacement.strategy': placement },
    children,
    edges: [...drawable, ...spineOf(mainWay)],
  };
}

const topPort = (step: string): string => `${step} top`;
const bottomPort = (step: string): string => `${step} bottom`;

function nodeOf(id: string, card: Card, phase: number, column: number): ElkNode {
  const { width, height } = card;
  const port = (name: string, side: string, at: Point) => ({
    id: name,
    ...at,
    width: 0,
    height: 0,
    layoutOptions: { 'elk.port.side': side },
  });
  return {
    id,
    width,
    height,
    layoutOptions: {
      'elk.portConstraints': 'FIXED_POS',
      'elk.partitioning.partition': `${phase}`,
      'elk.position': `(${column},0)`,
    },
    ports: [
      port(topPort(id), 'NORTH', { x: width / 2, y: 0 }),
      port(bottomPort(id), 'SOUTH', { x: width / 2, y: height }),
      ...card.ports.map((exit) => port(`${id}:${exit.id}`, 'SOUTH', portPlace(card, exit.id))),
      ...(card.overdue ? [port(`${id}:${Overdue}`, 'EAST', portPlace(card, Overdue))] : []),
    ],
  };
}

/** Heavy edges that are never drawn. They pull the middles of these cards onto one vertical line. */
const spineOf = (steps: readonly string[]): ElkExtendedEdge[] =>
  steps
    .slice(1)
    .map((to, index) => ({
      id: `spine ${index}`,
      sources: [bottomPort(steps[index] ?? '')],
      targets: [topPort(to)],
      layoutOptions: { 'elk.layered.priority.straightness': '1000' },
    }));

/** Lets ELK place the cards and route the lines. The first card comes to the origin. */
export async function layout(graph: ElkNode): Promise<Edit> {
  const { elk } = await import('./elkWorker');
  const { children = [], edges = [] }: ElkNode = await elk.layout(graph);
  const positionOf = ({ x = 0, y = 0, width = Base }: Partial<ElkNode>): Point => ({ x: x + (width - Base) / 2, y });
  const origin = positionOf(children[0] ?? {});
  const shifted = ({ x, y }: Point): Point => ({ x: Math.round(x - origin.x), y: Math.round(y - origin.y) });
  const places = new Map(children.map((node) => [node.id, shifted(positionOf(node))]));
  const bends = new Map(edges.map((edge) => [edge.id, edge.sections?.[0]?.bendPoints?.map(shifted) ?? []]));
  return (workflow) => placedByLayout(arrange(places, bends)(workflow));
}
