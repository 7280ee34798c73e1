import { readFileSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { describe, expect, test } from 'vitest';

const require = createRequire(import.meta.url);
const read = (file: string): string => readFileSync(new URL(file, import.meta.url), 'utf8');

const findFontPaths = (source: string): string[] =>
  [...source.matchAll(/["'](@fontsource(?:-variable)?\/[^"'?]+\.woff2)/g)].map(([, path = '']) => path);

/** Returns the total size in bytes. Throws if a file is missing. */
const getTotalBytes = (paths: readonly string[]): number =>
  paths.reduce((sum, path) => sum + statSync(require.resolve(path)).size, 0);

describe('fonts', () => {
  const fontPaths = findFontPaths(read('./fonts.css'));
  const preloadedPaths = findFontPaths(read('./preloaded-fonts.ts'));

  test('uses four files of at most 180 kB in total', () => {
    expect(fontPaths).toHaveLength(4);
    expect(getTotalBytes(fontPaths)).toBeLessThanOrEqual(180_000);
  });

  test('preloads two of them, of at most 90 kB in total', () => {
    expect(preloadedPaths).toHaveLength(2);
    expect(fontPaths).toEqual(expect.arrayContaining(preloadedPaths));
    expect(getTotalBytes(preloadedPaths)).toBeLessThanOrEqual(90_000);
  });

  test('detects a larger font file or a missing one', () => {
    const largerFont = '@fontsource-variable/source-serif-4/files/source-serif-4-latin-opsz-normal.woff2';
    expect(getTotalBytes([...fontPaths.slice(1), largerFont])).toBeGreaterThan(180_000);
    expect(() => getTotalBytes(['@fontsource-variable/source-serif-4/files/none.woff2'])).toThrow();
  });
});
