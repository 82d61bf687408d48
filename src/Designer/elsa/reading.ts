import type { Json, JsonObject } from '../model/json';
import { isList, isObject, listOf, objectOf, objectsOf, stringOf } from '../model/json';

/** The expression types that work here. Every other type is a script, and scripts are never run. */
const supportedExpressions = new Set(['Literal', 'Object', 'Condition']);

/** Converts a file to Elsa's current format: lists without `$values`, lines with their ends, names in camelCase. */
export function toCurrentFormat(file: JsonObject): JsonObject {
  const named = file['root'] === undefined && isObject(file['Root']) ? (camelCased(file) as JsonObject) : file;
  return unwrapLists(named) as JsonObject;
}

const camelCased = (value: Json): Json =>
  isList(value)
    ? value.map(camelCased)
    : !isObject(value)
      ? value
      : Object.fromEntries(
          Object.entries(value).map(([name, inner]) => [
            name.charAt(0).toLowerCase() + name.slice(1),
            inner === undefined ? inner : camelCased(inner),
          ]),
        );

const unwrapLists = (value: Json): Json => {
  if (isList(value)) return value.map(unwrapLists);
  if (!isObject(value)) return value;
  if (isList(value['$values'])) return value['$values'].map(unwrapLists);
  return Object.fromEntries(
    Object.entries(value).map(([name, inner]) => [name, inner === undefined ? inner : unwrapLists(inner)]),
  );
};

interface ElsaConnection {
  readonly from: string;
  readonly port: string;
  readonly to: string;
}

/** The lines of a flowchart. It also reads Elsa's old flat format. */
export const readConnections = (flowchart: JsonObject): readonly ElsaConnection[] =>
  objectsOf(flowchart['connections']).flatMap((line) => {
    const flat = typeof line['source'] === 'string';
    const from = stringOf(flat ? line['source'] : objectOf(line['source'])['activity']);
    const to = stringOf(flat ? line['target'] : objectOf(line['target'])['activity']);
    return from === '' || to === ''
      ? []
      : [{ from, port: stringOf(flat ? line['sourcePort'] : objectOf(line['source'])['port']) || 'Done', to }];
  });

/** The kind of an activity without namespace, assembly and type arguments: "Elsa.SetVariable<String>" → "SetVariable". */
export const shortType = (activity: JsonObject): string =>
  (stringOf(activity['type']).split(/[,<`]/)[0] ?? '').split('.').at(-1) ?? '';

/** The value of an input: plain text, or a script that computes the text. */
interface InputValue {
  readonly words: string;
  readonly isScript: boolean;
}

/** The first of these inputs that has a value. */
export function readInput(activity: JsonObject, ...names: readonly string[]): InputValue | undefined {
  for (const name of names) {
    const value = activity[name];
    const expression = isObject(value) ? value['expression'] : undefined;
    if (typeof expression === 'string') return { words: expression, isScript: true };
    const { type, value: inner } = isObject(expression)
      ? expression
      : { type: 'Literal', value: isObject(value) ? undefined : value };
    const found =
      typeof inner === 'string'
        ? inner.trim()
        : typeof inner === 'number' || typeof inner === 'boolean'
          ? `${inner}`
          : isList(inner)
            ? JSON.stringify(inner)
            : isObject(inner)
              ? stringOf(inner['name'])
              : '';
    if (found === '') continue;
    // a Liquid template without placeholders is plain text
    return {
      words: found,
      isScript: type === 'Liquid' ? /\{[{%]/.test(found) : !supportedExpressions.has(stringOf(type) || 'Literal'),
    };
  }
  return undefined;
}

/** Reads the values of an input that holds a list, or a single text. */
export function readItems(activity: JsonObject, name: string): readonly Json[] {
  const value = readInput(activity, name);
  if (value === undefined || value.isScript) return [];
  try {
    return listOf(JSON.parse(value.words) as Json);
  } catch {
    return [value.words];
  }
}

export const readStrings = (activity: JsonObject, name: string): readonly string[] =>
  readItems(activity, name).map((item) => (typeof item === 'string' ? item : JSON.stringify(item)));

/** Removes the scripts from a step of ours. The properties that held them stay empty. */
export function withoutScripts(activity: JsonObject): {
  readonly activity: JsonObject;
  readonly scripts: readonly string[];
} {
  const scripts: string[] = [];
  const isScript = (type: Json | undefined): boolean => typeof type === 'string' && !supportedExpressions.has(type);
  const clean = (value: Json): Json | undefined => {
    if (isList(value)) return value.map(clean).filter((item) => item !== undefined);
    if (!isObject(value)) return value;
    const expression = isObject(value['expression'])
      ? value['expression']
      : 'value' in value && Object.keys(value).length <= 2
        ? value
        : undefined;
    if (expression !== undefined && isScript(expression['type'])) {
      scripts.push(
        typeof expression['value'] === 'string' ? expression['value'] : JSON.stringify(expression['value'] ?? ''),
      );
      return undefined;
    }
    return Object.fromEntries(
      Object.entries(value).flatMap(([name, inner]) => {
        const cleanedValue = inner === undefined ? undefined : clean(inner);
        return cleanedValue === undefined ? [] : [[name, cleanedValue]];
      }),
    );
  };
  const cleaned = clean(activity) as JsonObject;
  return scripts.length === 0 ? { activity, scripts } : { activity: cleaned, scripts };
}
