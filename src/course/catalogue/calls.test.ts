import { expect, it } from 'vitest';
import type { LessonData } from '../schema/lesson';
import { callProblems, countingProblems, nearest } from './calls';

const call = (id: string) => ({ id, at: 0, node: 'bob', op: { f: 'read' } });
const world = { workload: [call('bob-reads'), call('alice-writes')] };

it('finds the known word that is most like a wrong one', () => {
  expect(nearest('bob-read', ['alice-writes', 'bob-reads', 'bob-writes'])).toBe('bob-reads');
  expect(nearest('bob-read', [])).toBeNull();
});

it('refuses a call that no workload makes, and says which was meant', () => {
  const claims = (operation: string, op: string) => ({
    world,
    checks: [{ operation }, { count: { type: 'completed', op } }],
  });
  expect(callProblems(claims('bob-reads', 'alice-writes'))).toEqual([]);
  expect(callProblems(claims('bob-raeds', 'alice/1'))).toEqual([
    'No call has the id bob-raeds. Did you mean bob-reads?',
    'No call has the id alice/1. Did you mean alice-writes?',
  ]);
  expect(callProblems({ operation: 'bob-reads' })).toEqual([
    'No call has the id bob-reads. Give one of the workload this id.',
  ]);
  expect(callProblems({ operation: 'bob-reads' }, [world])).toEqual([]);
});

it('refuses two calls of one workload with one id, and not of two', () => {
  expect(callProblems([world, { workload: [call('bob-reads')] }])).toEqual([]);
  expect(callProblems({ workload: [call('bob-reads'), call('bob-reads')] })).toEqual([
    'Two calls of one workload have the id bob-reads.',
  ]);
});

it('refuses a target for learners that counts events', () => {
  const lesson = (pattern: object, goal: object = {}) =>
    ({
      challenge: { id: 'cut', target: { checks: [{ count: { type: 'sent', ...pattern }, is: 1 }] } },
      quiz: [{ id: 'reach', goal: [{ earlier: { type: 'sent', ...goal } }] }],
    }) as unknown as LessonData;
  expect(countingProblems(lesson({ kind: 'ask', holding: 'green' }))).toEqual([]);
  expect(countingProblems(lesson({ nth: 2 }))).toHaveLength(1);
  expect(countingProblems(lesson({}, { message: 1 }))).toEqual([
    'The target of reach counts events (nth, message), and a learner may add some. Say what the event is about: op, or holding.',
  ]);
});
