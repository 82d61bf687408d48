import { join } from 'node:path';
import { expect, it } from 'vitest';
import { checksumOf, placedByLayout, storedChecksumOf } from '../model/arranged';
import { copied, move, paste, remove } from '../model/edits';
import { mergeDrafts } from '../model/merge';
import { phaseAt } from '../model/phases';
import type { Workflow } from '../model/workflow';
import { activitiesOf, activityOf, positionOf } from '../model/workflow';
import { shipped, shippedIds, shippedKinds } from '../test/shipped';
import { phasesOf, titleOf } from './order';

const discipline = shipped('member-discipline');
const titles = (workflow: Workflow) => phasesOf(workflow, shippedKinds).map(titleOf);

/** FlowchartTests compares the host with the same file. After an intended change, run: npx vitest run order -u. */
it('numbers the shipped workflows as the host does', async () => {
  const lines = shippedIds.flatMap((id) =>
    phasesOf(shipped(id), shippedKinds).map(
      (phase) => `${id} ${titleOf(phase)}: ${phase.steps.map((step) => `${step.number} ${step.id}`).join(', ')}\n`,
    ),
  );
  await expect(lines.join('')).toMatchFileSnapshot(
    join(import.meta.dirname, '../../../tests/Examples/drawings/phases.txt'),
  );
});

it.each(shippedIds)('finds every phase that %s names, and its automatic layout', (id) => {
  const workflow = shipped(id);
  const starts = activitiesOf(workflow)
    .filter(phaseAt)
    .map((step) => step.id);
  expect(starts).not.toEqual([]);
  expect(phasesOf(workflow, shippedKinds).map((phase) => phase.id)).toEqual(expect.arrayContaining(starts));
  expect(storedChecksumOf(workflow)).toBe(checksumOf(workflow));
});

it('keeps a phase whose first step is removed', () => {
  // the end for a convicted probationer (22-QĐ/TW, art. 17.3) is then left over in a phase of its own
  expect(titles(remove(new Set(['announce']))(discipline))).toContain('V. Thi hành');
});

it('begins no second phase at a pasted step', () => {
  const { workflow } = paste(discipline, copied(discipline, new Set(['announce'])), { x: 400, y: 0 });
  expect(titles(workflow)).toEqual([...titles(discipline), 'VI. Trường hợp khác']);
});

it('keeps what one editor moved by hand when the layout moved it for the other', () => {
  const moved = move(new Map([['verify', { x: 900, y: 900 }]]))(discipline);
  const byHand = { ...moved, root: { ...moved.root, metadata: {} } };
  const byLayout = placedByLayout(move(new Map([['verify', { x: 0, y: 5000 }]]))(discipline));
  const seen = { sent: discipline, stored: discipline };
  for (const { workflow, conflicts } of [mergeDrafts(seen, byHand, byLayout), mergeDrafts(seen, byLayout, byHand)]) {
    expect(conflicts).toEqual([]);
    expect(positionOf(activityOf(workflow, 'verify')!)).toEqual({ x: 900, y: 900 });
    expect(storedChecksumOf(workflow)).toBeUndefined();
  }
});
