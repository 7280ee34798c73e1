import { expect, it } from 'vitest';
import { curriculum } from '#/course/curriculum';
import {
  findNextLesson,
  formatMinutes,
  formatPathSize,
  formatTotalDuration,
  learningPaths,
  symptoms,
} from './learning-paths';

const planned = curriculum.flatMap((part) => part.lessons.map(({ slug }) => slug));
const lessons = ['neither', 'cap', 'linearizability', 'clocks', 'raft'].map((slug) => ({
  slug,
  minutes: 14,
}));

it('paths name only planned lessons, each once', () => {
  for (const slugs of [...Object.values(learningPaths), symptoms.map(([slug]) => slug)]) {
    expect(slugs.filter((slug) => !planned.includes(slug))).toEqual([]);
    expect(new Set(slugs).size).toBe(slugs.length);
  }
  expect(learningPaths.interview).toHaveLength(8);
  expect(symptoms).toHaveLength(8);
});

it.each([
  ['neither', null, 'cap'],
  ['cap', null, 'linearizability'],
  ['cap', 'interview', 'raft'],
  ['cap', 'minutes', 'clocks'],
  // At the end of a path, or off it, the course order applies.
  ['clocks', 'minutes', 'raft'],
  ['linearizability', 'interview', 'clocks'],
  ['cap', 'a route that is gone', 'linearizability'],
  ['cap', 'constructor', 'linearizability'],
  ['raft', null, undefined],
])('after %s on path %s comes %s', (slug, route, next) => {
  expect(findNextLesson(slug, route, lessons)?.slug).toBe(next);
});

it('includes lessons that are not in the curriculum', () => {
  const more = [...lessons, { slug: 'gossip', minutes: 10 }, { slug: 'rumours', minutes: 10 }];
  expect(findNextLesson('raft', 'semester', more)?.slug).toBe('gossip');
  expect(findNextLesson('gossip', null, more)?.slug).toBe('rumours');
});

it("gives a path's duration only if all its lessons exist", () => {
  expect([45, 60, 104, 463].map(formatMinutes)).toEqual(['45 min', '1 h', '1 h 45 min', '7 h 45 min']);
  expect(formatTotalDuration(['neither', 'cap'], lessons)).toBe('28 min');
  expect(formatTotalDuration(['neither', 'pacelc'], lessons)).toBeNull();
  expect(formatPathSize('interview', lessons)).toBe('8 lessons');
});
