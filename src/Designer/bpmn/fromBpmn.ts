import type { ConversionResult } from '../elsa/fromElsa';
import type { Kinds } from '../model/kinds';
import type { Text } from '../model/text';
import { inLanguage, plural, text } from '../model/text';
import { MaxLines, MaxSteps, tooManyLines, tooManySteps } from '../words/limits';
import { t } from '../words/locale';
import { convertProcess } from './converting';
import { nameOf, nodesIn } from './process';
import { attributeOf, childOf, childrenOf, descendantsOf, extensionOf, Namespaces, oneLine } from './xml';

interface BpmnImport {
  /** Names a process that has no name of its own. */
  readonly fileName: string;
  readonly kinds: Kinds;
  readonly now: string;
}

/** Reads BPMN 2.0 as a draft, with a report. A string says why the file is refused. See docs/reference/bpmn.md. */
export function fromBpmn(xml: string, { fileName, kinds, now }: BpmnImport): ConversionResult | string {
  // entities of a DTD can expand to any size, so a file with a DTD never reaches the parser
  if (xml.includes('<!DOCTYPE'))
    return t(
      'Tệp có khai báo DOCTYPE mà BPMN không dùng. Đề nghị xuất lại tệp theo chuẩn BPMN 2.0.',
      'The file has a DOCTYPE, which BPMN does not use. Export it again as BPMN 2.0.',
    );
  // counted before the file is parsed, so that the refusal comes at once
  const lines = xml.match(/<([\w.-]+:)?sequenceFlow\b/g)?.length ?? 0;
  if (lines > MaxLines) return tooManyLines(lines);
  const file = new DOMParser().parseFromString(xml.trim(), 'application/xml');
  if (file.querySelector('parsererror') !== null) return damaged();
  const root = file.documentElement;
  if (root.namespaceURI !== Namespaces.bpmn)
    return t('Tệp XML này không theo chuẩn BPMN 2.0.', 'This XML file is not BPMN 2.0.');
  try {
    const processes = childrenOf(root)
      .filter((child) => child.localName === 'process')
      .toSorted((a, b) => nodesIn(b).length - nodesIn(a).length);
    const process = processes.find((candidate) => extensionOf(candidate, 'definition') !== undefined) ?? processes[0];
    const steps = process === undefined ? 0 : nodesIn(process).length;
    if (process === undefined || steps === 0)
      return t('Tệp BPMN này không có bước nào.', 'This BPMN file has no steps.');
    if (steps > MaxSteps) return tooManySteps(steps);
    const pools = descendantsOf(root, 'participant');
    const poolOf = (candidate: Element): Element =>
      pools.find((pool) => attributeOf(pool, 'processRef') === attributeOf(candidate, 'id')) ?? candidate;
    const name = attributeOf(process, 'name') || attributeOf(poolOf(process), 'name') || fileName.replace(/\.\w+$/, '');
    const others = [...new Set([...pools, ...processes.map(poolOf)])].filter((pool) => pool !== poolOf(process));
    const converted = convertProcess(process, name, kinds, now);
    return { ...converted, remarks: [...others.map(droppedPool), ...droppedElements(root), ...converted.remarks] };
  } catch (fault) {
    if (fault instanceof SyntaxError) return damaged();
    throw fault;
  }
}

const damaged = (): string =>
  t(
    'Tệp BPMN bị hỏng hoặc bị cắt dở. Đề nghị xuất lại tệp.',
    'The BPMN file is damaged or incomplete. Export it again.',
  );

function droppedPool(pool: Element): Text {
  const name = nameOf([pool, ...nodesIn(pool)].find((named) => attributeOf(named, 'name') !== ''));
  return text(
    `Không nhập phần của “${name}”: mỗi tệp chỉ nhập một quy trình.`,
    `The pool “${name}” was not imported: only one procedure is imported per file.`,
  );
}

const Dropped: Readonly<Record<string, Text>> = {
  messageFlow: text('đường gửi tin', 'message flow'),
  dataObjectReference: text('tài liệu kèm theo', 'data object'),
  dataStoreReference: text('kho dữ liệu', 'data store'),
  textAnnotation: text('chú thích', 'annotation'),
  standardLoopCharacteristics: text('dấu lặp lại', 'loop marker'),
  multiInstanceLoopCharacteristics: text('dấu làm nhiều lượt', 'multi-instance marker'),
};

const droppedElements = (root: Element): readonly Text[] =>
  Object.entries(Dropped).flatMap(([tag, name]) => {
    const found = descendantsOf(root, tag);
    const names = [...new Set(found.map(labelOf).filter(Boolean))].map((label) => `“${label}”`);
    const listed = names.length === 0 ? '' : `: ${names.join(', ')}`;
    return found.length === 0
      ? []
      : text(
          `Không nhập ${found.length} ${name.vi}${listed}.`,
          `Skipped ${plural(found.length, inLanguage(name, 'en'))}${listed}.`,
        );
  });

/** A marker is named after its step, and an annotation after its text. */
function labelOf(element: Element): string {
  if (element.localName.endsWith('Characteristics')) return attributeOf(element.parentElement ?? undefined, 'name');
  return attributeOf(element, 'name') || oneLine(childOf(element, 'text')?.textContent ?? '');
}
