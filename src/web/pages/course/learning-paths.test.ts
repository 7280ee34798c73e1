import { type ListedLesson, lessons } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { findNeighbours, formatWeeks, symptoms } from './learning-paths';

const getLesson = (slug: string) => lessons.find((lesson) => lesson.slug === slug) as ListedLesson;

it('names only existing lessons', () => {
  expect(symptoms.map(([slug]) => slug).filter((slug) => !getLesson(slug))).toEqual([]);
});

it.each([
  ['neither', null, undefined, 'network-is-reliable'],
  ['cap', null, 'failover', 'linearizability'],
  ['cap', 'interview', 'failover', 'linearizability'],
  ['raft-log', null, 'raft', undefined],
  // A deeper lesson leads back to the core.
  ['pacelc', null, 'cap', 'linearizability'],
  ['outbox', null, 'idempotency-keys', 'partial-failure'],
  // Stored progress may name a path that no longer exists.
  ['cap', 'minutes', 'failover', 'linearizability'],
  ['cap', 'semester', 'failover', 'pacelc'],
  ['starting-small', 'semester', 'correct', undefined],
])('puts %s on path %s between %s and %s', (slug, pathId, ...expected) => {
  const { previous, next } = findNeighbours(getLesson(slug), pathId);
  expect([previous?.slug, next?.slug]).toEqual(expected);
});

it.each([
  [3, 6, '2'],
  [2, 7, '1–3'],
])('teaches the lessons from index %i to before %i in week %s', (from, to, weeks) => {
  expect(formatWeeks(lessons.slice(from, to))).toBe(weeks);
});
