// @ts-check
// Installs dependencies if they are missing or the lockfile has changed.
// The lockfile's hash is stored in node_modules, which `npm ci` empties first, so an interrupted install is
// retried.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const hashFile = `${root}node_modules/.lock-sha256`;

/** @throws {Error} If `npm ci` fails. */
export function install() {
  const lockHash = createHash('sha256')
    .update(readFileSync(`${root}package-lock.json`))
    .digest('hex');
  const installedHash = existsSync(hashFile) ? readFileSync(hashFile, 'utf8').trim() : '';
  if (installedHash === lockHash) return;

  console.log(
    installedHash
      ? 'The lock file changed: installing again.'
      : 'Installing dependencies. This takes about a minute.',
  );
  // No dependency needs its install script. That of esbuild only replaces a wrapper with the binary.
  const args = ['ci', '--include=dev', '--ignore-scripts', '--no-progress'];
  const result = runNpm(args);
  if (result.error || result.status !== 0) {
    throw new Error(
      `npm ${args.join(' ')} did not finish${result.error ? ` (${result.error.message})` : ''}. ` +
        'See its output above. The most common cause is a missing network connection.',
    );
  }
  writeFileSync(hashFile, `${lockHash}\n`);
}

/** Runs the npm that started this script, or else the one on the PATH. */
function runNpm(/** @type {string[]} */ args) {
  const script = process.env.npm_execpath;
  /** @type {import('node:child_process').SpawnSyncOptions} */
  const options = { cwd: root, stdio: 'inherit' };
  if (script && /npm-cli\.c?js$/.test(script)) return spawnSync(process.execPath, [script, ...args], options);
  return spawnSync('npm', args, { ...options, shell: process.platform === 'win32' });
}
