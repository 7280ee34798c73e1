import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { emptyProgress } from '#/web/progress/progress';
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
