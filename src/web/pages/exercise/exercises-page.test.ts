import { expect, it } from 'vitest';
import { loadDesign } from '#/course/exercises/design/load-design';
import { host } from '#/course/exercises/exercises.fixture';
import type { LessonStatus } from '#/web/progress';
import { SAMPLE_DECLARATION } from './ExercisesPage';
import { findNextStage } from './exercise-status';

it.each<[LessonStatus[], number | undefined]>([
  [['new', 'new', 'new'], 1],
  [['started', 'new', 'new'], 1],
  [['done', 'new', 'new'], 2],
  [['started', 'new', 'started'], 3],
  [['new', 'done', 'new'], 3],
  [['done', 'new', 'done'], 2],
  [['done', 'done', 'done'], undefined],
])('continues %j at stage %s', (statuses, expected) => {
  expect(findNextStage(statuses.map((status, i) => ({ status, stage: i + 1 })))?.stage).toBe(expected);
});

it('shows a declaration that the blank exercise accepts', async () => {
  const { exercise } = await loadDesign(host, `${SAMPLE_DECLARATION}\nnode.on('book', () => false);`);
  expect(Object.keys(exercise.safety)).toContain('The seat is sold once');
});
