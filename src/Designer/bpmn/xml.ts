import type { Json, JsonObject } from '../model/json';
import { isObject } from '../model/json';

export const Namespaces = {
  bpmn: 'http://www.omg.org/spec/BPMN/20100524/MODEL',
  bpmndi: 'http://www.omg.org/spec/BPMN/20100524/DI',
  dc: 'http://www.omg.org/spec/DD/20100524/DC',
  di: 'http://www.omg.org/spec/DD/20100524/DI',
  procedures: 'urn:procedures:bpmn:1',
} as const;

type Prefix = keyof typeof Namespaces;
type Attributes = Readonly<Record<string, string | number | boolean>>;

/** Our extension elements. Each holds JSON in the procedure format. */
type Extension = 'definition' | 'step' | 'line' | 'return';

const xmlDocument = document.implementation.createDocument(null, null);

export function element(
  name: `${Prefix}:${string}`,
  attributes: Attributes = {},
  ...children: (Element | string)[]
): Element {
  const created = xmlDocument.createElementNS(Namespaces[name.split(':')[0] as Prefix], name);
  for (const [attribute, value] of Object.entries(attributes)) created.setAttribute(attribute, oneLine(`${value}`));
  created.append(...children);
  return created;
}

export const extension = (name: Extension, content: JsonObject): Element =>
  element('bpmn:extensionElements', {}, element(`procedures:${name}`, {}, JSON.stringify(content)));

export function serialized(root: Element): string {
  for (const [prefix, address] of Object.entries(Namespaces))
    root.setAttributeNS('http://www.w3.org/2000/xmlns/', `xmlns:${prefix}`, address);
  return `<?xml version="1.0" encoding="UTF-8"?>\n${new XMLSerializer().serializeToString(root)}\n`;
}

/** XML cannot hold control characters, and other tools break long names into lines. */
export const oneLine = (words: string): string =>
  words
    .replace(/[\s\p{Cc}]+/gu, ' ')
    .trim()
    .normalize();

export const attributeOf = (from: Element | undefined, name: string): string => oneLine(from?.getAttribute(name) ?? '');

export function childrenOf(parent: Element | undefined): readonly Element[] {
  const children: Element[] = [];
  for (let child = parent?.firstElementChild; child; child = child.nextElementSibling) children.push(child);
  return children;
}

export const childOf = (parent: Element | undefined, name: string): Element | undefined =>
  childrenOf(parent).find((child) => child.localName === name);

export const descendantsOf = (parent: Element, name: string): readonly Element[] => [
  ...parent.getElementsByTagNameNS(Namespaces.bpmn, name),
];

/** @throws SyntaxError when the element is there and damaged */
export function extensionOf(from: Element, name: Extension): JsonObject | undefined {
  const ours = childrenOf(childOf(from, 'extensionElements')).find(
    (child) => child.namespaceURI === Namespaces.procedures && child.localName === name,
  );
  if (ours === undefined) return undefined;
  const content = JSON.parse(ours.textContent) as Json;
  if (!isObject(content)) throw new SyntaxError(`The ${name} is no object.`);
  return content;
}
