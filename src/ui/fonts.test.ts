import { readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { describe, expect, test } from 'vitest';

const require = createRequire(import.meta.url);
const read = (file: string): string => readFileSync(new URL(file, import.meta.url), 'utf8');

const findFontPaths = (source: string): string[] =>
  [...source.matchAll(/["'](@fontsource-variable\/[^"'?]+\.woff2)/g)].map(([, path = '']) => path);

/** Returns the total size in bytes. Throws if a file is missing. */
const totalBytes = (paths: readonly string[]): number =>
  paths.reduce((sum, path) => sum + statSync(require.resolve(path)).size, 0);

describe('fonts', () => {
  const all = findFontPaths(read('./fonts.css'));
  const preloaded = findFontPaths(read('./preloaded-fonts.ts'));

  test('uses four files of at most 180 kB in total', () => {
    expect(all).toHaveLength(4);
    expect(totalBytes(all)).toBeLessThanOrEqual(180_000);
  });

  test('preloads two of them, of at most 90 kB in total', () => {
    expect(preloaded).toHaveLength(2);
    expect(all).toEqual(expect.arrayContaining(preloaded));
    expect(totalBytes(preloaded)).toBeLessThanOrEqual(90_000);
  });

  test('detects a larger font file or a missing one', () => {
    const optical = '@fontsource-variable/source-serif-4/files/source-serif-4-latin-opsz-normal.woff2';
    expect(totalBytes([...all.slice(1), optical])).toBeGreaterThan(180_000);
    expect(() => totalBytes(['@fontsource-variable/source-serif-4/files/none.woff2'])).toThrow();
  });
});
