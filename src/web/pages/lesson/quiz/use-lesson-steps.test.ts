import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { neitherLesson } from '#/course/neither-lesson.fixture';
import {
  emptyLessonProgress,
  emptyProgress,
  type LessonProgress,
  restartLesson,
} from '#/web/progress/progress';
import { storyLesson } from '../story-lesson.fixture';
import { listLessonSteps } from './use-lesson-steps';

const listSteps = (slug: string) => listLessonSteps(slug, storyLesson, emptyProgress);

it('starts no quiz with a hard or optional puzzle', () => {
  const firstIds = lessons.map(({ slug }) => listSteps(slug)[0]?.id);
  const openers = puzzles.filter(({ id }) => firstIds.includes(id));
  expect(openers.map(({ lesson }) => lesson)).toContain('latency-is-zero');
  expect(openers.filter(({ difficulty, isOptional }) => difficulty === 'Hard' || isOptional)).toEqual([]);
});

it('puts an optional puzzle last, and does not require it', () => {
  const steps = listSteps('raft-log');
  expect(steps.at(-1)?.id).toBe('figure-8');
  expect(steps.filter(({ isLeftToDo }) => isLeftToDo)).toEqual(steps.slice(0, -1));
});

it('leaves the puzzles of an article out of its quiz, but requires them', () => {
  const steps = listLessonSteps('neither', neitherLesson, emptyProgress);
  expect(steps.filter(({ isInQuiz }) => isInQuiz).map(({ id }) => id)).toEqual(
    neitherLesson.quiz.map(({ id }) => id),
  );
  expect(steps[0]).toMatchObject({ kind: 'puzzle', isLeftToDo: true });
});

it('requires new answers after a restart, although the marks stay', () => {
  const credits = Object.fromEntries(
    neitherLesson.quiz.map(({ id }) => [id, { mark: 'unaided', aidedOn: null } as const]),
  );
  const listOpenQuestions = (neither: LessonProgress) =>
    listLessonSteps('neither', neitherLesson, { ...emptyProgress, lessons: { neither } }).filter(
      ({ isInQuiz, isLeftToDo }) => isInQuiz && isLeftToDo,
    );
  const answered = { ...emptyLessonProgress, credits };
  expect(listOpenQuestions(answered)).toEqual([]);
  expect(listOpenQuestions(restartLesson(answered))).toHaveLength(neitherLesson.quiz.length);
});
