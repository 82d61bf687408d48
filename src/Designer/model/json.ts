/** Parsed JSON. Our types name the properties that we know. The others are covered by the index signature, and survive every edit. */
export type Json = null | boolean | number | string | readonly Json[] | JsonObject;
export interface JsonObject {
  readonly [property: string]: Json | undefined;
}

/** The location of a value inside an object: `['outcomes', 1, 'returnsTo']`. */
export type Path = readonly (string | number)[];

export const isObject = (value: Json | undefined): value is JsonObject =>
  typeof value === 'object' && value !== null && !Array.isArray(value);
export const isList = (value: Json | undefined): value is readonly Json[] => Array.isArray(value);
export const objectOf = (value: Json | undefined): JsonObject => (isObject(value) ? value : {});
export const listOf = (value: Json | undefined): readonly Json[] => (isList(value) ? value : []);
export const objectsOf = (value: Json | undefined): readonly JsonObject[] => listOf(value).filter(isObject);
export const stringOf = (value: Json | undefined): string => (typeof value === 'string' ? value : '');
export const stringsOf = (value: Json | undefined): readonly string[] =>
  listOf(value).filter((item) => typeof item === 'string');

export function valueAt(value: Json | undefined, path: Path): Json | undefined {
  let at: Json | undefined = value;
  for (const part of path) {
    if (typeof part === 'number') at = isList(at) ? at[part] : undefined;
    else at = isObject(at) ? at[part] : undefined;
  }
  return at;
}

/** Returns a copy with a new value at the path. `undefined` removes the property or the list item. The order of properties is kept. */
export function withValueAt<T extends Json | undefined>(value: T, path: Path, to: Json | undefined): T {
  return put(value, path, to) as T;
}

function put(value: Json | undefined, path: Path, to: Json | undefined): Json | undefined {
  const [part, ...rest] = path;
  if (part === undefined) return to;
  if (typeof part === 'number') {
    const items = [...listOf(value)];
    const item = put(items[part], rest, to);
    if (item === undefined) items.splice(part, 1);
    else items[part] = item;
    return items;
  }
  const item = put(isObject(value) ? value[part] : undefined, rest, to);
  if (item !== undefined) return { ...objectOf(value), [part]: item };
  const { [part]: _, ...others } = objectOf(value);
  return others;
}

/** Parses a path such as `deadline.rule` or `outcomes[1].returnsTo`. `formatPath` does the reverse. */
export const pathOf = (written: string): Path =>
  [...written.matchAll(/([^.[\]]+)|\[(\d+)\]/g)].map((match) =>
    match[2] === undefined ? (match[1] ?? '') : Number(match[2]),
  );

export const formatPath = (path: Path): string =>
  path.map((part, index) => (typeof part === 'number' ? `[${part}]` : index === 0 ? part : `.${part}`)).join('');

/** Compares the content. The order of properties does not matter. */
export function deepEqual(a: Json | undefined, b: Json | undefined): boolean {
  if (a === b) return true;
  if (isList(a) && isList(b)) return a.length === b.length && a.every((item, index) => deepEqual(item, b[index]));
  if (isObject(a) && isObject(b)) {
    const names = Object.keys(a).filter((name) => a[name] !== undefined);
    return (
      names.length === Object.keys(b).filter((name) => b[name] !== undefined).length &&
      names.every((name) => deepEqual(a[name], b[name]))
    );
  }
  return false;
}

/** Returns the second value, but reuses the parts of the first that are equal. A later comparison of the two is then fast. */
export function reuseEqualParts(first: Json | undefined, second: Json | undefined): Json | undefined {
  if (isList(first) && isList(second)) {
    const items = second.map((item, index) => reuseEqualParts(first[index], item) as Json);
    return items.length === first.length && items.every((item, index) => item === first[index]) ? first : items;
  }
  if (isObject(first) && isObject(second)) {
    const properties = Object.entries(second).map(
      ([name, value]) => [name, reuseEqualParts(first[name], value)] as const,
    );
    return properties.length === Object.keys(first).length && properties.every(([name, value]) => value === first[name])
      ? first
      : Object.fromEntries(properties);
  }
  return first === second ? first : second;
}

export function moved<T>(items: readonly T[], from: number, to: number): readonly T[] {
  const rest = items.toSpliced(from, 1);
  const item = items[from];
  return item === undefined || to < 0 || to >= items.length ? items : rest.toSpliced(to, 0, item);
}
