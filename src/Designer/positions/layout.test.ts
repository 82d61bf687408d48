import { describe, expect, it } from 'vitest';
import { move } from '../model/edits';

import type { Point, Workflow } from '../model/workflow';
import { activitiesOf, activityOf, connectionsOf, positionOf, verticesOf } from '../model/workflow';
import { phasesOf } from '../phases/order';
import { shipped, shippedKinds as kinds } from '../test/shipped';
import { catalogue } from '../test/catalogue';
import { StepSize, graphOf, layout } from './layout';

const admission = shipped('admission');
const around = { ...catalogue, kinds };
const heaped = move(new Map(activitiesOf(admission).map((step) => [step.id, { x: 7, y: 7 }])))(admission);
const laid = (await layout(graphOf(heaped, around)))(heaped);

describe('layout', () => {
  const cards = activitiesOf(laid).map((activity) => ({ activity, ...positionOf(activity), card: StepSize }));
  const touched = (a: Point, b: Point) =>
    cards
      .filter(
        ({ x, y, card }) =>
          Math.min(a.x, b.x) < x + card.width &&
          Math.max(a.x, b.x) > x &&
          Math.min(a.y, b.y) < y + card.height &&
          Math.max(a.y, b.y) > y,
      )
      .map(({ activity }) => activity.id);

  it('lays no card over another one', () => {
    for (const { activity, x, y, card } of cards)
      expect(touched({ x, y }, { x: x + card.width, y: y + card.height })).toEqual([activity.id]);
  });

  it('leads no line through a card', () => {
    for (const points of connectionsOf(laid).map(verticesOf))
      expect(points.slice(1).flatMap((to, index) => touched(points[index]!, to))).toEqual([]);
  });

  it('keeps the main path straight and the phases below each other', () => {
    const phases = phasesOf(laid, kinds);
    const main = phases.flatMap((phase) => phase.steps).filter((step) => step.level === 1);
    expect(new Set(main.map((step) => positionOf(step.activity).x))).toEqual(new Set([0]));
    const tops = phases.map((phase) => phase.steps.map((step) => positionOf(step.activity).y));
    tops.slice(1).forEach((own, index) => expect(Math.min(...own)).toBeGreaterThan(Math.max(...tops[index]!)));
  });

  it('starts at the origin and changes nothing but places and bends', () => {
    expect(positionOf(activityOf(laid, 'start')!)).toEqual({ x: 0, y: 0 });
    const bare = (workflow: Workflow) =>
      JSON.stringify({
        ...workflow,
        root: {
          ...workflow.root,
          metadata: {},
          connections: connectionsOf(workflow).map(({ source, target }) => ({ source, target })),
          activities: activitiesOf(workflow).map(({ metadata: _, ...rest }) => rest),
        },
      });
    expect(bare(laid)).toBe(bare(admission));
  });
  it('moves bends with both ends of a connection, and drops them when only one end moves', () => {
    const line = connectionsOf(laid).find((candidate) => verticesOf(candidate).length > 0)!;
    const [from, to] = [activityOf(laid, line.source.activity)!, activityOf(laid, line.target.activity)!];
    const by = (step: typeof from) => ({ x: positionOf(step).x + 50, y: positionOf(step).y - 10 });
    const both = move(
      new Map([
        [from.id, by(from)],
        [to.id, by(to)],
      ]),
    )(laid);
    const at = connectionsOf(laid).indexOf(line);
    expect(verticesOf(connectionsOf(both)[at]!)[0]).toEqual({
      x: verticesOf(line)[0]!.x + 50,
      y: verticesOf(line)[0]!.y - 10,
    });
    expect(verticesOf(connectionsOf(move(new Map([[from.id, by(from)]]))(laid))[at]!)).toEqual([]);
  });
});
