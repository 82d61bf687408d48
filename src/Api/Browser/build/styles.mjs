import { globSync, readFileSync } from 'node:fs';

const IMPORT = /^@import '\.\/(.+)';/gm;

/**
 * @param {string} folder
 * @returns {string} its index.css, with each import replaced by the text of that file
 */
export function joinStyles(folder) {
  const index = readFileSync(`${folder}/index.css`, 'utf8');
  const components = globSync('*/*.css', { cwd: folder }).map((path) => path.replaceAll('\\', '/'));
  const missing = components.filter((name) => !index.includes(`@import './${name}';`));
  if (missing.length > 0) throw new Error(`${folder}/index.css must import ${missing.join(', ')}.`);

  const joined = index.replace(IMPORT, (_, name) => readFileSync(`${folder}/${name}`, 'utf8'));
  return `/* Generated from src/Api/Browser/${folder}. Do not edit. */\n${joined}`;
}
