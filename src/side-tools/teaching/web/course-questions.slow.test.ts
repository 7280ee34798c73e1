/** Links and grades with the questions of today's course. */

import { assert, expect, it } from 'vitest';
import { DRILLS } from '#/course/drills/drills';
import { listIds } from '#/course/grading/successors';
import { emptyProgress } from '#/web/progress/progress';
import { assignLesson, toCode } from '../model/assigned-lesson';
import { encodeAssignment, MAX_CASES, MAX_TITLE_LENGTH, parseGradingLink } from '../model/assignment';
import { gradeWork } from '../model/grade-work';
import { RELEASE_4_QUESTIONS } from '../model/release-4-questions';
import { browserGrader } from './browser-grader';
import { courseItems } from './course-items';
import { createSubmission } from './create-submission';

it('fits the whole course into 8,000 characters, with ten questions in every quiz', () => {
  const everything = {
    title: '東'.repeat(MAX_TITLE_LENGTH),
    lessons: courseItems.lessons.map((slug) => assignLesson(slug, [...'abcdefghij'])),
    puzzles: courseItems.puzzles,
    drills: DRILLS.map(({ id, version }) => ({ id, version, level: 3, count: MAX_CASES }) as const),
  };
  const link = encodeAssignment(everything);
  expect(link.length).toBeLessThan(8_000);
  expect(parseGradingLink(link, courseItems)).toEqual({ ...everything, isDamaged: false });
});

it('has another code for each id that a lesson’s questions have or had', async () => {
  for (const slug of courseItems.lessons) {
    const quiz = await browserGrader.loadQuiz(slug);
    const ids = new Set([...quiz.flatMap(listIds), ...(RELEASE_4_QUESTIONS.get(slug) ?? [])]);
    // If this fails, give the new question another id.
    expect(new Set(Array.from(ids, toCode)).size, slug).toBe(ids.size);
  }
});

it('gives a point for a breaking point only if the first answer is its key, or was right when it was given', async () => {
  const question = (await browserGrader.loadQuiz('cap')).find(({ kind }) => kind === 'breaking-point');
  assert(question?.kind === 'breaking-point');
  const { id, name, key, unit, stops } = question;
  const assignment = { title: 'Week 1', lessons: [assignLesson('cap', [id])], puzzles: [] };
  async function grade(...values: unknown[]) {
    const firstAnswers = [{ question: id, options: values.map(String), isCorrect: true, hints: 0 }];
    const empty = createSubmission(assignment, { student: 'Ann' }, emptyProgress);
    const submission = { ...empty, lessons: [{ slug: 'cap', firstAnswers }] };
    const { cells } = await gradeWork(submission, assignment, browserGrader);
    return [cells.score, Object.entries(cells).find(([column]) => column.endsWith(`(${name})`))?.[1]];
  }
  const safest = stops[0]?.value;
  expect(await grade(key)).toEqual([1, expect.stringMatching(`^right \\| ${key}\\s${unit}$`)]);
  expect(await grade(150)).toEqual([1, expect.stringMatching(/^right/)]);
  for (const values of [[safest], ['exactly 150'], [safest, key], [key + 0.001], ['NaN', key]])
    expect(await grade(...values)).toEqual([0, expect.stringMatching(/^wrong/)]);
});
