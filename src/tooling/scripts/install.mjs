// @ts-check
// Installs dependencies if they are missing, or were installed for another lockfile, platform or Node version.
// The stamp is stored in node_modules, which `npm ci` empties first, so an interrupted install is retried.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../../../', import.meta.url));
const stampFile = `${root}node_modules/.install-stamp`;

/** @throws {Error} If `npm ci` fails. */
export function install() {
  const lockHash = createHash('sha256')
    .update(readFileSync(`${root}package-lock.json`))
    .digest('hex');
  // npm picks native packages by platform, and silently leaves out those that don't support this Node.
  const stamp = `${lockHash} ${process.platform} ${process.arch} ${process.version}`;
  const installedStamp = existsSync(stampFile) ? readFileSync(stampFile, 'utf8').trim() : '';
  if (installedStamp === stamp) return;

  console.log(
    installedStamp
      ? 'The lock file, the platform or the Node version changed: installing again.'
      : 'Installing dependencies. This takes about a minute.',
  );
  // No dependency needs its install script.
  const args = ['ci', '--include=dev', '--ignore-scripts', '--no-progress'];
  const result = runNpm(args);
  if (result.error || result.status !== 0) {
    throw new Error(
      `npm ${args.join(' ')} did not finish${result.error ? ` (${result.error.message})` : ''}. ` +
        'See its output above. The most common cause is a missing network connection.',
    );
  }
  writeFileSync(stampFile, `${stamp}\n`);
}

/** Runs the npm that started this script, or else the one on the PATH. */
function runNpm(/** @type {string[]} */ args) {
  const script = process.env.npm_execpath;
  /** @type {import('node:child_process').SpawnSyncOptions} */
  const options = { cwd: root, stdio: 'inherit' };
  if (script && /npm-cli\.c?js$/.test(script)) return spawnSync(process.execPath, [script, ...args], options);
  return spawnSync('npm', args, { ...options, shell: process.platform === 'win32' });
}
