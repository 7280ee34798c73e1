import { expect, it } from 'vitest';
import { lessons } from '#/course/results/lesson-results.fixture';
import { findOverlaps } from './find-overlaps.fixture';

it.each(lessons)('nothing is covered or unreadable on the stages of %s', async (slug) => {
  expect(await findOverlaps(slug, 10)).toEqual([]);
});
