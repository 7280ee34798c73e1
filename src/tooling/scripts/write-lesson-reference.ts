/** `npm run lesson:reference` writes the reference of a lesson's data, and prints its path. */

import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { formatLessonReference, LESSON_REFERENCE_PATH } from '../lesson-reference/format-lesson-reference';
import { projectRoot } from '../lint/lint';

const path = join(projectRoot, LESSON_REFERENCE_PATH);
mkdirSync(dirname(path), { recursive: true });
writeFileSync(path, formatLessonReference());
console.log(`Wrote ${LESSON_REFERENCE_PATH}.`);
