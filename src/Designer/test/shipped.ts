import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Rule } from '../api/vocabulary';
import type { JsonObject } from '../model/json';
import { kindsOf } from '../model/kinds';
import { text } from '../model/text';
import type { Workflow } from '../model/workflow';

const root = join(import.meta.dirname, '../../..');
export const repositoryFile = (path: string) => readFileSync(join(root, path), 'utf8');

export const shippedKinds = kindsOf(JSON.parse(repositoryFile('tests/Examples/descriptors.json')) as JsonObject[]);
export const shippedIds = readdirSync(join(root, 'workflows')).filter((id) =>
  existsSync(join(root, 'workflows', id, 'workflow.json')),
);
export const shipped = (id: string) => JSON.parse(repositoryFile(`workflows/${id}/workflow.json`)) as Workflow;

interface RuleFile {
  readonly rules?: readonly { readonly id: string; readonly content: { readonly kind: string } }[];
}

/** The id and the kind of each shipped rule, as the server's vocabulary names them. */
export function shippedRules(): readonly Rule[] {
  const names = readdirSync(join(root, 'workflows/rules'));
  const versions = names.flatMap(
    (name) => (JSON.parse(repositoryFile(`workflows/rules/${name}`)) as RuleFile).rules ?? [],
  );
  const kinds = new Map(versions.map(({ id, content }) => [id, content.kind]));
  return [...kinds].map(([id, kind]) => ({
    id,
    kind: kind === 'threshold' ? 'fraction' : kind,
    label: text(id),
    values: [],
  }));
}
