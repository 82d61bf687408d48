import type { Json, JsonObject } from './json';
import { objectOf } from './json';
import type { Text } from './text';
import { text, textOf } from './text';
import type { Workflow } from './workflow';
import { procedureOf, withProcedure } from './workflow';

/** The name of a named value, or its key if it has none. */
export function termNameOf(procedure: JsonObject, key: string): Text {
  const name = textOf(objectOf(procedure['termNames'])[key]);
  return name.vi === '' ? text(key) : name;
}

const namesIn = (value: Json | undefined): readonly string[] =>
  JSON.stringify(value ?? null).match(/(?<=\bterms\.)[\w-]+/g) ?? [];

/** The named values that some content uses, directly or through other named values. */
export function termsUsedBy(content: Json, terms: JsonObject): JsonObject {
  const used = new Set(namesIn(content));
  for (const name of used) for (const inner of namesIn(terms[name])) used.add(inner);
  return Object.fromEntries(Object.entries(terms).filter(([name]) => used.has(name)));
}

/** A named value that the procedure already has stays as it is. */
export function withMissingTerms(workflow: Workflow, terms: JsonObject, names: JsonObject): Workflow {
  const procedure = procedureOf(workflow);
  const existing = objectOf(procedure['terms']);
  const missing = Object.entries(terms).filter(([name]) => !(name in existing));
  if (missing.length === 0) return workflow;
  const missingNames = missing.map(([key]) => [key, names[key]] as const);
  return withProcedure(workflow, {
    ...procedure,
    terms: { ...existing, ...Object.fromEntries(missing) },
    termNames: { ...objectOf(procedure['termNames']), ...Object.fromEntries(missingNames) },
  });
}
