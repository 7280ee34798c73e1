// @ts-check
/**
 * Launches `lab check`. It is often called once per file, and loading TypeScript takes longer than checking a typical
 * history, so it runs from a cached bundle that is rebuilt when one of its sources changes.
 */

import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const root = fileURLToPath(new URL('../../../../', import.meta.url));
const entryPath = fileURLToPath(new URL('./check-main.ts', import.meta.url));
const bundlePath = join(root, '.cache/lab/check.mjs');
/** Maps the path of each bundled module to its version. */
const manifestPath = join(root, '.cache/lab/check.json');

/** @param {string} path */
function getFileVersion(path) {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats ? `${stats.ctimeMs} ${stats.size}` : null;
}

function isBundleFresh() {
  if (!existsSync(bundlePath) || !existsSync(manifestPath)) return false;
  const manifest = JSON.parse(readFileSync(manifestPath, 'utf8'));
  // The entry is missing from the manifest if the project was copied along with its cache.
  return (
    entryPath in manifest && Object.keys(manifest).every((path) => getFileVersion(path) === manifest[path])
  );
}

/**
 * Writes through a temporary file, so that a concurrent process never reads a partial one.
 * @param {string} path
 * @param {string} text
 */
function writeAtomically(path, text) {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.${process.pid}`, text);
  renameSync(`${path}.${process.pid}`, path);
}

async function buildBundle() {
  const { build } = await import('vite');
  /** @type {Record<string, string | null>} */
  const manifest = {};
  const track = (/** @type {string} */ path) => {
    manifest[join(path)] = getFileVersion(path);
  };
  track(fileURLToPath(import.meta.url));
  await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: 'error',
    resolve: { alias: [{ find: /^#\//, replacement: join(root, 'src/') }] },
    ssr: { noExternal: true },
    build: { ssr: entryPath, write: false, rolldownOptions: { output: { codeSplitting: false } } },
    plugins: [
      {
        name: 'bundle-check-command',
        enforce: 'pre',
        // The other commands are dynamic imports that `lab check` never reaches.
        resolveId: (id, _importer, { kind }) =>
          kind === 'dynamic-import' && id !== './check' ? { id, external: true } : null,
        load(id) {
          if (existsSync(id)) track(id);
        },
        generateBundle(_options, bundle) {
          for (const file of Object.values(bundle))
            if (file.type === 'chunk') writeAtomically(bundlePath, file.code);
        },
      },
    ],
  });
  writeAtomically(manifestPath, JSON.stringify(manifest));
}

if (!isBundleFresh()) await buildBundle();
await import(pathToFileURL(bundlePath).href);
