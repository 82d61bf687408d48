import { readFileSync } from 'node:fs';

/** @type {string[]} such as "chrome >= 80" */
export const browsers = JSON.parse(readFileSync('package.json', 'utf8')).browserslist;

export const oldestBrowsers = browsers.map((query) => {
  const [name = '', version] = query.split(' >= ');
  return { name, version: Number(version) };
});
