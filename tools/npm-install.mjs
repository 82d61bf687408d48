// node tools/npm-install.mjs FOLDER…   installs the npm packages of each folder, unless they are there
import { install } from './npm.mjs';

for (const folder of process.argv.slice(2)) install(folder, 'all');
