import { expect, it } from 'vitest';
import type { LessonData } from './schema/lesson';
import { validateGoalPatterns } from './validate';

it('rejects goals that identify an event by its position', () => {
  const createLesson = (goal: object) =>
    ({
      quiz: [{ id: 'reach', goal: [{ earlier: { type: 'sent', ...goal } }] }],
    }) as LessonData;
  expect(validateGoalPatterns(createLesson({ kind: 'ask', contains: 'green' }))).toEqual([]);
  expect(validateGoalPatterns(createLesson({ nth: 2 }))).toHaveLength(1);
  expect(validateGoalPatterns(createLesson({ message: 1 }))).toEqual([
    'The target of reach identifies an event by position (nth or message), which changes if a learner adds events. Use op or contains instead.',
  ]);
});
