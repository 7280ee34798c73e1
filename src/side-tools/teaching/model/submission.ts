/** The file that a student hands in. Students can edit it, so nothing in it is trusted. */

import { MAX_MOVE_LENGTH, MAX_MOVES } from '#/course/puzzles/play-limits';
import { name, z } from '#/engine/scenario/schema/zod';
import { ASSIGNMENT_ID, MAX_ITEMS, MAX_TITLE_LENGTH, SLUG } from './assignment';

export const SUBMISSION_FORMAT = 'faultline-submission-1';
export const MAX_NAME_LENGTH = 80;
/** In UTF-16 code units: room for the code in files from 2.0.0 and earlier. */
export const MAX_SUBMISSION_LENGTH = 2_000_000;
/** A file has a play for each version of each assigned puzzle. */
const MAX_PLAYS = 5 * MAX_ITEMS;

const slug = z.string().check(z.regex(SLUG));
const count = z.int().check(z.minimum(0), z.maximum(1000));
const listOf = <Item extends z.ZodMiniType>(item: Item) => z.array(item).check(z.maxLength(MAX_ITEMS));

const firstAnswer = z.object({
  question: name,
  /** The responses up to the first miss, which grading replays. */
  options: listOf(name),
  /** Grading ignores it. A hosted copy of 4.0.0 or earlier refuses a file without it. */
  isCorrect: z.optional(z.boolean()),
  hints: count,
});

const play = z.object({
  /** The puzzle's id. */
  slug,
  /** The best win, which grading replays. Null if the puzzle was not solved. */
  moves: z.nullable(z.array(z.string().check(z.maxLength(MAX_MOVE_LENGTH))).check(z.maxLength(MAX_MOVES))),
  /** Those before the first win. */
  hints: count,
  /** Of the first attempt. Files from 1.0.0 lack it, and there a hint counts as help. */
  isUnaided: z.optional(z.boolean()),
  /** In a Defend: up to the first win, or so far. Files from 1.1.0 and earlier list only those of a win, in `moves`. */
  designsTried: z.optional(count),
});

const drillWork = z.object({
  /** The drill's id. */
  slug,
  version: count,
  level: count,
  /** Grading derives the seeds again from the name and the link. The responses are those up to the first miss. */
  cases: listOf(z.object({ seed: z.int(), responses: listOf(name), hints: count })),
});

const submission = z.object({
  format: z.literal(SUBMISSION_FORMAT),
  student: z.string().check(z.minLength(1), z.maxLength(MAX_NAME_LENGTH)),
  studentId: z.optional(z.string().check(z.maxLength(MAX_NAME_LENGTH))),
  /** The other names that were entered in this browser. Files from 4.0.0 and earlier lack them, and the date. */
  earlierNames: z.optional(z.array(z.string().check(z.maxLength(MAX_NAME_LENGTH)))),
  /** When the file was made, by the student's clock, in UTC. */
  createdAt: z.optional(z.iso.datetime()),
  /** The title of the link that the student opened. Grading only compares it with the teacher's. */
  assignment: z.string().check(z.maxLength(MAX_TITLE_LENGTH)),
  /** That link's id, if it has one. Grading only compares it too. */
  assignmentId: z.optional(z.string().check(z.regex(ASSIGNMENT_ID))),
  lessons: listOf(z.object({ slug, firstAnswers: listOf(firstAnswer) })),
  puzzles: z.array(play).check(z.maxLength(MAX_PLAYS)),
  /** Only if the assignment has any. */
  drills: z.optional(listOf(drillWork)),
  /** Retired, so only files from 2.0.0 and earlier list any. */
  exercises: listOf(z.object({ slug })),
});

export type Submission = z.infer<typeof submission>;
export type DrillWork = z.infer<typeof drillWork>;
export type FirstAnswer = z.infer<typeof firstAnswer>;

export const DOWNLOAD_ADVICE = 'Ask the student to download it again from the assignment’s link.';

/** Returns the submission, or a sentence that says what is wrong with the file. */
export function parseSubmission(text: string): Submission | string {
  if (text.length > MAX_SUBMISSION_LENGTH) return `The file is too large. ${DOWNLOAD_ADVICE}`;
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch {
    return `The file is damaged, or is not a Faultline file. ${DOWNLOAD_ADVICE}`;
  }
  const result = submission.safeParse(data);
  if (result.success) return result.data;
  const path = result.error.issues[0]?.path.join('.') || 'format';
  const problem = path === 'format' ? 'is not the work for an assignment' : `has been changed at ${path}`;
  return `The file ${problem}. ${DOWNLOAD_ADVICE}`;
}
