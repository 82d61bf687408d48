import type { Point } from '../model/workflow';

export type Box = Point & { readonly width: number; readonly height: number };

export interface LaneNode {
  readonly id: string;
  readonly lane: string;
  readonly shape: 'task' | 'gateway' | 'event';
}
export interface LaneFlow {
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** It starts at the boundary timer of its task. */
  readonly isOverdue: boolean;
}

const Sizes = {
  task: { width: 160, height: 100 },
  gateway: { width: 50, height: 50 },
  event: { width: 36, height: 36 },
};
const ColumnWidth = 260;
const RowHeight = 190;
/** From the top of a lane to the middle of its nodes. Names of gateways and events are above them. */
const Middle = 110;
const TrackHeight = 36;
const ApproachLength = 24;
const HeadingWidth = 30;

/**
 * Places nodes in horizontal lanes. Each node has a column of its own, and long flows run on tracks below the nodes
 * of a lane. So no flow crosses a node.
 */
export class LaneLayout {
  readonly lanes = new Map<string, Box>();
  readonly pool: Box;
  private readonly nodes: ReadonlyMap<string, LaneNode & { readonly column: number }>;
  private readonly trackOfFlow = new Map<string, number>();

  constructor(nodes: readonly LaneNode[], flows: readonly LaneFlow[]) {
    this.nodes = new Map(nodes.map((node, column) => [node.id, { ...node, column }]));
    const width = nodes.length * ColumnWidth + HeadingWidth;
    let y = 0;
    for (const lane of new Set(nodes.map((node) => node.lane))) {
      const tracks = this.assignTracks(flows.filter((flow) => required(this.nodes, flow.from).lane === lane));
      const height = RowHeight + tracks * TrackHeight;
      this.lanes.set(lane, { x: HeadingWidth, y, width, height });
      y += height;
    }
    this.pool = { x: 0, y: 0, width: width + HeadingWidth, height: y };
  }

  boxOf(id: string): Box {
    const node = required(this.nodes, id);
    const size = Sizes[node.shape];
    const x = 2 * HeadingWidth + (node.column + 0.5) * ColumnWidth - size.width / 2;
    return { x, y: required(this.lanes, node.lane).y + Middle - size.height / 2, ...size };
  }

  timerOf(id: string): Box {
    const task = this.boxOf(id);
    return {
      x: task.x + task.width - Sizes.event.width,
      y: task.y + task.height - Sizes.event.height / 2,
      ...Sizes.event,
    };
  }

  routeOf(flow: LaneFlow): readonly Point[] {
    const from = flow.isOverdue ? this.timerOf(flow.from) : this.boxOf(flow.from);
    const to = this.boxOf(flow.to);
    const track = this.trackOfFlow.get(flow.id);
    if (track === undefined) return toNeighbour(from, to);
    const y = required(this.lanes, required(this.nodes, flow.from).lane).y + RowHeight + (track + 0.5) * TrackHeight;
    const exitX = from.x + from.width / 2;
    const down = [
      { x: exitX, y: from.y + from.height },
      { x: exitX, y },
    ];
    // every flow arrives from the left, so none is mistaken for one that leaves
    const arrival = { x: to.x, y: to.y + to.height / 2 };
    const approachX = to.x - ApproachLength;
    return [...down, { x: approachX, y }, { x: approachX, y: arrival.y }, arrival];
  }

  /** The name of a flow is above its first horizontal part. */
  labelOf(flow: LaneFlow): Box {
    const [start, bend, next] = this.routeOf(flow) as [Point, Point, Point?];
    if (next === undefined || start.y === bend.y) return { x: start.x + 5, y: start.y - 50, width: 90, height: 44 };
    const width = 200;
    return { x: next.x < bend.x ? bend.x - width : bend.x, y: bend.y - 28, width, height: 26 };
  }

  /** Gives each long flow the first track that is free, and returns the number of tracks. */
  private assignTracks(flows: readonly LaneFlow[]): number {
    const spans = flows.map((flow) => {
      const from = required(this.nodes, flow.from).column;
      const to = required(this.nodes, flow.to).column;
      return { flow, first: Math.min(from, to), last: Math.max(from, to), isShort: to === from + 1 && !flow.isOverdue };
    });
    const hasShortFlow = new Set<string>();
    const takenUntil: number[] = [];
    for (const { flow, first, last, isShort } of spans.toSorted((a, b) => a.first - b.first)) {
      if (isShort && !hasShortFlow.has(flow.from)) {
        hasShortFlow.add(flow.from);
        continue;
      }
      const free = takenUntil.findIndex((column) => column < first);
      const track = free < 0 ? takenUntil.length : free;
      takenUntil[track] = last;
      this.trackOfFlow.set(flow.id, track);
    }
    return takenUntil.length;
  }
}

function toNeighbour(from: Box, to: Box): readonly Point[] {
  const start = { x: from.x + from.width, y: from.y + from.height / 2 };
  const end = { x: to.x, y: to.y + to.height / 2 };
  const between = from.x + (from.width + ColumnWidth) / 2;
  return start.y === end.y ? [start, end] : [start, { x: between, y: start.y }, { x: between, y: end.y }, end];
}

function required<T>(all: ReadonlyMap<string, T>, id: string): T {
  const found = all.get(id);
  if (found === undefined) throw new Error(`“${id}” has no place in the lanes.`);
  return found;
}
