import { describe, expect, it } from 'vitest';
import { catalogue } from '../test/catalogue';
import type { Edit } from './edits';
import { addAfter, emptyWorkflow, renameStep, stepOf, withProperty } from './edits';
import { procedureFollows, withSubject } from './follow';
import { objectOf, valueAt } from './json';
import type { Workflow } from './workflow';
import { procedureOf } from './workflow';

const secretary = [{ role: 'cell-secretary', of: 'cell' }];
const officer = [{ role: 'organisation-officer', of: 'above' }];
const after = (workflow: Workflow, ...edits: readonly Edit[]): Workflow =>
  edits.reduce((now, edit) => procedureFollows(edit)(now), workflow);
const draftAbout = (subject: string, ...edits: readonly Edit[]): Workflow => {
  const empty = emptyWorkflow('kien-nghi', 'Kiến nghị', 'KN', subject);
  const kind = catalogue.kinds.get('Procedures.Task');
  if (kind === undefined) throw new Error('no kind');
  return after(
    empty,
    addAfter('start', { ...stepOf(empty, kind, { x: 0, y: 0 }), id: 'ghi' }, catalogue.kinds),
    ...edits,
  );
};
const settingAt = (workflow: Workflow, ...path: readonly string[]) => valueAt(procedureOf(workflow), path);

describe('a new workflow', () => {
  it('can be withdrawn, and lets an organisation have several cases at once', () => {
    expect(settingAt(draftAbout('member'), 'start', 'single')).toBeUndefined();
    expect(settingAt(draftAbout('organisation'), 'start', 'single')).toBe(false);
    expect(objectOf(valueAt(settingAt(draftAbout('member'), 'interrupts'), [0]))['command']).toBe('withdraw');
    expect(settingAt(after(draftAbout('member'), withSubject('organisation')), 'start', 'single')).toBe(false);
    expect(settingAt(after(draftAbout('organisation'), withSubject('applicant')), 'start', 'single')).toBeUndefined();
  });

  it('lets the assignee of its first step open cases, until the author chooses somebody else', () => {
    const drawn = draftAbout('organisation', withProperty('ghi', ['who'], secretary));
    expect(settingAt(drawn, 'start', 'who')).toEqual(secretary);
    const other = { ...drawn, customProperties: { procedure: { ...procedureOf(drawn), start: { who: officer } } } };
    expect(settingAt(after(other, withProperty('ghi', ['who'], [])), 'start', 'who')).toEqual(officer);
  });

  it('uses its first text field as the case title, even after a rename', () => {
    const form = (...fields: readonly (readonly [string, string])[]): Edit =>
      withProperty(
        'ghi',
        ['fields'],
        fields.map(([id, type]) => ({ id, type, vi: id })),
      );
    const drawn = draftAbout('organisation', form(['truong', 'text']));
    expect(settingAt(drawn, 'title')).toBe('ghi.truong');
    expect(settingAt(after(drawn, form(['noiDung', 'longText'])), 'title')).toBe('ghi.noiDung');
    expect(settingAt(after(drawn, form(['truong', 'file'], ['linhVuc', 'choice'])), 'title')).toBe('ghi.linhVuc');
    expect(settingAt(after(drawn, renameStep('ghi', 'de-nghi')), 'title')).toBe('de-nghi.truong');
    expect(settingAt(draftAbout('member', form(['truong', 'text'])), 'title')).toBeUndefined();
  });

  it('no longer derives its starter or case title once it is published', () => {
    const published = { ...draftAbout('organisation', withProperty('ghi', ['who'], secretary)), version: 2 };
    expect(settingAt(after(published, withProperty('ghi', ['who'], officer)), 'start', 'who')).toEqual(secretary);
    expect(
      settingAt(after(published, withProperty('ghi', ['fields'], [{ id: 'a', type: 'text' }])), 'title'),
    ).toBeUndefined();
  });
});
