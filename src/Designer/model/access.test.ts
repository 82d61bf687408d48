import { expect, it } from 'vitest';
import { shipped } from '../test/shipped';
import { renameStep } from './edits';
import { procedureOf } from './workflow';

it('updates the access settings when a step gets a new id', () => {
  const renamed = renameStep('restore', 'a')(renameStep('appeal-decision', 'b')(shipped('discipline-appeal')));
  expect(procedureOf(renameStep('verify', 'c')(renamed))['circle']).toEqual({
    afterClose: 'circle.after-close',
    knows: { c: ['appeal-team.team'] },
    sees: { a: ['b'] },
  });
});
