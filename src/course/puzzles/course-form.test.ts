/** Rules for the course's puzzles that no single puzzle can check. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readCourse } from '../node/read-course';
import { loadCoursePuzzles } from './course-puzzles.fixture';
import { listDefences } from './defend';
import { listPlacedIds } from './placed-puzzles';

/** A learner can tap through this many defences without thinking. */
const MAX_MENU_DEFENCES = 5;
const { slugs, essentials } = readCourse('.');

test.each(essentials)('the essential lesson %s has at most one menu', async (slug) => {
  const menus = (await loadCoursePuzzles([slug])).flatMap(({ puzzle }) =>
    puzzle.kind === 'defend' && !puzzle.isDilemma && listDefences(puzzle).length <= MAX_MENU_DEFENCES
      ? puzzle.id
      : [],
  );
  expect(menus.slice(1)).toEqual([]);
});

test.each(essentials)('the essential lesson %s has at most four puzzles before its recap', (slug) => {
  const [mainPath = ''] = readFileSync(`lessons/${slug}/lesson.mdx`, 'utf8').split('<Recap');
  expect(listPlacedIds(mainPath).length).toBeLessThanOrEqual(4);
});

test.each(slugs)('%s draws each Live puzzle as lanes or a chart', async (slug) => {
  const undrawn = (await loadCoursePuzzles([slug])).flatMap(({ puzzle }) =>
    puzzle.kind === 'live' && !puzzle.timeline && !puzzle.chart ? puzzle.id : [],
  );
  expect(undrawn).toEqual([]);
});
