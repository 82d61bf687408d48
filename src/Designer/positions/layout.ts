import type { ElkExtendedEdge, ElkNode, LayoutOptions } from 'elkjs/lib/elk-api';
import type { Catalogue } from '../api/vocabulary';
import { placedByLayout } from '../model/arranged';
import type { Edit } from '../model/edits';
import { arrange } from '../model/edits';
import type { Port } from '../model/kinds';
import { Overdue, portsOf } from '../model/kinds';
import type { Activity, Point, Workflow } from '../model/workflow';
import { activitiesOf, connectionsOf, lineId, portOf } from '../model/workflow';
import { phasesOf } from '../phases/order';

/** The space that a step gets in Elsa Studio and in a BPMN tool. */
export const StepSize = { width: 260, height: 104 };

const Options: LayoutOptions = {
  'elk.algorithm': 'layered',
  'elk.direction': 'DOWN',
  'elk.separateConnectedComponents': 'false',
  // phases are below each other
  'elk.partitioning.activate': 'true',
  // a line runs upwards only if it leads to a step with a lower number
  'elk.layered.cycleBreaking.strategy': 'MODEL_ORDER',
  // the steps of side paths are placed to the right of the main path
  'elk.layered.crossingMinimization.semiInteractive': 'true',
  'elk.layered.nodePlacement.favorStraightEdges': 'false',
  'elk.spacing.nodeNode': '56',
  'elk.spacing.edgeNode': '24',
  'elk.spacing.edgeEdge': '12',
  'elk.spacing.nodeSelfLoop': '24',
  'elk.layered.spacing.nodeNodeBetweenLayers': '56',
  'elk.layered.spacing.edgeNodeBetweenLayers': '24',
};

/** The placement that keeps the main path straight is too slow for more steps. */
const MaxStraightened = 150;

/** The input for ELK. Workflows with equal graphs get equal layouts. */
export function graphOf(workflow: Workflow, { kinds }: Catalogue): ElkNode {
  const exitsOf = (step: Activity): readonly Port[] => portsOf(step, kinds.get(step.type));
  const steps = phasesOf(workflow, kinds).flatMap((phase, index) =>
    phase.steps.map((step) => ({ ...step, phase: index + 1 })),
  );
  const starts = activitiesOf(workflow).filter((step) => step.type === 'Elsa.Start');
  const children = [
    ...starts.map((start) => nodeOf(start.id, exitsOf(start), 0, 0)),
    ...steps.map((step, index) => nodeOf(step.id, exitsOf(step.activity), step.phase, step.level === 1 ? 0 : index)),
  ];
  const ports = new Set(children.flatMap((node) => node.ports ?? []).map((port) => port.id));
  const lines = connectionsOf(workflow).map((line) => ({
    id: lineId(line),
    sources: [`${line.source.activity}:${portOf(line)}`],
    targets: [topPort(line.target.activity)],
  }));
  const drawable = lines.filter((line) => [...line.sources, ...line.targets].every((port) => ports.has(port)));
  const mainPath = [...starts, ...steps.filter((step) => step.level === 1)].map((step) => step.id);
  const placement = children.length > MaxStraightened ? 'BRANDES_KOEPF' : 'NETWORK_SIMPLEX';
  return {
    id: 'the drawing',
    layoutOptions: { ...Options, 'elk.layered.nodePlacement.strategy': placement },
    children,
    edges: [...drawable, ...spineOf(mainPath)],
  };
}

const topPort = (step: string): string => `${step} top`;
const bottomPort = (step: string): string => `${step} bottom`;

function nodeOf(id: string, exits: readonly Port[], phase: number, column: number): ElkNode {
  const { width, height } = StepSize;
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
      ...exits.map((exit, index) =>
        exit.id === Overdue
          ? port(`${id}:${exit.id}`, 'EAST', { x: width, y: height / 2 })
          : port(`${id}:${exit.id}`, 'SOUTH', { x: (width * (index + 1)) / (exits.length + 1), y: height }),
      ),
    ],
  };
}

/** Edges with a high priority that are never drawn. They pull the centres of these cards onto one vertical line. */
const spineOf = (steps: readonly string[]): ElkExtendedEdge[] =>
  steps
    .slice(1)
    .map((to, index) => ({
      id: `spine ${index}`,
      sources: [bottomPort(steps[index] ?? '')],
      targets: [topPort(to)],
      layoutOptions: { 'elk.layered.priority.straightness': '1000' },
    }));

/** Lets ELK find the positions and bends that the file keeps for other tools. The first step is placed at (0, 0). */
export async function layout(graph: ElkNode): Promise<Edit> {
  const { elk } = await import('./elkWorker');
  const { children = [], edges = [] }: ElkNode = await elk.layout(graph);
  const positionOf = ({ x = 0, y = 0 }: Partial<ElkNode>): Point => ({ x, y });
  const origin = positionOf(children[0] ?? {});
  const shifted = ({ x, y }: Point): Point => ({ x: Math.round(x - origin.x), y: Math.round(y - origin.y) });
  const places = new Map(children.map((node) => [node.id, shifted(positionOf(node))]));
  const bends = new Map(edges.map((edge) => [edge.id, edge.sections?.[0]?.bendPoints?.map(shifted) ?? []]));
  return (workflow) => placedByLayout(arrange(places, bends)(workflow));
}
