import { describe, expect, it } from 'vitest';
import { findLockfileProblems } from './check-lockfile.mjs';

const validLock = {
  packages: {
    '': { devDependencies: { tool: '1.0.0' } },
    'node_modules/tool': {
      version: '1.0.0',
      integrity: 'sha512-x',
      optionalDependencies: { '@tool/linux': '1.0.0', '@tool/mac': '1.0.0' },
    },
    'node_modules/@tool/linux': { version: '1.0.0', integrity: 'sha512-x' },
    'node_modules/tool/node_modules/@tool/mac': { version: '1.0.0', integrity: 'sha512-x' },
  },
};
const manifest = { devDependencies: { tool: '1.0.0' } };

/** Returns the valid lockfile with some entries replaced. An undefined entry is removed. */
function withEntries(entries: Record<string, object | undefined>) {
  const packages = { ...validLock.packages, ...entries };
  return { packages: JSON.parse(JSON.stringify(packages)) };
}

it('accepts a complete lockfile, with hoisted or nested platform packages', () => {
  expect(findLockfileProblems(validLock, manifest)).toEqual([]);
});

describe('rejects', () => {
  it.each([
    ['a missing platform package', { 'node_modules/@tool/linux': undefined }, /another platform/],
    [
      'a platform package of another version',
      { 'node_modules/@tool/linux': { version: '0.9.0', integrity: 'sha512-x' } },
      /needs exactly/,
    ],
    [
      'a registry URL',
      {
        'node_modules/@tool/linux': { version: '1.0.0', integrity: 'x', resolved: 'https://r.example/a.tgz' },
      },
      /contains a registry URL/,
    ],
    ['a package without integrity', { 'node_modules/@tool/linux': { version: '1.0.0' } }, /no integrity/],
    [
      'an extraneous package',
      { 'node_modules/old': { version: '1.0.0', integrity: 'x', extraneous: true } },
      /nothing depends/,
    ],
    [
      'a dependency on a dist-tag',
      { 'node_modules/old': { version: '1.0.0', integrity: 'x', dependencies: { tool: 'latest' } } },
      /is a dist-tag/,
    ],
  ])('%s', (_title, entries, expected) => {
    expect(findLockfileProblems(withEntries(entries), manifest).join('\n')).toMatch(expected);
  });

  it('a lockfile that does not match package.json', () => {
    expect(findLockfileProblems(validLock, { devDependencies: { tool: '1.1.0' } }).join()).toMatch(
      /the lock does not/,
    );
    expect(findLockfileProblems(validLock, { devDependencies: { tool: '^1.0.0' } }).join()).toMatch(
      /does not pin/,
    );
  });
});
