/**
 * Prints the lessons' computed pictures as JSON, in the form of `lab verify`. Simulates nothing else.
 * Its arguments are a shard's index, from 0, and the number of shards.
 */

import { loadRawContent } from '#/course/node/load-content';
import { verifyRawLesson } from '#/course/node/verify-lesson';

const [shardIndex = 0, shardCount = 1] = process.argv.slice(2).map(Number);
const lessons = (await loadRawContent()).lessons.filter((_, i) => i % shardCount === shardIndex);
// Without its files, a lesson's article is not parsed.
const results = await Promise.all(
  lessons.map((lesson) => verifyRawLesson({ ...lesson, files: {} }, ['picture'])),
);
console.log(JSON.stringify(results.flat()));
