import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { add, connect, emptyWorkflow, stepOf } from '../model/edits';
import { portsOf } from '../model/kinds';
import type { Point, Workflow } from '../model/workflow';
import { activitiesOf, connectionsOf, lineId } from '../model/workflow';
import { svgOf } from '../picture/svg';
import { shipped, shippedIds, shippedKinds as kinds } from '../test/shipped';
import type { Box } from './cards';
import type { Diagram } from './diagram';
import { diagramOf } from './diagram';
import { gridOf } from './grid';
import { pathTreeOf } from './paths';
import { NameFont, widthOf, wrapped } from './text';

const draw = (workflow: Workflow, isUnfolded: (step: string) => boolean, width = 1264) =>
  diagramOf(pathTreeOf(workflow, kinds), { width, isUnfolded, caption: () => 'Chi bộ · 5 ngày' });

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

function expectCleanAndWhole(workflow: Workflow) {
  for (const width of [344, 684, 1264]) {
    const whole = draw(workflow, () => true, width);
    expect([...faultsOf(whole), ...faultsOf(draw(workflow, () => false, width))]).toEqual([]);
    expect(whole.cards.map((card) => card.id).sort()).toEqual(
      activitiesOf(workflow)
        .map((step) => step.id)
        .sort(),
    );
    const jumps = whole.cards.flatMap((card) => card.chips.filter((chip) => chip.kind === 'jump'));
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

describe('every step and line is shown once, nothing overlaps, and no line crosses a card or a chip', () => {
  it.each(shippedIds)('in %s', (id) => expectCleanAndWhole(shipped(id)));
  it.each(Array.from({ length: 40 }, (_, index) => index + 1))('in the tangle of seed %i', (seed) =>
    expectCleanAndWhole(tangle(seed)),
  );
});

it.each(shippedIds)('joins the main path of %s by arrows from its start to an end', (id) => {
  const [main = []] = pathTreeOf(shipped(id), kinds).roots;
  expect(main.filter((step) => step.straight === undefined).map((step) => step.activity.type)).toEqual(['Elsa.Finish']);
});

it.each(shippedIds)('lets arrows of %s run together only from one step or to one step', (id) => {
  const { arrows } = draw(shipped(id), () => true);
  const verticals = arrows
    .flatMap((arrow) =>
      arrow.points.slice(1).map((to, index) => ({ ...arrow, ...between(arrow.points[index]!, to), width: 1 })),
    )
    .filter((piece) => piece.height > 0);
  const merged = verticals.filter((a) => verticals.some((b) => a.from !== b.from && a.to !== b.to && overlap(a, b)));
  expect(merged.map((piece) => piece.exit.line)).toEqual([]);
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
    expect(folded.cards.find((card) => card.id === 'is-readmission')?.captionLines).toContain('→ Không');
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
