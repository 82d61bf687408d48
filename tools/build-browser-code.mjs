// node tools/build-browser-code.mjs   bundles the designer and the portal's scripts and styles into the host's static files, unless they were built from these very sources
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { install, npm, textOf } from './npm.mjs';

const designer = fileURLToPath(new URL('../src/Designer', import.meta.url));
const portal = join(designer, '../Api/Browser');
const wwwroot = join(designer, '../Api/Host/wwwroot');

/**
 * @param {string} folder
 * @returns {string[]}
 */
function sourcesIn(folder) {
  const entries = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.name !== 'node_modules');
  return entries.flatMap((entry) => {
    const path = join(folder, entry.name);
    return entry.isDirectory() ? sourcesIn(path) : [path];
  });
}

/**
 * @param {string} folder of the npm package
 * @param {string[]} bundles files that its build writes
 * @param {string[]} otherSources outside the folder
 * @returns {void}
 */
function build(folder, bundles, otherSources = []) {
  install(folder, 'production');

  const hash = createHash('sha256');
  for (const file of [...sourcesIn(folder), ...otherSources].sort())
    hash.update(relative(folder, file)).update(readFileSync(file));
  const sources = hash.digest('hex');

  const builtFrom = join(folder, 'node_modules/.built-from');
  const hasBundles = bundles.every((bundle) => existsSync(join(wwwroot, bundle)));
  if (hasBundles && textOf(builtFrom) === sources) return;
  npm(folder, 'run build --silent');
  writeFileSync(builtFrom, sources);
}

const scripts = readdirSync(wwwroot).filter((name) => name.endsWith('.js'));
build(designer, ['designer-app/designer.js']);
build(
  portal,
  ['portal-app/portal.css', 'site.css'],
  [
    ...scripts.map((name) => join(wwwroot, name)),
    ...['typedNumber.ts', 'cipher.ts'].map((name) => join(designer, 'model', name)),
  ],
);
