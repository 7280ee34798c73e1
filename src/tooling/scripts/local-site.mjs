// @ts-check
// The build that `npm start` serves, and whether it is up to date.
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export const LOCAL_SITE = {
  /** Vite's mode for this build. */
  mode: 'start',
  /** From the project's root. */
  folder: '.cache/site',
  /** At the root, the service worker would answer for `npm run dev`, and for any other project on this port. */
  base: '/faultline/',
};

const SOURCE_FOLDERS = ['lessons', 'public', 'src'];
const SOURCE_FILES = ['index.html', 'package.json', 'package-lock.json', 'tsconfig.json', 'vite.config.ts'];

/** Lists the files under a folder, without the hidden ones that editors and file managers leave. */
function listFiles(/** @type {string} */ root, /** @type {string} */ folder) {
  /** @type {string[]} */
  const files = [];
  for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
    if (entry.name.startsWith('.')) continue;
    const path = `${folder}/${entry.name}`;
    if (entry.isDirectory()) files.push(...listFiles(root, path));
    else if (entry.isFile()) files.push(path);
  }
  return files;
}

/** Hashes contents and not times, which a checkout or an archive doesn't keep. */
function hashSources(/** @type {string} */ root) {
  const hash = createHash('sha256').update(process.env.FAULTLINE_REPOSITORY ?? '');
  const files = [...SOURCE_FILES, ...SOURCE_FOLDERS.flatMap((folder) => listFiles(root, folder))];
  for (const file of files.sort()) hash.update(`\0${file}\0`).update(readFileSync(join(root, file)));
  return hash.digest('hex');
}

/**
 * Calls `build`, unless the site was built from these very sources.
 * @param {string} root The project's folder.
 * @param {() => Promise<void>} build Writes `LOCAL_SITE.folder`. If it rejects or is interrupted, the next call builds again.
 */
export async function buildIfChanged(root, build) {
  const stampFile = join(root, LOCAL_SITE.folder, '.sources');
  const stamp = hashSources(root);
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === stamp) return;
  rmSync(stampFile, { force: true });
  await build();
  writeFileSync(stampFile, stamp);
}
