import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, it } from 'vitest';

const root = join(import.meta.dirname, '..');
const folders = readdirSync(root, { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && entry.name !== 'node_modules')
  .map((entry) => entry.name);
const files = ['.', ...folders]
  .flatMap((folder) => readdirSync(join(root, folder)).map((name) => join(folder, name)))
  .filter((file) => /(?<!\.test)\.tsx?$/.test(file));

function importsOf(file: string): readonly string[] {
  const imports = readFileSync(join(root, file), 'utf8').matchAll(/(?:from |import[ (])'(\.[^']+)'/g);
  return [...imports].map(([, target = '']) => join(dirname(file), target));
}
const graph = new Map(files.map((file) => [file.replace(/\.tsx?$/, ''), importsOf(file)]));

function reachedFrom(module: string): ReadonlySet<string> {
  const reached = new Set(graph.get(module));
  // the set grows while the loop runs
  for (const next of reached) graph.get(next)?.forEach((target) => reached.add(target));
  return reached;
}

it('has no import cycles, except between the editors of terms and conditions', () => {
  // a term may contain a condition, and a condition contains terms
  const recursive = ['inspector/ConditionEditor', 'inspector/TermEditor', 'inspector/termParts'];
  const inCircles = [...graph.keys()].filter((module) => reachedFrom(module).has(module));
  expect(inCircles.sort()).toEqual(recursive);
});

it.each([
  ['model', ['model']],
  ['api', ['model', 'api', 'node_modules/.generated']],
  ['words', ['model', 'api', 'words']],
])('the folder %s imports only from %j', (folder, allowed) => {
  const imported = [...graph].flatMap(([module, targets]) => (dirname(module) === folder ? targets : []));
  expect(imported.filter((target) => !allowed.some((name) => target.startsWith(`${name}/`)))).toEqual([]);
});
