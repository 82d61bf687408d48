import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Edit } from './edits';
import { add, connect, emptyWorkflow, move, remove, withProperty } from './edits';
import type { JsonObject } from './json';
import { deepEqual, valueAt } from './json';
import type { Conflict } from './merge';
import { mergeDrafts } from './merge';
import type { MergeBase } from './mergeLines';
import type { Activity, Workflow } from './workflow';
import { activitiesOf, activityOf, connectionsOf, lineId, notesOf, withNotes } from './workflow';

const admission = JSON.parse(
  readFileSync(join(import.meta.dirname, '../../../workflows/admission/workflow.json'), 'utf8'),
) as Workflow;
const base: MergeBase = { sent: admission, stored: admission };
const both = (mine: Edit, theirs: Edit, answer?: (question: Conflict) => 'mine' | 'theirs') =>
  mergeDrafts(base, mine(admission), theirs(admission), answer);
const keys = (conflicts: readonly Conflict[]) => conflicts.map((conflict) => conflict.key);
const lines = (workflow: Workflow) => new Set(connectionsOf(workflow).map(lineId));
const task = (id: string, label: string, own: JsonObject = {}): Activity => ({
  id,
  name: 'Moi',
  type: 'Procedures.Task',
  who: [],
  metadata: { displayText: label },
  ...own,
});
const chain =
  (...edits: readonly Edit[]): Edit =>
  (workflow) =>
    edits.reduce((draft, edit) => edit(draft), workflow);

describe('merging two drafts', () => {
  it('has no conflict when each side changed a different step', () => {
    const { workflow, conflicts } = both(
      withProperty('cell-vote', ['threshold'], 'mine'),
      chain(
        withProperty('ceremony', ['instructions'], 'Trang trọng'),
        withProperty('cv', ['metadata', 'displayText'], 'Lý lịch'),
      ),
    );
    expect(conflicts).toEqual([]);
    expect([
      activityOf(workflow, 'cell-vote')?.['threshold'],
      activityOf(workflow, 'ceremony')?.['instructions'],
      valueAt(activityOf(workflow, 'cv'), ['metadata', 'displayText']),
    ]).toEqual(['mine', 'Trang trọng', 'Lý lịch']);
  });

  it('changes nothing when neither side did', () => {
    expect(deepEqual(mergeDrafts(base, admission, admission).workflow, admission)).toBe(true);
  });

  it('combines changes to different properties, fields and labels', () => {
    const fields = activityOf(admission, 'open-dossier')?.['fields'] as readonly JsonObject[];
    const { workflow, conflicts } = both(
      chain(
        withProperty('open-dossier', ['fields', 0, 'vi'], 'Của tôi'),
        withProperty('open-dossier', ['instructions'], 'Đọc kỹ'),
      ),
      chain(
        withProperty('open-dossier', ['fields', 0, 'en'], 'Theirs'),
        withProperty('open-dossier', ['fields', 1, 'vi'], 'Của họ'),
        withProperty('open-dossier', ['fields', fields.length], { id: 'added', type: 'text', vi: 'Thêm' }),
      ),
    );
    expect(conflicts).toEqual([]);
    const form = activityOf(workflow, 'open-dossier')?.['fields'] as readonly JsonObject[];
    expect([form[0]?.['vi'], form[0]?.['en'], form[1]?.['vi'], form.at(-1)?.['id'], form.length]).toEqual([
      'Của tôi',
      'Theirs',
      'Của họ',
      'added',
      fields.length + 1,
    ]);
  });

  it('reports a conflict only where both sides changed the same thing, and applies the choice', () => {
    const [mine, theirs] = [
      chain(withProperty('cell-vote', ['threshold'], 'a'), withProperty('cv', ['instructions'], 'x')),
      chain(withProperty('cell-vote', ['threshold'], 'b'), withProperty('cv', ['instructions'], 'x')),
    ];
    const asked = both(mine, theirs);
    expect(asked.conflicts).toEqual([
      { key: 'steps / cell-vote / threshold', path: ['steps', 'cell-vote', 'threshold'], mine: 'a', theirs: 'b' },
    ]);
    expect(activityOf(asked.workflow, 'cell-vote')?.['threshold']).toBe('a');
    expect(activityOf(both(mine, theirs, () => 'theirs').workflow, 'cell-vote')?.['threshold']).toBe('b');
  });

  it('treats a list of assignees as one value', () => {
    const { conflicts } = both(
      withProperty('open-dossier', ['who'], [{ role: 'a', of: 'cell' }]),
      withProperty('open-dossier', ['who'], [{ role: 'b', of: 'cell' }]),
    );
    expect(keys(conflicts)).toEqual(['steps / open-dossier / who']);
  });

  it('resolves positions silently, and keeps the comments of both sides', () => {
    const note =
      (text: string): Edit =>
      (workflow) => ({
        ...workflow,
        root: {
          ...workflow.root,
          activities: activitiesOf(workflow).map((step) =>
            step.id === 'cv' ? withNotes(step, [...notesOf(step), { text, author: text, at: '2026' }]) : step,
          ),
        },
      });
    const { workflow, conflicts } = both(
      chain(move(new Map([['cv', { x: 1, y: 2 }]])), note('một')),
      chain(move(new Map([['cv', { x: 3, y: 4 }]])), note('hai')),
    );
    expect(conflicts).toEqual([]);
    expect(notesOf(activityOf(workflow, 'cv') as Activity).map((comment) => comment.text)).toEqual(['một', 'hai']);
  });

  it('takes each connection from the side that changed it', () => {
    const { workflow, conflicts } = both(connect('start', 'Done', 'cv'), remove(new Set(['record-decision'])));
    expect(conflicts).toEqual([]);
    expect([...lines(workflow)]).toEqual(expect.arrayContaining(['start:Done>cv', 'decision:issued>decision-notice']));
    expect([...lines(workflow)].some((line) => line.includes('record-decision'))).toBe(false);
    const asked = both(connect('start', 'Done', 'cv'), connect('start', 'Done', 'ceremony'));
    expect(asked.conflicts).toEqual([
      { key: 'connections / start / Done', path: ['connections', 'start', 'Done'], mine: ['cv'], theirs: ['ceremony'] },
    ]);
  });

  it('reports a conflict when a deleted step was edited, and can restore it with its connections', () => {
    const [mine, theirs] = [
      withProperty('record-decision', ['instructions'], 'Mới'),
      remove(new Set(['record-decision'])),
    ];
    const kept = both(mine, theirs);
    expect(keys(kept.conflicts)).toEqual(['steps / record-decision']);
    expect([...lines(kept.workflow)]).toEqual(
      expect.arrayContaining(['decision:issued>record-decision', 'record-decision:Done>decision-notice']),
    );
    const removed = both(mine, theirs, () => 'theirs').workflow;
    expect(activityOf(removed, 'record-decision')).toBeUndefined();
    expect([...lines(removed)]).toContain('decision:issued>decision-notice');
    expect(both(theirs, theirs).conflicts).toEqual([]);
  });

  it('keeps both of two new steps with the same id', () => {
    const { workflow, conflicts } = both(
      chain(add(task('thuc-hien', 'Thực hiện', { instructions: 'tôi' })), connect('start', 'Done', 'thuc-hien')),
      add(task('thuc-hien', 'Thực hiện', { instructions: 'họ' })),
    );
    expect(conflicts).toEqual([]);
    expect([
      activityOf(workflow, 'thuc-hien')?.['instructions'],
      activityOf(workflow, 'thuc-hien-2')?.['instructions'],
    ]).toEqual(['họ', 'tôi']);
    expect([...lines(workflow)]).toContain('start:Done>thuc-hien-2');
  });

  it('ignores defaults that the server added', () => {
    const stored = withProperty('cv', ['mode'], 'WaitAllActive')(admission);
    const { workflow, conflicts } = mergeDrafts(
      { sent: admission, stored },
      withProperty('cv', ['mode'], 'WaitAny')(admission),
      withProperty('ceremony', ['instructions'], 'x')(stored),
    );
    expect([conflicts, activityOf(workflow, 'cv')?.['mode']]).toEqual([[], 'WaitAny']);
  });

  it('treats every differing value as a conflict when there is no merge base', () => {
    const mine = { ...emptyWorkflow('thu', 'Của tôi', 'T') };
    const { workflow, conflicts } = mergeDrafts(
      undefined,
      add(task('a', 'A'))(mine),
      add(task('b', 'B'))({ ...mine, name: 'Của họ' }),
    );
    expect(keys(conflicts)).toEqual(['name']);
    expect(
      activitiesOf(workflow)
        .map((step) => step.id)
        .sort(),
    ).toEqual(['a', 'b', 'start']);
  });
});
