import { puzzles } from 'virtual:lesson-puzzle-index';
import { expect, it } from 'vitest';
import { PREPARED_DARES } from '#/course/cards/dares/prepared-dares';
import { topics } from '#/web/pages/course/course-outline';
import { findPlace, listEntries } from './puzzle-list';

it('lists every puzzle and dare once', () => {
  const paths = [
    ...puzzles.map(({ id }) => `/play/${id}/`),
    ...PREPARED_DARES.map(({ id }) => `/dare/${id}/`),
  ];
  expect(
    topics
      .flatMap(listEntries)
      .map(({ path }) => path)
      .sort(),
  ).toEqual(paths.sort());
});

it.each(topics)('leads through $title, easiest first, and then back to the list', (topic) => {
  const entries = listEntries(topic);
  expect(entries.map(({ difficulty }) => difficulty[0]).join('')).toMatch(/^E*M*H*$/);
  expect(entries.map(({ id }) => findPlace(id).next.to)).toEqual([
    ...entries.slice(1).map(({ path }) => path),
    '/practice/#puzzles',
  ]);
});
