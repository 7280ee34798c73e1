import { expect, it } from 'vitest';
import type { LessonData } from './schema/lesson';
import { findClosest, validateCallIds, validateGoalPatterns } from './validate';

const call = (id: string) => ({ id, at: 0, node: 'bob', op: { f: 'read' } });
const variant = { workload: [call('bob-reads'), call('alice-writes')] };

it('finds the closest candidate', () => {
  expect(findClosest('bob-read', ['alice-writes', 'bob-reads', 'bob-writes'])).toBe('bob-reads');
  expect(findClosest('bob-read', [])).toBeNull();
});

it('reports an unknown call id with a suggestion', () => {
  const claims = (operation: string, op: string) => ({
    variant,
    checks: [{ operation }, { count: { type: 'completed', op } }],
  });
  expect(validateCallIds(claims('bob-reads', 'alice-writes'))).toEqual([]);
  expect(validateCallIds(claims('bob-raeds', 'alice/1'))).toEqual([
    'No call has the id bob-raeds. Did you mean bob-reads?',
    'No call has the id alice/1. Did you mean alice-writes?',
  ]);
  expect(validateCallIds({ operation: 'bob-reads' })).toEqual([
    'No call has the id bob-reads. Add this id to a call in the workload.',
  ]);
  expect(validateCallIds({ operation: 'bob-reads' }, [variant])).toEqual([]);
});

it('reports duplicate ids only within one workload', () => {
  expect(validateCallIds([variant, { workload: [call('bob-reads')] }])).toEqual([]);
  expect(validateCallIds({ workload: [call('bob-reads'), call('bob-reads')] })).toEqual([
    'Two calls of one workload have the id bob-reads.',
  ]);
});

it('rejects goals that count events', () => {
  const lesson = (pattern: object, goal: object = {}) =>
    ({
      challenge: { id: 'cut', target: { checks: [{ count: { type: 'sent', ...pattern }, is: 1 }] } },
      quiz: [{ id: 'reach', goal: [{ earlier: { type: 'sent', ...goal } }] }],
    }) as LessonData;
  expect(validateGoalPatterns(lesson({ kind: 'ask', holding: 'green' }))).toEqual([]);
  expect(validateGoalPatterns(lesson({ nth: 2 }))).toHaveLength(1);
  expect(validateGoalPatterns(lesson({}, { message: 1 }))).toEqual([
    'The target of reach counts events (nth, message), and a learner may add some. Say what the event is about: op, or holding.',
  ]);
});
