import { puzzles } from 'virtual:lesson-puzzle-index';
import type { ComponentProps } from 'react';
import { loadSharedDare } from '#/course/cards/dares/dare-play';
import { MAX_MOVE_LENGTH } from '#/course/puzzles/play-limits';
import { getDarePath, parseDareHash } from '#/web/cards/dare/dare-link';
import { cacheLesson } from '#/web/pages/lesson/lesson-download';
import { loadPuzzle } from '#/web/pages/puzzles/load-puzzles';
import { getPuzzlePath } from '#/web/pages/puzzles/puzzle-order';
import type { SavedDare } from './SavedDare';

/** A dare, or why there is none. */
export type OpenedLink = ComponentProps<typeof SavedDare> | string;

const DAMAGED =
  'It is cut short or damaged, or has cards that this version doesn’t offer. Ask for the link again.';
const NOT_DOWNLOADED = 'Its cards couldn’t be downloaded. Check your connection, and reload the page.';

export async function openDareLink(hash: string): Promise<OpenedLink> {
  const { briefId, design } = parseDareHash(hash);
  if (briefId === null || design === null || design.length > MAX_MOVE_LENGTH) return DAMAGED;
  const listed = puzzles.find(({ id }) => id === briefId);
  if (!listed) return DAMAGED;
  const brief = await loadPuzzle(listed).catch(() => undefined);
  if (!brief) return NOT_DOWNLOADED;
  const loaded = brief.module ? null : loadSharedDare(brief, design);
  if (!loaded) return DAMAGED;
  cacheLesson(listed.lesson);
  return {
    loaded,
    darePath: getDarePath(listed.id, design),
    next: { to: getPuzzlePath(listed), label: 'Build your own' },
  };
}
