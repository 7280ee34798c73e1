import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import {
  emptyLessonProgress,
  emptyProgress,
  getRemainingActivities,
  hasStartedCourse,
  type LessonProgress,
  PROGRESS_KEY,
  type Progress,
} from './progress';

const startedLesson: LessonProgress = { ...emptyLessonProgress, isIntroTouched: true };
const finishedLesson: LessonProgress = { ...startedLesson, isDone: true };
const createProgress = (lessons: Progress['lessons']): Progress => ({ ...emptyProgress, lessons });

it('names the first unfinished activity, and none once the lesson is done', () => {
  const onlyStoryLeft = {
    ...startedLesson,
    isPredictionRevealed: true,
  };
  const lessons = [startedLesson, onlyStoryLeft, { ...onlyStoryLeft, isStoryFinished: true }, finishedLesson];
  expect(lessons.map((lesson) => getRemainingActivities(lesson, false)[0] ?? null)).toEqual([
    'prediction',
    'story',
    'quiz',
    null,
  ]);
});

it('agrees with boot.js on whether the course was started', () => {
  const boot = readFileSync(new URL('../app/boot/boot.js', import.meta.url), 'utf8');
  const source = /const STARTED_PATTERN =\s+\/(.+)\/;/.exec(boot)?.[1];
  if (source === undefined) throw new Error('The progress pattern was not found in boot.js.');
  expect(boot).toContain(`'${PROGRESS_KEY}'`);
  const matchesBootPattern = (progress: Progress) => new RegExp(source).test(JSON.stringify(progress));
  const cases: Progress['lessons'][] = [
    {},
    { neither: { ...emptyLessonProgress, updatedAtMs: 5 } },
    { neither: startedLesson },
    { neither: finishedLesson },
    { neither: { ...emptyLessonProgress, storyStepsSeen: 2 } },
    { neither: { ...emptyLessonProgress, questions: { q: { responses: [], hints: 1, isFinished: false } } } },
    { neither: { ...emptyLessonProgress, prediction: { option: 'one' } } },
  ];
  expect(cases.map((lessons) => hasStartedCourse(createProgress(lessons)))).toEqual([
    false,
    false,
    true,
    true,
    true,
    true,
    true,
  ]);
  for (const lessons of cases)
    expect(matchesBootPattern(createProgress(lessons)), JSON.stringify(lessons)).toBe(
      hasStartedCourse(createProgress(lessons)),
    );
});
