import { type ListedLesson, lessons } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { emptyLessonProgress, emptyProgress, type Progress } from '#/web/progress/progress';
import {
  coreLessons,
  findNeighbours,
  findNextSteps,
  findStepToContinue,
  formatWeeks,
  getActivePath,
  mainTopics,
  mainTopicsPath,
  symptoms,
  topicPaths,
} from './learning-paths';

const getLesson = (slug: string) => lessons.find((lesson) => lesson.slug === slug) as ListedLesson;

it('names only existing lessons', () => {
  expect(symptoms.map(([slug]) => slug).filter((slug) => !getLesson(slug))).toEqual([]);
});

it('has all eight fallacies on the path of the five topics', () => {
  expect(new Set(mainTopics.map(({ path }) => path)).size).toBe(5);
  expect(mainTopicsPath.lessons.filter(({ term }) => term.startsWith('Fallacy'))).toHaveLength(8);
});

/** The learner chose a path, and then worked on the lessons in this order. */
function createProgress(
  name: string | null,
  done: readonly string[] = [],
  started: readonly string[] = [],
): Progress {
  const entries = [...done, ...started].map((slug, i) => [
    slug,
    { ...emptyLessonProgress, isIntroTouched: true, isDone: done.includes(slug), updatedAtMs: i + 1 },
  ]);
  return { ...emptyProgress, route: { name, updatedAtMs: 0 }, lessons: Object.fromEntries(entries) };
}

const coreSlugs = coreLessons.map(({ slug }) => slug);

it.each([
  ['neither', null, undefined, 'network-is-reliable'],
  ['cap', 'core', 'failover', 'linearizability'],
  ['raft-log', 'core', 'raft', undefined],
  // A detour leads back to the core.
  ['pacelc', 'core', 'cap', 'linearizability'],
  ['outbox', 'core', 'idempotency-keys', 'partial-failure'],
  // Other learners get the lesson's topic.
  ['bandwidth-is-infinite', null, 'latency-is-zero', 'network-is-secure'],
  ['cap', null, 'failover', 'pacelc'],
  ['cap', 'clocks', 'failover', 'pacelc'],
  // A topic leads to the next one, and the last topic to the core.
  ['central-time', 'clocks', 'hybrid-clocks', 'timeouts'],
  ['starting-small', null, 'correct', 'neither'],
  // The five topics skip the parts between them, and end in the core.
  ['central-time', 'five-topics', 'hybrid-clocks', 'partial-failure'],
  ['cascading', 'five-topics', 'byzantine', 'neither'],
  // Stored progress may name a path that no longer exists.
  ['cap', 'minutes', 'failover', 'pacelc'],
  ['cap', 'semester', 'failover', 'pacelc'],
  ['starting-small', 'semester', 'correct', undefined],
])('puts %s on path %s between %s and %s', (slug, pathId, ...expected) => {
  const lesson = getLesson(slug);
  const progress = createProgress(pathId);
  const { previous } = findNeighbours(lesson, getActivePath(lesson, progress));
  expect([previous?.slug, findNextSteps(lesson, progress).next.lesson?.slug]).toEqual(expected);
});

it.each(topicPaths)('stays in the topic $title through its core lessons', (path) => {
  const progress = createProgress(path.id, ['neither']);
  expect(path.lessons.slice(0, -1).map((lesson) => findNextSteps(lesson, progress).next)).toEqual(
    path.lessons.slice(1).map((lesson) => ({ path, lesson })),
  );
});

it('offers the other path only where it leads elsewhere', () => {
  const findAlternative = (slug: string, pathId: string) =>
    findNextSteps(getLesson(slug), createProgress(pathId)).alternative?.lesson?.slug;
  expect(findAlternative('clocks', 'core')).toBe('unique-ids');
  expect(findAlternative('clocks', 'clocks')).toBe('neither');
  expect(findAlternative('failover', 'core')).toBeUndefined();
});

it.each([
  ['a new visitor', createProgress(null), 'neither'],
  ['a direct link', createProgress(null, ['causal']), 'eventual'],
  ['a core lesson in a topic', createProgress('clocks', ['lamport']), 'vector-clocks'],
  ['a skipped lesson', createProgress(null, ['cap', 'pacelc']), 'failover'],
  ['a finished topic', createProgress(null, ['failover', 'cap', 'pacelc']), 'linearizability'],
  ['work in another topic', createProgress('clocks', ['clocks', 'sagas']), 'outbox'],
  ['a finished detour', createProgress('core', ['cap', 'sagas']), 'linearizability'],
  ['an open detour', createProgress('core', ['cap'], ['pacelc']), 'pacelc'],
  ['the core without a saved choice', createProgress(null, coreSlugs.slice(0, 3)), 'failover'],
  ['a topic after the core', createProgress('core', [...coreSlugs, 'sagas']), 'outbox'],
  [
    'a finished course',
    createProgress(
      null,
      lessons.map(({ slug }) => slug),
    ),
    undefined,
  ],
])('continues in the right place for %s', (_, progress, expected) => {
  expect(findStepToContinue(progress).lesson?.slug).toBe(expected);
});

it('continues with a topic that was chosen after the last work', () => {
  const progress = { ...createProgress(null, [], ['cap']), route: { name: 'clocks', updatedAtMs: 9 } };
  expect(findStepToContinue(progress).lesson?.slug).toBe('clocks');
});

it.each([
  [3, 6, '2'],
  [2, 7, '1–3'],
])('teaches the lessons from index %i to before %i in week %s', (from, to, weeks) => {
  expect(formatWeeks(lessons.slice(from, to))).toBe(weeks);
});
