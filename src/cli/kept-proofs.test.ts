import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import type { FoundLesson } from '#/course/catalogue/read';
import type { Verdict } from '#/course/verify/verdict';
import { keptProofs } from './kept-proofs';

let root = '';
const write = (path: string, text: string) => writeFileSync(join(root, path), text);
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'proofs-'));
  for (const room of [
    'sim',
    'protocols',
    'checkers',
    'history',
    'search',
    'scenario',
    'course',
    'catalogue',
    'cli',
  ]) {
    mkdirSync(join(root, 'src', room), { recursive: true });
  }
  write('src/sim/world.ts', 'one');
  write('package-lock.json', '{}');
});
afterEach(() => rmSync(root, { recursive: true }));

const lesson: FoundLesson = { slug: 'a', data: {}, texts: { 'lesson.ts': 'one' } };
const held: Verdict = { lesson: 'a', kind: 'quiz', id: 'q', verdict: 'held', detail: 'So.' };
/** What another process finds. */
const found = (of: FoundLesson = lesson, env = {}) => keptProofs(root, env).of(of);

it('keeps what held for the next process', () => {
  expect(found()).toBeNull();
  keptProofs(root, {}).keep(lesson, [held]);
  expect(found()).toEqual([held]);
});

it.each<[string, () => unknown]>([
  ['the lesson', () => found({ ...lesson, texts: { 'lesson.ts': 'two' } })],
  ['the engine', () => [write('src/sim/world.ts', 'two'), found()][1]],
  ['a word of the authors', () => [write('src/course/author/script.ts', 'two'), found()][1]],
  ['the packages', () => [write('package-lock.json', '{ }'), found()][1]],
  ['what was kept', () => [write('.cache/proofs/a.json', '{"hash":'), found()][1]],
])('forgets it when %s has changed', (_what, look) => {
  keptProofs(root, {}).keep(lesson, [held]);
  expect(look()).toBeNull();
});

it('keeps no failure, and nothing at all where CI is set', () => {
  keptProofs(root, {}).keep(lesson, [held, { ...held, verdict: 'failed' }]);
  expect(found()).toBeNull();
  keptProofs(root, { CI: '1' }).keep(lesson, [held]);
  expect(found()).toBeNull();
  keptProofs(root, {}).keep(lesson, [held]);
  expect(found(lesson, { CI: 'true' })).toBeNull();
});
