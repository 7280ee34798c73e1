import { expect, it } from 'vitest';
import { lessons } from '#/course/results/lesson-results.fixture';
import { findOverlaps } from './find-overlaps.fixture';

it.each(lessons)('covers nothing in %s', async (slug) => {
  expect(await findOverlaps(slug, 5)).toEqual([]);
});
