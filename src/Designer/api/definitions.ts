import type { JsonObject } from '../model/json';
import { objectOf, stringOf } from '../model/json';
import type { Kinds } from '../model/kinds';
import { kindsOf } from '../model/kinds';
import type { Workflow } from '../model/workflow';
import { activitiesOf } from '../model/workflow';
import { call, get, post, remove } from './http';
import type { Catalogue } from './vocabulary';
import { vocabulary } from './vocabulary';

/** Elsa's design-time API. A draft is guarded by its revision (ETag, If-Match). */
const root = '/elsa/api/workflow-definitions';

export interface Draft {
  readonly workflow: Workflow;
  readonly revision: string | undefined;
}

export interface Summary {
  readonly id: string;
  readonly definitionId: string;
  readonly name: string;
  readonly description?: string;
  readonly version: number;
  readonly isLatest: boolean;
  readonly isPublished: boolean;
  readonly createdAt: string;
  readonly savedAt?: string;
  readonly savedBy?: string;
  readonly topic: string;
  /** Empty where the workflow has no English text. */ readonly nameEn: string;
  readonly descriptionEn: string;
}

/** The host adds these properties to Elsa's answer. They are not part of the workflow. */
const hostProperties = new Set(['links', 'revision', 'state', 'savedAt', 'savedBy', 'validationErrors', 'importNotes']);
export function toWorkflow(definition: JsonObject): Workflow {
  const workflow = Object.fromEntries(
    Object.entries(definition).filter(([name]) => !hostProperties.has(name)),
  ) as unknown as Workflow;
  // the host lists the ports of each step for Elsa Studio; this designer derives them from the outcomes
  return {
    ...workflow,
    root: { ...workflow.root, activities: activitiesOf(workflow).map(({ ports: _, ...step }) => step) },
  };
}

export async function openDraft(definitionId: string, versionOptions = 'Latest'): Promise<Draft> {
  const { body, etag } = await call<JsonObject>(
    `${root}/by-definition-id/${encodeURIComponent(definitionId)}?versionOptions=${versionOptions}`,
  );
  return { workflow: toWorkflow(body), revision: etag };
}

/** Saves the draft; the answer's revision guards the next save. */
export async function saveDraft({ workflow, revision }: Draft, keepalive = false): Promise<Draft> {
  const { body, etag } = await call<JsonObject>(root, {
    method: 'POST',
    body: { model: workflow, publish: false },
    ifMatch: revision,
    keepalive,
  });
  return { workflow: toWorkflow(objectOf(body['workflowDefinition'] ?? body)), revision: etag };
}

export async function listDefinitions(): Promise<readonly Summary[]> {
  const found: Summary[] = [];
  for (let page = 0; ; page++) {
    const { items, totalCount } = await get<{ items: readonly Summary[]; totalCount: number }>(
      `${root}?versionOptions=Latest&Page=${page}&PageSize=100`,
    );
    found.push(...items);
    if (items.length === 0 || found.length >= totalCount) return found;
  }
}

export const listPublished = async (): Promise<readonly Summary[]> =>
  (await get<{ items: readonly Summary[] }>(`${root}?versionOptions=Published&Page=0&PageSize=500`)).items;

export async function createDefinition(workflow: Workflow): Promise<Draft> {
  const { id: _, ...model } = workflow;
  const { body, etag } = await call<JsonObject>(root, {
    method: 'POST',
    body: { model: { ...model, id: null }, publish: false },
  });
  return { workflow: toWorkflow(objectOf(body['workflowDefinition'] ?? body)), revision: etag };
}

/** An import overwrites the draft of the procedure that the file names. Ask the user first. */
export const importDefinition = async (workflow: Workflow, overwrite: boolean): Promise<Workflow> =>
  toWorkflow(await post<JsonObject>(`${root}/import?overwrite=${overwrite}`, workflow));
export const deleteDefinition = (definitionId: string): Promise<void> =>
  remove(`${root}/${encodeURIComponent(definitionId)}`);
export const exportAddress = (definitionId: string, version: number | 'Latest'): string =>
  `${root}/${encodeURIComponent(definitionId)}/export?versionOptions=${version}`;

export const openVersion = async (versionId: string): Promise<Workflow> =>
  toWorkflow(await get<JsonObject>(`${root}/by-id/${encodeURIComponent(versionId)}`));

export async function stepKinds(): Promise<Kinds> {
  const { items } = await get<{ readonly items: readonly JsonObject[] }>('/elsa/api/descriptors/activities');
  return kindsOf(items.filter((descriptor) => stringOf(descriptor['typeName']) !== 'Elsa.Flowchart'));
}

export async function loadCatalogue(): Promise<Catalogue> {
  const [kinds, loadedVocabulary] = await Promise.all([stepKinds(), vocabulary()]);
  return { kinds, vocabulary: loadedVocabulary };
}
