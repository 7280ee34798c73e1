/**
 * Verifies lessons for the build and the development server, and prints the results as JSON.
 * Usage: print-verification.ts <all|pictures> <shard's index, from 0> <number of shards> [slug]
 */

import { CourseError } from '#/course/node/course-error';
import { loadRawContent, projectRoot } from '#/course/node/load-content';
import { createVerificationCache, verifyWithCache } from '#/course/node/verification-cache';
import { verifyRawLesson } from '#/course/node/verify-lesson';
import { verifyPuzzleIds } from '#/course/verify/lesson-puzzles';
import type { ItemResult } from '#/course/verify/verification-result';

const [scope, shardIndex, shardCount, slug] = process.argv.slice(2);

try {
  const { lessons } = await loadRawContent(projectRoot, scope === 'pictures' ? slug : undefined);
  const slugs = lessons.map((lesson) => lesson.slug);
  if (slug && !slugs.includes(slug))
    throw new CourseError(`The course has no lesson “${slug}”. It has ${slugs.join(', ')}.`);
  const selected = lessons
    .filter((lesson) => !slug || lesson.slug === slug)
    .filter((_, i) => i % Number(shardCount) === Number(shardIndex));
  const cache = createVerificationCache(projectRoot);
  const results: ItemResult[] = [];
  for (const lesson of selected) {
    if (scope === 'all')
      results.push(...(await verifyWithCache(lesson, cache)), ...verifyPuzzleIds(lesson, lessons));
    // Without its files, a lesson's article is not parsed.
    else
      results.push(...(cache.get(lesson) ?? (await verifyRawLesson({ ...lesson, files: {} }, ['picture']))));
  }
  console.log(JSON.stringify(results));
} catch (error) {
  // An author needs the message, and no stack.
  console.error(error instanceof CourseError ? error.message : error);
  process.exitCode = 1;
}
