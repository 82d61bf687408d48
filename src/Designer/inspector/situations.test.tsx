import { fireEvent, render, screen } from '@testing-library/react';
import { expect, it, vi } from 'vitest';
import { shipped, shippedKinds } from '../test/shipped';
import { catalogue } from '../test/catalogue';
import { firstFormOf } from './publishedWorkflows';
import { InspectorContext } from './context';
import { SituationAnswers } from './SituationAnswers';

it('changes an answer of a situation by its name, and keeps the other values', () => {
  const workflow = shipped('card-report');
  const inspector = {
    ...catalogue,
    workflow,
    step: undefined,
    paths: new Map(),
    fields: [],
    english: false,
    locked: false,
    problems: [],
    changeStep: vi.fn(),
  };
  const edits = { path: 'data', value: { note: 'x', rows: [{ member: '{member}', reason: 'lost' }] }, change: vi.fn() };
  render(
    <InspectorContext value={inspector}>
      <SituationAnswers fields={firstFormOf(workflow, shippedKinds)} edits={edits} />
    </InspectorContext>,
  );
  expect(screen.getByDisplayValue('Người được chọn khi lập hồ sơ')).toBeDefined();
  fireEvent.change(screen.getByDisplayValue(/mất/i), { target: { value: 'damaged' } });
  expect(edits.change).toHaveBeenCalledWith({ note: 'x', rows: [{ member: '{member}', reason: 'damaged' }] });
});
