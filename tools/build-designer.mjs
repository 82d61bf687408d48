// node tools/build-designer.mjs   bundles the designer into the host's static files, unless it was built from these very sources
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { install, npm, textOf } from './npm.mjs';

const designer = fileURLToPath(new URL('../src/Designer', import.meta.url));
const bundle = join(designer, '../Api/Host/wwwroot/designer-app/designer.js');
const builtFrom = join(designer, 'node_modules/.built-from');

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

install(designer, 'production');

const hash = createHash('sha256');
for (const file of sourcesIn(designer).sort()) hash.update(relative(designer, file)).update(readFileSync(file));
const sources = hash.digest('hex');

if (!existsSync(bundle) || textOf(builtFrom) !== sources) {
  npm(designer, 'run build --silent -- --logLevel warn');
  writeFileSync(builtFrom, sources);
}
