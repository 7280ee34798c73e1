import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { findSideTool } from '#/course/side-tools';
import { listExerciseFolders } from './list-exercise-folders';
import { loadExercises } from './load-exercises';

let content: string;
beforeEach(() => {
  content = mkdtempSync(join(tmpdir(), 'exercises-'));
  return () => rmSync(content, { recursive: true });
});

function write(folder: string, ...files: string[]): void {
  mkdirSync(join(content, folder), { recursive: true });
  for (const file of files) writeFileSync(join(content, folder, file), '');
}

it('needs a guide for each stage, and a starter only for the first', () => {
  for (const stage of ['1-vote', '2-log'])
    write(`a/project/${stage}`, 'exercise.ts', 'solution.js', 'thumbnail.ts', 'guide.mdx', 'pictures.ts');
  expect(() => listExerciseFolders(content)).toThrow('no a/project/1-vote/starter.js');
  write('a/project/1-vote', 'starter.js');
  expect(listExerciseFolders(content).map(({ slug }) => slug)).toEqual(['a-vote', 'a-log']);
  rmSync(join(content, 'a/project/2-log/guide.mdx'));
  expect(() => listExerciseFolders(content)).toThrow('no a/project/2-log/guide.mdx');
});

it('rejects an exercise without a solution', () => {
  write('a', 'exercise.ts', 'starter.js');
  expect(() => listExerciseFolders(content)).toThrow('no a/solution.js');
});

it('has a link in SIDE_TOOLS for each exercise and each first stage, and for no other page', async () => {
  const links = findSideTool('exercises')?.lessonLinks.filter(({ suffix }) => suffix?.endsWith('/'));
  const linked = (await loadExercises()).filter(({ stage }) => stage === null || stage === 1);
  expect(links?.map(({ lesson, suffix }) => `${lesson}: ${suffix}`).sort()).toEqual(
    linked.map(({ lesson, slug }) => `${lesson}: ${slug}/`).sort(),
  );
});
