import type { Bundled } from '../api/bundles';
import { previewBundle } from '../api/bundles';
import type { Vocabulary } from '../api/vocabulary';
import { graphOf, layout } from '../positions/layout';
import { toCurrentFormat, readConnections } from '../elsa/reading';
import type { Json } from '../model/json';
import { isList, isObject, objectOf, objectsOf } from '../model/json';
import type { ConversionResult } from '../elsa/fromElsa';
import { isForeign, convertFile } from '../elsa/fromElsa';
import { isReadableId } from '../elsa/steps';
import type { Difference } from '../model/compare';
import { differences } from '../model/compare';
import type { Kinds } from '../model/kinds';
import { uniqueId, kebab } from '../model/text';
import type { Workflow } from '../model/workflow';
import { activitiesOf, withoutOverrides } from '../model/workflow';
import { MaxLines, MaxSteps, tooManyLines, tooManySteps } from '../words/limits';
import { t } from '../words/locale';

const MaxBytes = 5 * 1024 * 1024;

/** Reads a procedure file. A string says why the file is refused. The server checks it again. */
export async function readImport(file: File, context: ImportContext): Promise<PendingImport | string> {
  if (file.size > MaxBytes)
    return t(
      `Tệp quá lớn (${Math.round(file.size / 1024 / 1024)} MB). Một quy trình không quá 5 MB.`,
      `The file is too large (${Math.round(file.size / 1024 / 1024)} MB). The limit is 5 MB.`,
    );
  const content = decoded(new Uint8Array(await file.arrayBuffer()));
  if (content.trimStart().startsWith('<')) return readBpmn(content, file.name, context);
  const workflow = workflowIn(content);
  if (typeof workflow === 'string') return workflow;
  const { procedureBundle, ...definition } = workflow as Workflow & { readonly procedureBundle?: Json };
  const importing = await prepareImport(definition, file.name, context);
  if (procedureBundle === undefined) return importing;
  return { ...importing, bundled: await previewBundle(importing.workflow, procedureBundle) };
}

/** Windows saves "Unicode" as UTF-16, with a byte order mark. */
function decoded(bytes: Uint8Array): string {
  const marked: Readonly<Record<string, string>> = { '255,254': 'utf-16le', '254,255': 'utf-16be' };
  return new TextDecoder(marked[bytes.slice(0, 2).join()] ?? 'utf-8').decode(bytes);
}

async function readBpmn(xml: string, fileName: string, context: ImportContext): Promise<PendingImport | string> {
  const { fromBpmn } = await import('../bpmn/fromBpmn');
  const converted = fromBpmn(xml, { fileName, kinds: context.kinds, now: context.now });
  if (typeof converted === 'string') return converted;
  // our extension elements are checked like any file of ours
  const workflow = workflowIn(JSON.stringify(converted.workflow));
  if (typeof workflow === 'string') return workflow;
  const placed = await withPositions(workflow, context);
  return {
    ...(await prepareImport(placed, fileName, context)),
    convertedSteps: converted.convertedSteps,
    remarks: converted.remarks,
  };
}

/** Steps from another BPMN tool have no position on our canvas, so the automatic layout places them. */
async function withPositions(workflow: Workflow, { kinds, vocabulary }: ImportContext): Promise<Workflow> {
  if (activitiesOf(workflow).every((step) => step.metadata?.['designer'] !== undefined)) return workflow;
  const arrange = await layout(graphOf(workflow, { kinds, vocabulary: await vocabulary() }));
  return arrange(workflow);
}

export function workflowIn(content: string): Workflow | string {
  let value: Json;
  try {
    value = JSON.parse(content) as Json;
  } catch {
    return t(
      'Tệp này không phải là quy trình: không đọc được theo định dạng JSON.',
      'This file is not a procedure: it is not valid JSON.',
    );
  }
  const file = isObject(value) ? toCurrentFormat(value) : {};
  const { root } = file;
  if (root === undefined && isList(file['activities'] ?? file['Activities']))
    return t(
      'Đây là tệp của Elsa 2. Hệ thống chỉ đọc định dạng của Elsa 3; đề nghị vẽ lại quy trình.',
      'This is an Elsa 2 file. Only Elsa 3 files can be imported, so you will need to recreate the procedure.',
    );
  if (!isObject(root) || typeof file['definitionId'] !== 'string' || file['definitionId'] === '')
    return t(
      'Tệp này đọc được nhưng không phải là một quy trình (thiếu mã quy trình hoặc sơ đồ).',
      'This file is not a procedure: its ID or workflow is missing.',
    );
  const isChain = root['type'] === 'Elsa.Sequence' && isList(root['activities']);
  if (root['type'] !== 'Elsa.Flowchart' && !isChain)
    return t(
      'Chỉ nhập được quy trình vẽ dạng sơ đồ hoặc dạng các bước nối tiếp.',
      'Only flowcharts and sequences can be imported.',
    );
  const activities = root['activities'];
  if (
    activities !== undefined &&
    (!isList(activities) ||
      objectsOf(activities).length !== activities.length ||
      objectsOf(activities).some((step) => typeof step['id'] !== 'string' || typeof step['type'] !== 'string'))
  )
    return t('Có bước trong tệp không đọc được (thiếu mã hoặc loại).', 'A step in the file has no ID or type.');
  if (isList(activities) && activities.length > MaxSteps) return tooManySteps(activities.length);
  const lines = root['connections'];
  if (isList(lines) && lines.length > MaxLines) return tooManyLines(lines.length);
  if (lines !== undefined && (!isList(lines) || readConnections(root).length !== lines.length))
    return t('Có đường nối trong tệp không đọc được.', 'A connection in the file is invalid.');
  return file as unknown as Workflow;
}

/** A file that is being imported: the workflow that it becomes, and the draft that it would overwrite. */
export interface PendingImport extends ConversionResult {
  readonly file: string;
  readonly existingDraft: Workflow | undefined;
  readonly changes: readonly Difference[];
  readonly bundled?: Bundled;
}

export interface ImportContext {
  readonly ids: readonly string[];
  readonly kinds: Kinds;
  readonly open: (id: string) => Promise<Workflow>;
  readonly vocabulary: () => Promise<Vocabulary>;
  readonly now: string;
}

/** Converts a workflow and chooses its id. A workflow that was imported before is recognised, whatever id Elsa gave it. */
export async function prepareImport(
  file: Workflow,
  name: string,
  { ids, kinds, open, now }: ImportContext,
): Promise<PendingImport> {
  // another office's rules come only through the bundle, where the administrator chooses them
  const converted = convertFile(withoutOverrides(file), kinds, now);
  const existingDraft = await findExistingDraft(file, ids, open);
  const { definitionId } = file;
  const id =
    existingDraft?.definitionId ??
    (!isForeign(file) || (isReadableId(definitionId) && !ids.includes(definitionId))
      ? definitionId
      : uniqueId(kebab(file.name) || 'quy-trinh', new Set(ids)));
  const workflow =
    id === definitionId
      ? converted.workflow
      : {
          ...converted.workflow,
          definitionId: id,
          customProperties: { ...objectOf(converted.workflow.customProperties), elsaDefinitionId: definitionId },
        };
  return {
    ...converted,
    workflow,
    file: name,
    existingDraft,
    changes: existingDraft === undefined ? [] : differences(existingDraft, workflow, kinds),
  };
}

async function findExistingDraft(
  file: Workflow,
  ids: readonly string[],
  open: ImportContext['open'],
): Promise<Workflow | undefined> {
  if (ids.includes(file.definitionId)) return open(file.definitionId);
  if (!isForeign(file)) return undefined;
  const idPrefix = kebab(file.name);
  for (const id of ids.filter((existingId) => idPrefix !== '' && existingId.startsWith(idPrefix))) {
    const draft = await open(id);
    if (objectOf(draft.customProperties)['elsaDefinitionId'] === file.definitionId) return draft;
  }
  return undefined;
}
