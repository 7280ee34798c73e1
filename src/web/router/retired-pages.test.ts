import { lessons } from 'virtual:lessons';
import { expect, it } from 'vitest';
import { RETIRED_PAGES } from './retired-pages';
import { canonicalAddress, matchRoute } from './route';

it.each([
  ['chaos', 'correct'],
  ['exercises/outbox/', 'outbox'],
  ['exercises/raft-election/index.html', 'raft'],
  ['exercises/raft-reads/', 'raft-log'],
])('leads from %s to the lesson %s', (path, lesson) => {
  expect(matchRoute(canonicalAddress(path))).toMatchObject({ page: 'retired', retired: { lesson } });
});

it('leads only to lessons that exist', () => {
  const slugs = lessons.map(({ slug }) => slug);
  expect(RETIRED_PAGES.filter(({ lesson }) => lesson && !slugs.includes(lesson))).toEqual([]);
});

it('has no page for an exercise that never existed', () => {
  expect(matchRoute('exercises/cap/')).toEqual({ page: 'notFound' });
});
