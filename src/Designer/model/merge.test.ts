import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Edit } from './edits';
import { add, connect, emptyWorkflow, move, remove, withProperty } from './edits';
import type { JsonObject } from './json';
import { same, valueAt } from './json';
import type { Question } from './merge';
import { merged } from './merge';
import type { Seen } from './mergeLines';
import type { Activity, Workflow } from './workflow';
import { activitiesOf, activityOf, connectionsOf, lineId, notesOf, withNotes } from './workflow';

const admission = JSON.parse(
  readFileSync(join(import.meta.dirname, '../../../workflows/admission/workflow.json'), 'utf8'),
) as Workflow;
const seen: Seen = { sent: admission, stored: admission };
const both = (mine: Edit, theirs: Edit, answer?: (question: Question) => 'mine' | 'theirs') =>
  merged(seen, mine(admission), theirs(admission), answer);
const keys = (questions: readonly Question[]) => questions.map((each) => each.key);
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
    edits.reduce((drawing, edit) => edit(drawing), workflow);

describe('two drafts of one procedure', () => {
  it('are one where each changed another step, nobody being asked', () => {
    const { workflow, questions } = both(
      withProperty('cell-vote', ['threshold'], 'mine'),
      chain(
        withProperty('ceremony', ['instructions'], 'Trang trọng'),
        withProperty('cv', ['metadata', 'displayText'], 'Lý lịch'),
      ),
    );
    expect(questions).toEqual([]);
    expect([
      activityOf(workflow, 'cell-vote')?.['threshold'],
      activityOf(workflow, 'ceremony')?.['instructions'],
      valueAt(activityOf(workflow, 'cv'), ['metadata', 'displayText']),
    ]).toEqual(['mine', 'Trang trọng', 'Lý lịch']);
  });

  it('are the same as before where nobody changed anything', () => {
    expect(same(merged(seen, admission, admission).workflow as JsonObject, admission as JsonObject)).toBe(true);
  });

  it('join other properties of one step, other fields of one form and other words of one field', () => {
    const fields = activityOf(admission, 'open-dossier')?.['fields'] as readonly JsonObject[];
    const { workflow, questions } = both(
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
    expect(questions).toEqual([]);
    const form = activityOf(workflow, 'open-dossier')?.['fields'] as readonly JsonObject[];
    expect([form[0]?.['vi'], form[0]?.['en'], form[1]?.['vi'], form.at(-1)?.['id'], form.length]).toEqual([
      'Của tôi',
      'Theirs',
      'Của họ',
      'added',
      fields.length + 1,
    ]);
  });

  it('ask only where both changed the same thing, and follow the answer', () => {
    const [mine, theirs] = [
      chain(withProperty('cell-vote', ['threshold'], 'a'), withProperty('cv', ['instructions'], 'x')),
      chain(withProperty('cell-vote', ['threshold'], 'b'), withProperty('cv', ['instructions'], 'x')),
    ];
    const asked = both(mine, theirs);
    expect(asked.questions).toEqual([
      { key: 'steps / cell-vote / threshold', path: ['steps', 'cell-vote', 'threshold'], mine: 'a', theirs: 'b' },
    ]);
    expect(activityOf(asked.workflow, 'cell-vote')?.['threshold']).toBe('a');
    expect(activityOf(both(mine, theirs, () => 'theirs').workflow, 'cell-vote')?.['threshold']).toBe('b');
  });

  it('take a condition whole, and never half of each', () => {
    const { questions } = both(
      withProperty('open-dossier', ['who'], [{ role: 'a', of: 'cell' }]),
      withProperty('open-dossier', ['who'], [{ role: 'b', of: 'cell' }]),
    );
    expect(keys(questions)).toEqual(['steps / open-dossier / who']);
  });

  it("ask nobody where steps stand, and keep everybody's comments", () => {
    const note =
      (text: string): Edit =>
      (workflow) => ({
        ...workflow,
        root: {
          ...workflow.root,
          activities: activitiesOf(workflow).map((each) =>
            each.id === 'cv' ? withNotes(each, [...notesOf(each), { text, author: text, at: '2026' }]) : each,
          ),
        },
      });
    const { workflow, questions } = both(
      chain(move(new Map([['cv', { x: 1, y: 2 }]])), note('một')),
      chain(move(new Map([['cv', { x: 3, y: 4 }]])), note('hai')),
    );
    expect(questions).toEqual([]);
    expect(notesOf(activityOf(workflow, 'cv') as Activity).map((each) => each.text)).toEqual(['một', 'hai']);
  });

  it('lead every way where whoever changed it drew it', () => {
    const { workflow, questions } = both(connect('start', 'Done', 'cv'), remove(new Set(['record-decision'])));
    expect(questions).toEqual([]);
    expect([...lines(workflow)]).toEqual(expect.arrayContaining(['start:Done>cv', 'decision:issued>decision-notice']));
    expect([...lines(workflow)].some((line) => line.includes('record-decision'))).toBe(false);
    const asked = both(connect('start', 'Done', 'cv'), connect('start', 'Done', 'ceremony'));
    expect(asked.questions).toEqual([
      { key: 'ways / start / Done', path: ['ways', 'start', 'Done'], mine: ['cv'], theirs: ['ceremony'] },
    ]);
  });

  it('ask before a step goes that the other has worked on, and bring it back with its ways', () => {
    const [mine, theirs] = [
      withProperty('record-decision', ['instructions'], 'Mới'),
      remove(new Set(['record-decision'])),
    ];
    const kept = both(mine, theirs);
    expect(keys(kept.questions)).toEqual(['steps / record-decision']);
    expect([...lines(kept.workflow)]).toEqual(
      expect.arrayContaining(['decision:issued>record-decision', 'record-decision:Done>decision-notice']),
    );
    const gone = both(mine, theirs, () => 'theirs').workflow;
    expect(activityOf(gone, 'record-decision')).toBeUndefined();
    expect([...lines(gone)]).toContain('decision:issued>decision-notice');
    expect(both(theirs, theirs).questions).toEqual([]);
  });

  it('keep two new steps of one name as two', () => {
    const { workflow, questions } = both(
      chain(add(task('thuc-hien', 'Thực hiện', { instructions: 'tôi' })), connect('start', 'Done', 'thuc-hien')),
      add(task('thuc-hien', 'Thực hiện', { instructions: 'họ' })),
    );
    expect(questions).toEqual([]);
    expect([
      activityOf(workflow, 'thuc-hien')?.['instructions'],
      activityOf(workflow, 'thuc-hien-2')?.['instructions'],
    ]).toEqual(['họ', 'tôi']);
    expect([...lines(workflow)]).toContain('start:Done>thuc-hien-2');
  });

  it('do not take for a change what the server adds by itself', () => {
    const stored = withProperty('cv', ['mode'], 'WaitAllActive')(admission);
    const { workflow, questions } = merged(
      { sent: admission, stored },
      withProperty('cv', ['mode'], 'WaitAny')(admission),
      withProperty('ceremony', ['instructions'], 'x')(stored),
    );
    expect([questions, activityOf(workflow, 'cv')?.['mode']]).toEqual([[], 'WaitAny']);
  });

  it('are asked about all that differs when nobody knows from what they began', () => {
    const mine = { ...emptyWorkflow('thu', 'Của tôi', 'T') };
    const { workflow, questions } = merged(
      undefined,
      add(task('a', 'A'))(mine),
      add(task('b', 'B'))({ ...mine, name: 'Của họ' }),
    );
    expect(keys(questions)).toEqual(['name']);
    expect(
      activitiesOf(workflow)
        .map((each) => each.id)
        .sort(),
    ).toEqual(['a', 'b', 'start']);
  });
});
