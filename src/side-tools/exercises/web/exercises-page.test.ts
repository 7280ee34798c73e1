import { expect, it } from 'vitest';
import type { LessonStatus } from '#/web/progress';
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
