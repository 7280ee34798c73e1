// @ts-check
// Installs dependencies, unless node_modules already matches the lock file and this platform.
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const projectRoot = fileURLToPath(new URL('../../../', import.meta.url));

/**
 * @typedef {{ version?: string, optional?: boolean, os?: string[], cpu?: string[],
 *   optionalDependencies?: Record<string, string> }} LockEntry
 */

/** @returns {Record<string, LockEntry>} The packages by path, or none if the file can't be read. */
function readPackages(/** @type {string} */ lockFile) {
  try {
    return JSON.parse(readFileSync(lockFile, 'utf8')).packages ?? {};
  } catch {
    return {};
  }
}

/**
 * Returns whether the project in `root` has all that its lock file lists, whoever ran npm. It reads npm's own record
 * of an install, which npm writes last, so an interrupted install doesn't count.
 */
export function isInstalled(/** @type {string} */ root) {
  const locked = readPackages(join(root, 'package-lock.json'));
  const installed = readPackages(join(root, 'node_modules/.package-lock.json'));
  const isPresent = (/** @type {string} */ path) =>
    installed[path]?.version === locked[path]?.version && existsSync(join(root, path));
  // npm picks native packages by platform, and silently leaves out those that don't support its Node.
  const hasNativeCode = (/** @type {LockEntry} */ { optionalDependencies = {} }) => {
    const candidates = Object.keys(optionalDependencies)
      .map((name) => `node_modules/${name}`)
      .filter(
        (path) => locked[path]?.os?.includes(process.platform) && locked[path].cpu?.includes(process.arch),
      );
    return candidates.length === 0 || candidates.some(isPresent);
  };
  const required = Object.entries(locked).filter(([path, { optional }]) => path !== '' && !optional);
  return required.length > 0 && required.every(([path, entry]) => isPresent(path) && hasNativeCode(entry));
}

/** @throws {Error} If `npm ci` fails. */
export function install() {
  if (isInstalled(projectRoot)) return;
  console.log('Installing dependencies. This takes up to a minute.');
  // No dependency needs its install script.
  const args = ['ci', '--include=dev', '--ignore-scripts', '--no-progress'];
  const result = runNpm(args);
  if (result.error || result.status !== 0) {
    throw new Error(
      `npm ${args.join(' ')} did not finish${result.error ? ` (${result.error.message})` : ''}. ` +
        'See its output above. The most common cause is a missing network connection.',
    );
  }
}

/** Runs the npm that started this script, or else the one on the PATH. */
function runNpm(/** @type {string[]} */ args) {
  const script = process.env.npm_execpath;
  /** @type {import('node:child_process').SpawnSyncOptions} */
  const options = { cwd: projectRoot, stdio: 'inherit' };
  if (script && /npm-cli\.c?js$/.test(script)) return spawnSync(process.execPath, [script, ...args], options);
  return spawnSync('npm', args, { ...options, shell: process.platform === 'win32' });
}
