import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { parse } from 'yaml';
import { findOnDisk, projectRoot } from './disk';
import { newLesson } from './new-lesson';
import { prompt } from './prompt';

let root = '';
beforeAll(() => {
  mkdirSync(`${projectRoot}.cache`, { recursive: true });
  root = mkdtempSync(`${projectRoot}.cache/lessons-`);
});
afterAll(() => rmSync(root, { recursive: true, force: true }));

it('writes a lesson that runs, and fails until each placeholder is written', async () => {
  expect(newLesson(root, ['clocks', 'Time is the network’s "lie"'])).toBe('lessons/17-clocks');
  expect(newLesson(root, ['later', "It's later"])).toBe('lessons/39-later');
  expect(newLesson(root, ['33'])).toBe('lessons/33-raft');
  const { out, exit } = await prompt(['prove', '--json'], () => findOnDisk(root));
  const verdicts = JSON.parse(out) as { lesson: string; kind: string; id: string; verdict: string }[];
  const [left, others] = [true, false].map((is) => verdicts.filter((v) => (v.kind === 'placeholder') === is));
  expect(exit).toBe(1);
  expect(left?.map((v) => v.id)).toEqual(
    expect.arrayContaining(['lesson.mdx:4', 'scenario.ts:12', 'lesson.ts:6']),
  );
  expect(others?.filter((v) => v.verdict !== 'held')).toEqual([]);
  expect([...new Set(others?.map((v) => v.lesson))]).toEqual(['clocks', 'raft', 'later']);
});

it('takes number, title and part from the course', () => {
  expect(newLesson(root, ['idempotency-keys'])).toBe('lessons/30-idempotency-keys');
  const page = readFileSync(join(root, 'lessons/30-idempotency-keys/lesson.mdx'), 'utf8');
  expect(page).toContain('title: "Retry without paying twice"');
  expect(page).toContain('\npart: 6\n');
});

it('puts it into the part of the lesson before it, unless told otherwise', () => {
  newLesson(root, ['gossip', 'Gossip', '--part', '5', '--number', '40']);
  newLesson(root, ['rumours', 'Rumours']);
  expect(readFileSync(join(root, 'lessons/41-rumours/lesson.mdx'), 'utf8')).toContain('\npart: 5\n');
});

it('gives its page the front matter that a page needs, whatever is in the title', () => {
  const page = readFileSync(join(root, 'lessons/17-clocks/lesson.mdx'), 'utf8');
  const front = parse(/^---\n([\s\S]*?)\n---/.exec(page)?.[1] ?? '') as Record<string, unknown>;
  expect(Object.keys(front)).toEqual(['title', 'term', 'point', 'say', 'next', 'part', 'terms']);
  expect(front.title).toBe('Time is the network’s "lie"');
});

it('writes files that are formatted: short lines, and each title in the quotes that need no escapes', () => {
  const files = ['scenario', 'lesson'];
  const texts = files.map((file) => readFileSync(join(root, `lessons/39-later/${file}.ts`), 'utf8'));
  expect(Math.max(...texts.flatMap((text) => text.split('\n').map((line) => line.length)))).toBeLessThan(111);
  expect(texts[0]).toContain(`title: "It's later",`);
});

it.each([
  [[], /a short name and a title/],
  [['other'], /a short name and a title/],
  [['Clocks', 'T'], /lower-case letters/],
  [['../out', 'T'], /lower-case letters/],
  [['clocks', 'Again'], /called clocks already/],
  [['other', ' '], /1 to 40 characters/],
  [['other', 'T', '--number', '33'], /33-raft has that number/],
  [['other', 'T', '--number', '0'], /whole number from 1 to 99/],
  [['other', 'T', '--part', '8'], /--part wants a whole number from 0 to 7/],
  [['other', 'T', '--seed', '1'], /no --seed here/],
])('refuses %j', (argv, said) => {
  expect(() => newLesson(root, argv)).toThrow(said);
});
