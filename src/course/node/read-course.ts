/** Reads `lessons/course.ts` for the build and the CLI. The pages get its parts from `virtual:lessons`. */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { compileFunction } from 'node:vm';
import { transform } from '@oxc-node/core';
import * as z from 'zod/mini';
import { CourseError } from './course-error.ts';

/** The path from the project root. */
export const COURSE_FILE = 'lessons/course.ts';

const courseModule = z.object({
  parts: z.array(
    z.strictObject({
      title: z.string().check(z.minLength(1)),
      lessons: z.array(z.string()),
    }),
  ),
  /** Defaults to all lessons. */
  essentials: z.optional(z.array(z.string())),
  finalBreaks: z.optional(z.array(z.string())),
});

interface Course {
  /** The parts that have lessons, each with their slugs. */
  readonly parts: z.infer<typeof courseModule>['parts'];
  /** All slugs in reading order. */
  readonly slugs: readonly string[];
  /** The slugs of the essential lessons, in reading order. */
  readonly essentials: readonly string[];
  /** The ids of the puzzles that only the final test sets. */
  readonly finalBreaks: readonly string[];
}

/**
 * Reads the parts and the order of the course under the project folder `root`.
 * @throws {CourseError} Unless the file is valid, and lists each folder in `lessons/` exactly once and nothing else.
 */
export function readCourse(root: string): Course {
  const file = evaluateCourseFile(root);
  const parts = file.parts.filter(({ lessons }) => lessons.length > 0);
  const slugs = parts.flatMap(({ lessons }) => lessons);
  const essentials = slugs.filter((slug) => file.essentials?.includes(slug) ?? true);
  const folders = readdirSync(join(root, 'lessons'), { withFileTypes: true })
    .filter((entry) => entry.isDirectory() && !entry.name.startsWith('.'))
    .map(({ name }) => name)
    .sort();
  const problems = [
    ...slugs
      .filter((slug, i) => slugs.indexOf(slug) < i)
      .map((slug) => `${COURSE_FILE} lists '${slug}' twice. Remove one of the lines.`),
    ...slugs
      .filter((slug) => !folders.includes(slug))
      .map((slug) => `${COURSE_FILE} lists '${slug}', but there is no folder lessons/${slug}.`),
    ...folders
      .filter((folder) => !slugs.includes(folder))
      .map((folder) => `lessons/${folder} is missing from ${COURSE_FILE}. Add '${folder}' to a part.`),
    ...(file.essentials ?? [])
      .filter((slug) => !slugs.includes(slug))
      .map((slug) => `${COURSE_FILE} has '${slug}' in \`essentials\`, but in no part.`),
  ];
  if (problems.length > 0) throw new CourseError(problems.join('\n'));
  return { parts, slugs, essentials, finalBreaks: file.finalBreaks ?? [] };
}

/** Evaluates the file on each call. Node would cache an import, and the dev server must see every edit. */
function evaluateCourseFile(root: string): z.infer<typeof courseModule> {
  try {
    const source = readFileSync(join(root, COURSE_FILE), 'utf8');
    const script = transform(COURSE_FILE, source)
      .source()
      .replaceAll(/^export const (\w+) =/gm, 'const $1 = exports.$1 =');
    const exports = {};
    compileFunction(script, ['exports'])(exports);
    return courseModule.parse(exports);
  } catch (error) {
    const reason = error instanceof z.core.$ZodError ? z.prettifyError(error) : String(error);
    throw new CourseError(`${COURSE_FILE} cannot be read: ${reason}`);
  }
}
