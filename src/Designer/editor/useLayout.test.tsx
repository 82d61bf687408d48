import { act, renderHook, waitFor } from '@testing-library/react';
import type { ReactNode } from 'react';
import { expect, it } from 'vitest';
import { checksumOf, hasOverlap, storedChecksumOf } from '../model/arranged';
import { addAfter, emptyWorkflow, stepOf } from '../model/edits';
import { withJoin } from '../model/parallel';
import { CatalogueContext, SessionContext } from '../session/context';
import { sessionOf, workflowOf } from '../session/session';
import { catalogue } from '../test/catalogue';
import { shippedKinds as kinds } from '../test/shipped';
import { useLayout } from './useLayout';

it('lays out a new workflow when an edit puts a join on its fork', async () => {
  const empty = emptyWorkflow('thu', 'Thử', 'T');
  const session = sessionOf(empty, { kind: 'saved', at: undefined }, () => undefined, { undone: '', redone: '' });
  const around = { ...catalogue, kinds };
  const wrapper = ({ children }: { readonly children: ReactNode }) => (
    <CatalogueContext value={around}>
      <SessionContext value={session}>{children}</SessionContext>
    </CatalogueContext>
  );
  renderHook(useLayout, { wrapper });

  const fork = stepOf(empty, kinds.get('Elsa.FlowFork')!, { x: 0, y: 0 });
  act(() => session.edit((workflow) => withJoin(fork.id, kinds)(addAfter('start', fork, kinds)(workflow))));
  const current = () => workflowOf(session.state());
  expect(hasOverlap(current())).toBe(true);

  await waitFor(() => expect(hasOverlap(current())).toBe(false), { timeout: 30_000 });
  expect(storedChecksumOf(current())).toBe(checksumOf(current()));
}, 60_000);
