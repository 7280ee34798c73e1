import { expect, it } from 'vitest';
import { curriculum } from '#/course/curriculum';
import { lengthOf, lengthText, nextAfter, routes, sizeOf, symptoms } from './learning-paths';

const planned = curriculum.flatMap((part) => part.lessons.map(({ slug }) => slug));
const lessons = ['neither', 'cap', 'linearizability', 'clocks', 'raft'].map((slug) => ({
  slug,
  minutes: 14,
}));

it('names only lessons that are planned, each once', () => {
  for (const slugs of [...Object.values(routes), symptoms.map(([slug]) => slug)]) {
    expect(slugs.filter((slug) => !planned.includes(slug))).toEqual([]);
    expect(new Set(slugs).size).toBe(slugs.length);
  }
  expect(routes.interview).toHaveLength(8);
  expect(symptoms).toHaveLength(8);
});

it.each([
  ['neither', null, 'cap'],
  ['cap', null, 'linearizability'],
  ['cap', 'interview', 'raft'],
  ['cap', 'minutes', 'clocks'],
  // At the end of a route, and off it, reading goes on in order.
  ['clocks', 'minutes', 'raft'],
  ['linearizability', 'interview', 'clocks'],
  ['cap', 'a route that is gone', 'linearizability'],
  ['cap', 'constructor', 'linearizability'],
  ['raft', null, undefined],
])('after %s on route %s comes %s', (slug, route, next) => {
  expect(nextAfter(slug, route, lessons)?.slug).toBe(next);
});

it('leads to a lesson that nobody planned, and on from it', () => {
  const more = [...lessons, { slug: 'gossip', minutes: 10 }, { slug: 'rumours', minutes: 10 }];
  expect(nextAfter('raft', 'semester', more)?.slug).toBe('gossip');
  expect(nextAfter('gossip', null, more)?.slug).toBe('rumours');
});

it('says how long a route takes only when all of it is written', () => {
  expect([45, 60, 104, 463].map(lengthText)).toEqual(['45 min', '1 h', '1 h 45 min', '7 h 45 min']);
  expect(lengthOf(['neither', 'cap'], lessons)).toBe('28 min');
  expect(lengthOf(['neither', 'pacelc'], lessons)).toBeNull();
  expect(sizeOf('interview', lessons)).toBe('8 lessons');
});
