import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { isInstalled } from './install.mjs';
import { createTemporaryProject } from './temporary-project.fixture';

const LOCKED = {
  bundler: { version: '1.0.0', optionalDependencies: { 'native-here': '1.0.0', 'native-other': '1.0.0' } },
  'native-here': { version: '1.0.0', optional: true, os: [process.platform], cpu: [process.arch] },
  'native-other': { version: '1.0.0', optional: true, os: ['other'], cpu: [process.arch] },
  linter: { version: '1.0.0', dev: true },
};
const COMPLETE = { bundler: '1.0.0', 'native-here': '1.0.0', linter: '1.0.0' };

const formatLock = (entries: (readonly [string, object])[]) =>
  JSON.stringify({
    packages: Object.fromEntries(entries.map(([name, entry]) => [`node_modules/${name}`, entry])),
  });

/** Returns a project in which npm has installed these versions, by package name. */
function installProject(versions: Record<string, string>): string {
  const installed = Object.entries(versions);
  return createTemporaryProject({
    'package-lock.json': formatLock(Object.entries(LOCKED)),
    'node_modules/.package-lock.json': formatLock(installed.map(([name, version]) => [name, { version }])),
    ...Object.fromEntries(installed.map(([name]) => [`node_modules/${name}/index.js`, ''])),
  });
}

it('accepts what a plain npm ci has installed', () => {
  expect(isInstalled(installProject(COMPLETE))).toBe(true);
});

it.each([
  ['another version', { ...COMPLETE, linter: '0.9.0' }],
  ['no development dependencies', { bundler: '1.0.0', 'native-here': '1.0.0' }],
  ['another platform’s native code', { bundler: '1.0.0', 'native-other': '1.0.0', linter: '1.0.0' }],
])('rejects an install with %s', (_what, versions) => {
  expect(isInstalled(installProject(versions))).toBe(false);
});

it.each([
  ['an interrupted install', '.package-lock.json'],
  ['a deleted package', 'linter'],
])('rejects %s', (_what, path) => {
  const root = installProject(COMPLETE);
  rmSync(join(root, 'node_modules', path), { recursive: true });
  expect(isInstalled(root)).toBe(false);
});
