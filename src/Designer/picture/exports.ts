import { bundleOf } from '../api/bundles';
import type { Catalogue } from '../api/vocabulary';
import { deadlineCaption } from '../diagram/captions';
import { diagramOf } from '../diagram/diagram';
import { pathTreeOf } from '../diagram/paths';
import type { Workflow } from '../model/workflow';
import { nameOf } from '../model/workflow';
import { t, localise } from '../words/locale';
import { svgOf } from './svg';

function save(content: Blob, name: string): void {
  const address = URL.createObjectURL(content);
  const link = document.createElement('a');
  link.href = address;
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(address), 10_000);
}

const fileName = (workflow: Workflow, ending: string): string =>
  `${workflow.definitionId}-${workflow.version}.${ending}`;

const ElsaSchema = 'https://elsaworkflows.io/schemas/workflow-definition/v3.0.0/schema.json';

/** Saves the workflow with its bundle. Without the server, the workflow alone can still be saved. */
export async function exportJson(workflow: Workflow): Promise<void> {
  const procedureBundle = await bundleOf(workflow).catch(() => undefined);
  const question = t(
    'Chưa lấy được các mẫu, quy định và kịch bản kèm theo. Chỉ lưu sơ đồ?',
    'The templates, rules and scenarios could not be loaded. Export only the workflow?',
  );
  if (procedureBundle === undefined && !confirm(question)) return;
  const json = JSON.stringify({ $schema: ElsaSchema, ...workflow, procedureBundle }, null, 2);
  save(new Blob([json], { type: 'application/json' }), fileName(workflow, 'json'));
}

export async function exportBpmn(workflow: Workflow, catalogue: Catalogue): Promise<void> {
  const { toBpmn } = await import('../bpmn/toBpmn');
  save(new Blob([toBpmn(workflow, catalogue)], { type: 'application/xml' }), fileName(workflow, 'bpmn'));
}

const PictureWidth = 1280;

/** The diagram with every side path. */
function pictureOf(
  workflow: Workflow,
  catalogue: Catalogue,
): { readonly svg: string; readonly width: number; readonly height: number } {
  const options = { width: PictureWidth, isUnfolded: () => true, caption: deadlineCaption(catalogue) };
  const diagram = diagramOf(pathTreeOf(workflow, catalogue.kinds), options);
  return { svg: svgOf(diagram, localise(nameOf(workflow))), width: diagram.width, height: diagram.height };
}

export const exportSvg = (workflow: Workflow, catalogue: Catalogue): void =>
  save(new Blob([pictureOf(workflow, catalogue).svg], { type: 'image/svg+xml' }), fileName(workflow, 'svg'));

/** Exports twice as many pixels as on screen, or fewer if a browser could not hold so large a picture. */
export async function exportPng(workflow: Workflow, catalogue: Catalogue): Promise<void> {
  const { svg, width, height } = pictureOf(workflow, catalogue);
  const image = new Image();
  image.src = `data:image/svg+xml;charset=utf-8,${encodeURIComponent(svg)}`;
  await image.decode();
  const scale = Math.min(2, 16_000 / Math.max(width, height));
  const canvas = document.createElement('canvas');
  canvas.width = Math.round(width * scale);
  canvas.height = Math.round(height * scale);
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const content = await new Promise<Blob | null>((done) => canvas.toBlob(done, 'image/png'));
  if (content !== null) save(content, fileName(workflow, 'png'));
}
