import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readPuzzles } from '#/course/node/read-puzzles';
import type { RawLesson } from '#/course/parse-content';
import type { ItemResult } from '#/course/verify/verification-result';
import { CACHE_KEY_FILES, CACHE_KEY_FOLDERS, createVerificationCache } from './verification-cache';

let root = '';

function writeFile(path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true });
  writeFileSync(join(root, path), text);
}

beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'verify-'));
  for (const path of [...CACHE_KEY_FILES, ...CACHE_KEY_FOLDERS.map((layer) => `src/${layer}/a.ts`)])
    writeFile(path, 'original');
});
afterEach(() => rmSync(root, { recursive: true }));

const lesson: RawLesson = { slug: 'a', data: {}, files: { 'lesson.ts': 'original' } };
const passing: ItemResult = {
  lesson: 'a',
  kind: 'quiz',
  id: 'q',
  verdict: 'passed',
  detail: 'The key matches.',
};

/** Each call creates a new cache, as a new process would. */
const openCache = (env = {}) => createVerificationCache(root, env);

describe('createVerificationCache', () => {
  it('returns results that an earlier process stored', () => {
    expect(openCache().get(lesson)).toBeNull();
    openCache().set(lesson, [passing]);
    expect(openCache().get(lesson)).toEqual([passing]);
  });

  it('misses after the lesson changes', () => {
    openCache().set(lesson, [passing]);
    expect(openCache().get({ ...lesson, files: { 'lesson.ts': 'changed' } })).toBeNull();
  });

  it('misses after a puzzle’s recorded solution changes', async () => {
    const puzzles = await readPuzzles('.', 'neither');
    openCache().set({ ...lesson, puzzles }, [passing]);
    expect(openCache().get({ ...lesson, puzzles })).toEqual([passing]);
    const unsolved = puzzles.map(({ puzzle }) => ({ puzzle, solution: undefined }));
    expect(openCache().get({ ...lesson, puzzles: unsolved })).toBeNull();
  });

  it.each([
    'src/engine/a.ts',
    'src/course/author/script.ts',
    'src/course/node/verify-lesson.ts',
    'package-lock.json',
    '.cache/verify/a.json',
  ])('misses after %s changes', (path) => {
    openCache().set(lesson, [passing]);
    writeFile(path, 'changed');
    expect(openCache().get(lesson)).toBeNull();
  });

  it.each([
    'src/cli/run-cli.ts',
    'src/cli/commands/check.ts',
    'src/engine/a.test.ts',
    'src/engine/a.fixture.ts',
  ])('still hits after %s changes', (path) => {
    openCache().set(lesson, [passing]);
    writeFile(path, 'changed');
    expect(openCache().get(lesson)).toEqual([passing]);
  });

  it('does not store failures', () => {
    openCache().set(lesson, [passing, { ...passing, verdict: 'failed' }]);
    expect(openCache().get(lesson)).toBeNull();
  });

  it('neither writes nor reads in CI', () => {
    openCache({ CI: '1' }).set(lesson, [passing]);
    expect(openCache().get(lesson)).toBeNull();
    openCache().set(lesson, [passing]);
    expect(openCache({ CI: 'true' }).get(lesson)).toBeNull();
  });
});
