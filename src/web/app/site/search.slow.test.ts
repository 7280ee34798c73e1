import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lessons';
import { expect, test } from 'vitest';
import { findCurrent } from '#/course/grading/successors';
import { loadSearch } from '#/web/pages/course/search-lessons';
import { matchRoute } from '#/web/router';
import { PUZZLES_PATH } from '#/web/router/route';
import { loadPage } from '../load-page';
import { listPaths } from '../prerender';

/** The home page, embeds, later screens of a sequence, and pages that only a link with a fragment leads to. */
const UNLISTED = /^$|^(embed|picture|assignment)\/|^(tour|incidents)\/./;

/** Reads the titles of lessons and puzzles from their lists, because loading them all takes minutes. */
async function describePage(path: string) {
  const route = matchRoute(path);
  if (route.page === 'lesson') return { path, title: lessons.find(({ slug }) => slug === route.slug)?.term };
  if (route.page !== 'puzzle')
    return { path, title: (await loadPage(path)).title.replace(' · Faultline', '') };
  const puzzle = findCurrent(puzzles, route.id);
  return { path: `play/${puzzle?.id}/`, title: puzzle?.title };
}

test('the search finds every page by its title', async () => {
  const search = await loadSearch();
  const pages = await Promise.all(
    (await listPaths()).filter((path) => !UNLISTED.test(path) && path !== PUZZLES_PATH).map(describePage),
  );
  const missing = pages.filter(
    ({ path, title = '' }) => !search(title).matches.some((match) => match.path.split('#')[0] === `/${path}`),
  );
  expect(missing).toEqual([]);
});
