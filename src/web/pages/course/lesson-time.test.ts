import { expect, it } from 'vitest';
import { formatLessonTime } from './lesson-time';

it.each([
  [1, '25 min'],
  [3, '1½ hours'],
  [7, '3 hours'],
])('sums reading and practice over %i lessons', (length, text) => {
  expect(formatLessonTime(Array(length).fill({ minutes: { reading: 15, practice: 10 } }))).toBe(text);
});
