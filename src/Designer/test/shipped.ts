import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { JsonObject } from '../model/json';
import { kindsOf } from '../model/kinds';
import type { Workflow } from '../model/workflow';

const root = join(import.meta.dirname, '../../..');
export const repositoryFile = (path: string) => readFileSync(join(root, path), 'utf8');

export const shippedKinds = kindsOf(JSON.parse(repositoryFile('tests/Examples/descriptors.json')) as JsonObject[]);
export const shippedIds = readdirSync(join(root, 'workflows')).filter((id) =>
  existsSync(join(root, 'workflows', id, 'workflow.json')),
);
export const shipped = (id: string) => JSON.parse(repositoryFile(`workflows/${id}/workflow.json`)) as Workflow;
