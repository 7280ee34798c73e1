// @ts-check
// Checks that `npm ci` would work with package-lock.json on every platform.
// npm silently omits platform packages that its registry lacks (npm/cli#9846), which breaks installation on
// those platforms.
import { readFileSync } from 'node:fs';
import { fileURLToPath, pathToFileURL } from 'node:url';

/**
 * @typedef {{ version?: string, resolved?: string, link?: boolean, extraneous?: boolean, integrity?: string,
 *   dependencies?: Record<string, string>, devDependencies?: Record<string, string>,
 *   optionalDependencies?: Record<string, string> }} Entry
 * @typedef {{ packages: Record<string, Entry> }} Lock
 */

/** Returns the paths at which Node looks for `name` from the package at `from`, nearest first. */
function getLookupPaths(/** @type {string} */ from, /** @type {string} */ name) {
  const paths = [];
  let directory = from;
  while (directory) {
    paths.push(`${directory}/node_modules/${name}`);
    directory = directory.slice(0, Math.max(0, directory.lastIndexOf('node_modules/') - 1));
  }
  return [...paths, `node_modules/${name}`];
}

/**
 * @param {Lock} lock A parsed package-lock.json, version 3.
 * @param {{ overrides?: Record<string, unknown>, dependencies?: Record<string, string>, devDependencies?:
 * Record<string, string> }} manifest
 * @returns {string[]} One message per problem.
 */
export function findLockfileProblems(lock, manifest = {}) {
  /** @type {string[]} */
  const problems = [];
  const overrides = manifest.overrides ?? {};
  for (const [path, entry] of Object.entries(lock.packages)) {
    const label = path || 'the project';
    if (entry.resolved && !entry.link) {
      problems.push(`${label} contains a registry URL; keep omit-lockfile-registry-resolved in .npmrc`);
    }
    if (entry.extraneous) problems.push(`${label} is in the lock though nothing depends on it`);
    if (path && !entry.link && !entry.integrity) problems.push(`${label} has no integrity hash`);

    for (const [name, spec] of Object.entries(entry.optionalDependencies ?? {})) {
      const dependency = getLookupPaths(path, name)
        .map((lookupPath) => lock.packages[lookupPath])
        .find((candidate) => candidate !== undefined);
      if (!dependency) {
        problems.push(`${label} may need ${name}@${spec} on another platform, and the lock lacks it`);
      } else if (/^\d+\.\d+\.\d+/.test(spec) && dependency.version !== spec) {
        problems.push(`${label} needs exactly ${name}@${spec}, and the lock has ${dependency.version}`);
      }
    }
    for (const [name, spec] of Object.entries(entry.dependencies ?? {})) {
      // A dist-tag moves with every release, and `npm ci` then rejects the lockfile as outdated.
      if (/^[a-z]+$/.test(spec) && !(name in overrides)) {
        problems.push(
          `${label} asks for ${name}@${spec}, which is a dist-tag; pin it under overrides in package.json`,
        );
      }
    }
  }
  const rootEntry = lock.packages[''] ?? {};
  for (const group of /** @type {const} */ (['dependencies', 'devDependencies'])) {
    for (const [name, spec] of Object.entries(manifest[group] ?? {})) {
      if (rootEntry[group]?.[name] !== spec)
        problems.push(`package.json asks for ${name}@${spec}, the lock does not`);
      if (!/^\d+\.\d+\.\d+$/.test(spec)) problems.push(`package.json does not pin ${name} (${spec})`);
    }
  }
  return problems;
}

if (process.argv[1] && import.meta.url === pathToFileURL(process.argv[1]).href) {
  const root = fileURLToPath(new URL('../../../', import.meta.url));
  const readJson = (/** @type {string} */ file) => JSON.parse(readFileSync(root + file, 'utf8'));
  const problems = findLockfileProblems(readJson('package-lock.json'), readJson('package.json'));
  for (const problem of problems) console.error(`package-lock.json: ${problem}`);
  if (problems.length) {
    console.error('Remove node_modules and package-lock.json, run npm install, then this check again.');
    process.exit(1);
  }
  console.log('package-lock.json is portable.');
}
