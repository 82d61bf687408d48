// Calls npm for the other scripts. They are written for Node.js, so that "dotnet build" needs no Bash.
import { spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/**
 * Runs npm in a folder, and ends this script if it fails.
 * @param {string} folder
 * @param {string} command without any quotes
 * @returns {void}
 */
export function npm(folder, command) {
  // only a shell finds npm on Windows
  const { status } = spawnSync(`npm ${command}`, { cwd: folder, shell: true, stdio: 'inherit' });
  if (status !== 0) process.exit(status ?? 1);
}

/**
 * Runs "npm ci", unless the packages of this very lock file are installed.
 * @param {string} folder
 * @param {'all' | 'production'} packages
 * @returns {void}
 */
export function install(folder, packages) {
  const lock = join(folder, 'package-lock.json');
  /** @type {(which: string) => string} */
  const installedLock = (which) => join(folder, 'node_modules', `.installed-${which}`);
  const isInstalled = ['all', packages].some((which) => textOf(installedLock(which)) === textOf(lock));
  if (isInstalled) return;
  const omit = packages === 'production' ? '--omit=dev' : '';
  const command = `ci ${omit} --no-audit --no-fund`;
  // npm's cached list of a package's versions may be older than the lock file
  npm(folder, `${command} --prefer-offline --silent || npm ${command} --prefer-online --loglevel=error`);
  copyFileSync(lock, installedLock(packages));
}

/**
 * @param {string} file
 * @returns {string | null} null if there is no such file
 */
export function textOf(file) {
  return existsSync(file) ? readFileSync(file, 'utf8') : null;
}
