import { describe, expect, it } from 'vitest';
import { surroundings } from '../test/surroundings';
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
const of = (subject: string, ...edits: readonly Edit[]): Workflow => {
  const empty = emptyWorkflow('kien-nghi', 'Kiến nghị', 'KN', subject);
  const kind = surroundings.kinds.get('Procedures.Task');
  if (kind === undefined) throw new Error('no kind');
  return after(
    empty,
    addAfter('start', { ...stepOf(empty, kind, { x: 0, y: 0 }), id: 'ghi' }, surroundings.kinds),
    ...edits,
  );
};
const said = (workflow: Workflow, ...path: readonly string[]) => valueAt(procedureOf(workflow), path);

describe('a new drawing', () => {
  it('can be withdrawn, and lets an organisation have several cases at once', () => {
    expect(said(of('member'), 'start', 'single')).toBeUndefined();
    expect(said(of('organisation'), 'start', 'single')).toBe(false);
    expect(objectOf(valueAt(said(of('member'), 'interrupts'), [0]))['command']).toBe('withdraw');
    expect(said(after(of('member'), withSubject('organisation')), 'start', 'single')).toBe(false);
    expect(said(after(of('organisation'), withSubject('applicant')), 'start', 'single')).toBeUndefined();
  });

  it('is begun by who handles its first step, until somebody says otherwise', () => {
    const drawn = of('organisation', withProperty('ghi', ['who'], secretary));
    expect(said(drawn, 'start', 'who')).toEqual(secretary);
    const other = { ...drawn, customProperties: { procedure: { ...procedureOf(drawn), start: { who: officer } } } };
    expect(said(after(other, withProperty('ghi', ['who'], [])), 'start', 'who')).toEqual(officer);
  });

  it('calls its cases by the first field with words, whatever that is called later', () => {
    const form = (...fields: readonly (readonly [string, string])[]): Edit =>
      withProperty(
        'ghi',
        ['fields'],
        fields.map(([id, type]) => ({ id, type, vi: id })),
      );
    const drawn = of('organisation', form(['truong', 'text']));
    expect(said(drawn, 'title')).toBe('ghi.truong');
    expect(said(after(drawn, form(['noiDung', 'longText'])), 'title')).toBe('ghi.noiDung');
    expect(said(after(drawn, form(['truong', 'file'], ['linhVuc', 'choice'])), 'title')).toBe('ghi.linhVuc');
    expect(said(after(drawn, renameStep('ghi', 'de-nghi')), 'title')).toBe('de-nghi.truong');
    expect(said(of('member', form(['truong', 'text'])), 'title')).toBeUndefined();
  });

  it('that was published says for itself who begins and how a case is called', () => {
    const published = { ...of('organisation', withProperty('ghi', ['who'], secretary)), version: 2 };
    expect(said(after(published, withProperty('ghi', ['who'], officer)), 'start', 'who')).toEqual(secretary);
    expect(
      said(after(published, withProperty('ghi', ['fields'], [{ id: 'a', type: 'text' }])), 'title'),
    ).toBeUndefined();
  });
});
