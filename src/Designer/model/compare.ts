import type { Json, JsonObject } from './json';
import { deepEqual, objectOf } from './json';
import type { Kinds } from './kinds';
import { mainPortOf, phaseAt } from './phases';
import type { Text } from './text';
import { inLanguage, plural } from './text';
import type { Activity, Workflow } from './workflow';
import { activitiesOf, connectionsOf, labelOf, lineId, procedureOf } from './workflow';

/** One difference between two workflows, as a sentence. `step` is set if the difference is about a step. */
export interface Difference {
  readonly step: string | undefined;
  readonly text: Text;
}

/** The comparison ignores positions on the canvas and technical properties. */
const ignoredProperties = new Set(['metadata', 'nodeId', 'customProperties', 'id', 'type', 'version', 'name', 'en']);
const header: readonly (readonly [string, Text])[] = [
  ['name', { vi: 'tên', en: 'name' }],
  ['description', { vi: 'mô tả', en: 'description' }],
];
/** The labels of the procedure's own settings, for use in a sentence. */
export const procedurePartLabels: Readonly<Record<string, Text>> = {
  prefix: { vi: 'ký hiệu hồ sơ', en: 'prefix' },
  subject: { vi: 'đối tượng', en: 'subject' },
  class: { vi: 'mức bảo mật', en: 'confidentiality' },
  matter: { vi: 'việc theo bảng thẩm quyền', en: 'matter in the competence table' },
  start: { vi: 'ai bắt đầu', en: 'who can open a case' },
  terms: { vi: 'giá trị tính sẵn', en: 'named values' },
  termNames: { vi: 'tên các giá trị tính sẵn', en: 'labels of named values' },
  dossier: { vi: 'danh mục giấy tờ', en: 'dossier' },
  spans: { vi: 'thời hạn nhiều bước', en: 'multi-step deadlines' },
  interrupts: { vi: 'sự việc giữa chừng', en: 'interrupts' },
  papers: { vi: 'văn bản in ra', en: 'papers' },
};

/** What changed between two workflows. The order of steps and connections does not matter. */
export function differences(before: Workflow, after: Workflow, kinds: Kinds): readonly Difference[] {
  const [old, now] = [byId(before), byId(after)];
  const found: Difference[] = [];
  const report = (step: string | undefined, vi: string, en: string) => found.push({ step, text: { vi, en } });
  for (const [property, label] of header)
    if (!deepEqual(before[property], after[property]))
      report(undefined, `Đổi ${label.vi} của quy trình`, `Changed the procedure's ${inLanguage(label, 'en')}`);
  const [procedure, next] = [procedureOf(before), procedureOf(after)];
  for (const property of new Set([...Object.keys(procedure), ...Object.keys(next)])) {
    if (deepEqual(procedure[property], next[property])) continue;
    const label = procedurePartLabels[property] ?? { vi: property };
    report(undefined, `Đổi ${label.vi}`, `Changed ${inLanguage(label, 'en')}`);
  }
  for (const [id, step] of now)
    if (!old.has(id)) report(id, `Thêm bước “${labelOf(step).vi}”`, `Added step “${inLanguage(labelOf(step), 'en')}”`);
  for (const [id, step] of old)
    if (!now.has(id)) report(id, `Bỏ bước “${labelOf(step).vi}”`, `Removed step “${inLanguage(labelOf(step), 'en')}”`);
  for (const [id, step] of now) {
    const was = old.get(id);
    if (was === undefined) continue;
    const changed = changedIn(was, step, kinds);
    if (changed.length > 0)
      report(
        id,
        `Bước “${labelOf(step).vi}”: đổi ${changed.map((property) => property.vi).join(', ')}`,
        `Step “${inLanguage(labelOf(step), 'en')}”: changed ${changed.map((property) => inLanguage(property, 'en')).join(', ')}`,
      );
  }
  const lines = (workflow: Workflow) => new Set(connectionsOf(workflow).map(lineId));
  const [was, is] = [lines(before), lines(after)];
  const added = [...is].filter((line) => !was.has(line)).length;
  const removed = [...was].filter((line) => !is.has(line)).length;
  if (added > 0) report(undefined, `Thêm ${added} đường nối`, `Added ${plural(added, 'connection')}`);
  if (removed > 0) report(undefined, `Bỏ ${removed} đường nối`, `Removed ${plural(removed, 'connection')}`);
  return found;
}

const byId = (workflow: Workflow): ReadonlyMap<string, Activity> =>
  new Map(activitiesOf(workflow).map((step) => [step.id, step]));

function changedIn(before: Activity, after: Activity, kinds: Kinds): readonly Text[] {
  if (before.type !== after.type) return [{ vi: 'loại bước', en: 'step type' }];
  const inputs = kinds.get(after.type)?.inputs ?? [];
  const properties = new Set(
    [...Object.keys(before), ...Object.keys(after)].filter((name) => !ignoredProperties.has(name)),
  );
  const label = (name: string): Text => {
    const inputLabel = inputs.find((input) => input.property === name)?.label;
    return inputLabel === undefined
      ? { vi: name }
      : {
          vi: inputLabel.vi.charAt(0).toLowerCase() + inputLabel.vi.slice(1),
          en: inputLabel.en === undefined ? undefined : inputLabel.en.charAt(0).toLowerCase() + inputLabel.en.slice(1),
        };
  };
  const phaseAndMainPort = (step: Activity): Json => [phaseAt(step)?.vi ?? '', mainPortOf(step)];
  const english = (value: JsonObject): Json => objectOf(value['en']);
  return [
    ...(objectOf(before.metadata)['displayText'] === objectOf(after.metadata)['displayText']
      ? []
      : [{ vi: 'tên', en: 'name' }]),
    ...(deepEqual(phaseAndMainPort(before), phaseAndMainPort(after))
      ? []
      : [{ vi: 'giai đoạn hoặc lối chính', en: 'phase or main path' }]),
    ...(deepEqual(english(before), english(after)) ? [] : [{ vi: 'chữ tiếng Anh', en: 'English text' }]),
    ...[...properties].filter((name) => !deepEqual(before[name], after[name])).map(label),
  ];
}
