import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Catalogue } from '../api/vocabulary';
import { add, connect, emptyWorkflow, stepOf } from '../model/edits';
import type { Json } from '../model/json';
import { objectOf, objectsOf } from '../model/json';
import { portsOf } from '../model/kinds';
import type { Point, Workflow } from '../model/workflow';
import { activitiesOf, activityOf, connectionsOf, lineId, unwrapped } from '../model/workflow';
import { svgOf } from '../picture/svg';
import { shipped, shippedIds, shippedKinds as kinds } from '../test/shipped';
import { deadlineCaption } from './captions';
import type { Box } from './cards';
import type { Chip } from './chips';
import type { Diagram } from './diagram';
import { diagramOf } from './diagram';
import { gridOf } from './grid';
import { pathTreeOf } from './paths';
import { NameFont, widthOf, wrapped } from './text';

const draw = (workflow: Workflow, isUnfolded: (step: string) => boolean, width = 1264, isSpacious = false) =>
  diagramOf(pathTreeOf(workflow, kinds), { width, isSpacious, isUnfolded, caption: () => 'Chi bộ · 5 ngày' });

const overlap = (a: Box, b: Box) =>
  a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const between = (a: Point, b: Point): Box => ({
  x: Math.min(a.x, b.x),
  y: Math.min(a.y, b.y),
  width: Math.abs(a.x - b.x),
  height: Math.abs(a.y - b.y),
});

function faultsOf({ cards, arrows, width }: Diagram) {
  const chips = cards.flatMap((card) =>
    card.chips.map((chip) => ({ ...chip, id: chip.text, x: card.x + chip.x, y: card.y + chip.y })),
  );
  const boxes = [...cards.map((card) => ({ ...card, exit: undefined })), ...chips];
  const pieces = arrows.flatMap(({ exit, points }) =>
    points.slice(1).map((to, index) => ({ exit, ...between(points[index]!, to) })),
  );
  return [
    ...boxes.flatMap((box) =>
      boxes.filter((other) => other !== box && overlap(box, other)).map((other) => `${box.id} covers ${other.id}`),
    ),
    ...pieces.flatMap((piece) =>
      boxes
        .filter((box) => box.exit !== piece.exit && overlap(piece, box))
        .map((box) => `${piece.exit.line} crosses ${box.id}`),
    ),
    ...[...boxes, ...pieces]
      .filter((box) => box.x < 0 || box.x + box.width > width)
      .map((box) => `too wide at ${box.y}`),
  ];
}

const grown = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});

/** Arrows may run together only from one step or to one step. */
function lineFaultsOf({ arrows }: Diagram) {
  const pieces = arrows.flatMap((arrow) =>
    arrow.points.slice(1).map((to, index) => ({ ...arrow, ...between(arrow.points[index]!, to) })),
  );
  const heads = arrows.map(({ to, points }) => ({
    to,
    x: points.at(-1)!.x - 7,
    y: points.at(-1)!.y - 4,
    width: 7,
    height: 8,
  }));
  const runsAlong = (a: Box, b: Box) =>
    (a.height === 0) === (b.height === 0) &&
    overlap(a.height === 0 ? { ...a, y: a.y - 4, height: 8 } : { ...a, x: a.x - 4, width: 8 }, b);
  return pieces.flatMap((piece) => [
    ...heads
      .filter((head) => head.to !== piece.to && overlap(grown(head, 4), piece))
      .map((head) => `${piece.exit.line} touches the arrowhead of ${head.to}`),
    ...pieces
      .filter((other) => other.from !== piece.from && other.to !== piece.to && runsAlong(piece, other))
      .map((other) => `${piece.exit.line} runs along ${other.exit.line}`),
  ]);
}

function expectCleanAndWhole(workflow: Workflow) {
  for (const width of [344, 684, 1264]) {
    const whole = draw(workflow, () => true, width);
    const diagrams = [whole, draw(workflow, () => false, width), draw(workflow, () => true, width, true)];
    expect([...diagrams.flatMap(faultsOf), ...diagrams.flatMap(lineFaultsOf)]).toEqual([]);
    expect(whole.cards.map((card) => card.id).sort()).toEqual(
      activitiesOf(workflow)
        .map((step) => step.id)
        .sort(),
    );
    const hasArrow = (chip: Chip) => whole.arrows.some((arrow) => arrow.exit === chip.exit);
    const jumps = whole.cards.flatMap((card) =>
      card.chips.filter((chip) => chip.kind === 'jump' || (chip.kind === 'free' && !hasArrow(chip))),
    );
    const lines = [...whole.arrows, ...jumps].flatMap(({ exit }) => exit?.line ?? []);
    expect(lines.sort()).toEqual(connectionsOf(workflow).map(lineId).sort());
  }
}

/** Twenty steps of any kind, with most outcomes connected to any step. */
function tangle(seed: number) {
  let state = seed;
  const below = (limit: number) => (state = (state * 48271) % 2147483647) % limit;
  const offered = [...kinds.values()].filter((kind) => kind.isBrowsable && !kind.isStart);
  let workflow = emptyWorkflow('roi', 'Rối', 'R');
  for (let count = 0; count < 20; count++)
    workflow = add(stepOf(workflow, offered[below(offered.length)]!, { x: 0, y: 0 }))(workflow);
  const steps = activitiesOf(workflow);
  for (const step of steps)
    for (const port of portsOf(step, kinds.get(step.type)))
      if (below(5) > 0) workflow = connect(step.id, port.id, steps[1 + below(20)]!.id)(workflow);
  return workflow;
}

describe('every step and line is shown once, nothing overlaps, and no line crosses a card, a chip or an arrowhead, or runs along another', () => {
  it.each(shippedIds)('in %s', (id) => expectCleanAndWhole(shipped(id)));
  it.each(Array.from({ length: 40 }, (_, index) => index + 1))('in the tangle of seed %i', (seed) =>
    expectCleanAndWhole(tangle(seed)),
  );
});

it.each(shippedIds)('joins the main path of %s by arrows from its start to an end', (id) => {
  const [main = []] = pathTreeOf(shipped(id), kinds).roots;
  expect(main.filter((step) => step.straight === undefined).map((step) => step.activity.type)).toEqual(['Elsa.Finish']);
});

/** The values that a condition needs, or rules out, as "field=value". */
function answersOf(condition: Json | undefined, holds: boolean): readonly { fact: string; holds: boolean }[] {
  const { all, any, not, field, op, value } = objectOf(condition);
  if (not !== undefined) return answersOf(not, !holds);
  const parts = objectsOf(holds ? all : any);
  const fact = `${JSON.stringify(field)}=${JSON.stringify(value)}`;
  return op === 'is' || op === 'is-not'
    ? [{ fact, holds: holds === (op === 'is') }]
    : parts.flatMap((part) => answersOf(part, holds));
}

it.each(shippedIds)('gives no two opposite answers on the main path of %s', (id) => {
  const [main = []] = pathTreeOf(shipped(id), kinds).roots;
  const answers = main.flatMap(({ activity, straight }) => {
    const port = straight?.port.id;
    const cases = objectsOf(activity['cases']);
    const asked = cases.slice(0, cases.findIndex(({ label }) => label === port) + 1 || cases.length);
    return [
      ...answersOf(unwrapped(activity['condition']), port === 'True'),
      ...asked.flatMap(({ label, condition }) => answersOf(objectOf(condition)['value'], label === port)),
      ...answersOf(objectsOf(activity['outcomes']).find((outcome) => outcome['id'] === port)?.['when'], true),
    ];
  });
  const needed = answers.filter(({ holds }) => holds).map(({ fact }) => fact);
  const fieldOf = (fact: string) => fact.split('=')[0];
  const isContradicted = ({ fact, holds }: (typeof answers)[number]) =>
    holds ? needed.some((other) => other !== fact && fieldOf(other) === fieldOf(fact)) : needed.includes(fact);
  expect(answers.filter(isContradicted)).toEqual([]);
});

/** FlowchartTests compares the host with the same file. After an intended change, run: npx vitest run diagram -u. */
it('puts the shipped procedures into the same rows as the host', async () => {
  const lines = shippedIds.flatMap((id) => {
    const { rows, links } = gridOf(pathTreeOf(shipped(id), kinds), 5, () => true);
    return rows.map(({ band, depth, cells }) => {
      const bent = links.filter((link) => link.kind !== 'next' && cells.includes(link.from));
      const arrows = bent.map((link) => `; ${link.kind} ${link.exit.line}`).join('');
      return `${id} ${band} ${depth} ${cells[0]?.column}: ${cells.map((cell) => cell.step.id).join(' ')}${arrows}\n`;
    });
  });
  await expect(lines.join('')).toMatchFileSnapshot(
    join(import.meta.dirname, '../../../tests/Examples/drawings/rows.txt'),
  );
});

describe('the admission', () => {
  const admission = shipped('admission');
  const folded = draw(admission, () => false);

  it('leads to the decision only from a vote that is reached', () => {
    const arriving = folded.arrows.filter((arrow) => arrow.to === 'decision');
    expect(arriving.map((arrow) => arrow.exit.line)).toEqual(['decision-vote:reached>decision']);
  });

  it('says which answer goes straight on', () => {
    expect(folded.cards.find((card) => card.id === 'is-readmission')?.answer).toBe('Không →');
  });

  it('dashes an exception, but neither side of a branch or a fork', () => {
    const { cards } = draw(admission, () => true);
    const isDashed = (id: string) => cards.find((card) => card.id === id)!.isException;
    expect(['readmission-check', 'opinions', 'missed-threshold-report'].map(isDashed)).toEqual([false, false, true]);
  });

  it('gives every card the icon of its kind, and branches, forks and joins their own shapes', () => {
    const { cards } = draw(admission, () => true);
    expect(cards.filter((card) => card.icon === 'circleHelp')).toEqual([]);
    expect(new Set(cards.map((card) => card.shape))).toEqual(
      new Set(['start', 'step', 'branch', 'fork', 'join', 'end', 'goal']),
    );
  });

  it('tells an assumed time from a legal limit', () => {
    const rule = (id: string, state: string) => ({
      id,
      values: [{ from: '2020-01-01', to: null, state, short: { vi: '45 ngày' } }],
    });
    const vocabulary = {
      today: '2027-01-04',
      rules: [rule('sla.usual.meeting', 'assumed'), rule('ceremony.hold', 'confirmed')],
    };
    const caption = (id: string) =>
      deadlineCaption({ kinds, vocabulary } as unknown as Catalogue)(activityOf(admission, id)!);
    expect([caption('cell-vote'), caption('ceremony')]).toEqual(['Chi bộ · ~45 ngày', 'Chi bộ · §\u00a045 ngày']);
  });

  it('shows parallel work, and folds the exceptions', () => {
    const shown = folded.cards.map((card) => card.id);
    expect(shown).toContain('opinions');
    expect(shown).not.toContain('missed-threshold-report');
  });

  it('moves only the rows below a side path that unfolds', () => {
    const opened = draw(admission, (step) => step === 'cell-vote');
    const vote = folded.cards.find((card) => card.id === 'cell-vote')!;
    for (const before of folded.cards) {
      const after = opened.cards.find((card) => card.id === before.id)!;
      expect([after.x, after.y > before.y]).toEqual([before.x, before.y > vote.y]);
    }
  });
});

it('keeps a typed name as text in the picture', () => {
  const empty = emptyWorkflow('thu', 'Thử', 'T');
  const step = stepOf(empty, kinds.get('Procedures.Task')!, { x: 0, y: 0 }, { vi: '<a>"&' });
  const picture = new DOMParser().parseFromString(
    svgOf(
      draw(add(step)(empty), () => true),
      '<a>',
    ),
    'image/svg+xml',
  );
  expect(picture.querySelector('a, parsererror')).toBeNull();
  expect(picture.documentElement.textContent).toContain('<a>"&');
});

it('breaks a word that is wider than a card', () => {
  const lines = wrapped(`Xin ${'a'.repeat(50)}`, NameFont, 100);
  expect(lines.join('')).toBe(`Xin${'a'.repeat(50)}`);
  expect(Math.max(...lines.map((line) => widthOf(line, NameFont)))).toBeLessThanOrEqual(100);
});
