/** Rules for the course's puzzles that no single puzzle can check. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readCourse } from '../node/read-course';
import { loadCoursePuzzles, loadSandboxes } from './course-puzzles.fixture';
import { listDefences } from './defend';
import { listPlacedIds } from './placed-puzzles';

/** A learner can tap through this many defences without thinking. */
const MAX_MENU_DEFENCES = 5;
const { slugs, core } = readCourse('.');

test.each(core)('the core lesson %s has at most one menu', async (slug) => {
  const menus = (await loadCoursePuzzles([slug])).flatMap(({ puzzle }) =>
    puzzle.kind === 'defend' && !puzzle.isDilemma && listDefences(puzzle).length <= MAX_MENU_DEFENCES
      ? puzzle.id
      : [],
  );
  expect(menus.slice(1)).toEqual([]);
});

test.each(core)('the core lesson %s has at most four puzzles before its recap', (slug) => {
  const [mainPath = ''] = readFileSync(`lessons/${slug}/lesson.mdx`, 'utf8').split('<Recap');
  expect(listPlacedIds(mainPath).length).toBeLessThanOrEqual(4);
});

test.each(slugs)('%s draws each Live puzzle and its sandbox as lanes or a chart', async (slug) => {
  const systems = [
    ...(await loadCoursePuzzles([slug])).flatMap(({ puzzle }) => (puzzle.kind === 'live' ? puzzle : [])),
    ...(await loadSandboxes([slug])).map(({ sandbox }) => sandbox),
  ];
  expect(systems.filter(({ timeline, chart }) => !timeline && !chart).map(({ rules }) => rules)).toEqual([]);
});

test('no sentence of a sandbox speaks of “the fix”, which may be switched off', async () => {
  const sentences = (await loadSandboxes()).flatMap(({ sandbox }) => sandbox.reasons.map(({ text }) => text));
  expect(sentences.filter((text) => /\bfix(es)?\b/i.test(text))).toEqual([]);
});

test('the sandboxes’ charts and lanes draw each failed request in red', async () => {
  const failures = (await loadSandboxes()).flatMap(({ lesson, sandbox: { chart, timeline } }) =>
    [
      ...(chart?.series ?? []).filter((series) => 'outcomes' in series && series.outcomes.includes('failed')),
      ...(timeline?.marks ?? []).filter(
        ({ on }) => on.observation === 'error' || on.observation === 'timeout',
      ),
    ].map(({ label, tone }) => ({ lesson, label, tone })),
  );
  expect(failures.filter(({ tone }) => tone !== 'failed' && tone !== 'harm')).toEqual([]);
});
