import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Workflow } from '../model/workflow';
import { activitiesOf, positionOf } from '../model/workflow';
import type { ImportContext } from './importing';
import { repositoryFile, shippedKinds } from '../test/shipped';
import { catalogue } from '../test/catalogue';
import { prepareImport, readImport, workflowIn } from './importing';

const emptyContext = {
  ids: [],
  kinds: shippedKinds,
  open: () => Promise.reject(new Error('no draft')),
  vocabulary: () => Promise.resolve(catalogue.vocabulary),
  now: '',
};
const admission = readFileSync(join(import.meta.dirname, '../../../workflows/admission/workflow.json'), 'utf8');

it('reads a procedure', () => {
  expect(workflowIn(admission)).toMatchObject({ definitionId: 'admission' });
});

it.each([
  ['<html>', 'JSON'],
  ['{"definitionId":"x","activities":[{"activityId":"a","type":"WriteLine"}],"connections":[]}', 'Elsa 2'],
  ['[]', 'không phải là một quy trình'],
  ['{"definitionId":"x","root":{"type":"Elsa.Sequence"}}', 'sơ đồ'],
  ['{"definitionId":"x","root":{"type":"Elsa.Flowchart","activities":[{"id":"a"}]}}', 'không đọc được'],
  [
    JSON.stringify({
      definitionId: 'x',
      root: {
        type: 'Elsa.Flowchart',
        activities: Array.from({ length: 5_000 }, (_, index) => ({ id: `${index}`, type: 'Elsa.End' })),
      },
    }),
    '5.000 bước',
  ],
  ['{"definitionId":"x","root":{"type":"Elsa.Flowchart","connections":[{"source":"a"}]}}', 'đường nối'],
])('says what is wrong with %.40s', (content, words) => {
  expect(workflowIn(content)).toContain(words);
});

it('refuses 20 MB before reading them', async () => {
  expect(await readImport(new File([new Uint8Array(20 * 1024 * 1024)], 'x.json'), emptyContext)).toContain('20 MB');
});

it.each(['utf8', 'utf16le'] as const)('reads BPMN that Windows saved as %s', async (encoding) => {
  const saved = Buffer.from(`\uFEFF${repositoryFile('tests/Examples/bpmn/room.bpmn')}`, encoding);
  const { workflow } = (await readImport(new File([saved], 'room.xml'), emptyContext)) as { workflow: Workflow };
  expect(workflow.name).toBe('Mượn hội trường');
  // the file has no layout
  const places = activitiesOf(workflow).map((step) => JSON.stringify(positionOf(step)));
  expect(new Set(places).size).toBe(places.length);
});

describe('a file of Elsa', () => {
  const file = workflowIn(
    '{"definitionId":"Ab3-xYzQ9","name":"Đơn từ Elsa","root":{"type":"Elsa.Flowchart","activities":[{"id":"Zx_9","type":"Elsa.WriteLine"}]}}',
  ) as Workflow;
  const context = (drafts: readonly Workflow[]): ImportContext => ({
    ids: drafts.map((draft) => draft.definitionId),
    kinds: new Map(),
    vocabulary: emptyContext.vocabulary,
    now: '2026-01-05T08:00:00Z',
    open: (id) => Promise.resolve(drafts.find((draft) => draft.definitionId === id) as Workflow),
  });

  it('gets an id from its name, and is the same procedure when it comes again', async () => {
    const first = await prepareImport(file, 'a.json', context([]));
    expect([first.workflow.definitionId, first.existingDraft]).toEqual(['don-tu-elsa', undefined]);
    const again = await prepareImport(file, 'a.json', context([{ ...first.workflow, definitionId: 'don-tu-elsa-2' }]));
    expect([again.workflow.definitionId, again.existingDraft?.definitionId]).toEqual([
      'don-tu-elsa-2',
      'don-tu-elsa-2',
    ]);
  });

  it('does not overwrite another procedure with the same name', async () => {
    const other = { ...file, definitionId: 'don-tu-elsa' };
    expect((await prepareImport(file, 'a.json', context([other]))).workflow.definitionId).toBe('don-tu-elsa-2');
  });
});
