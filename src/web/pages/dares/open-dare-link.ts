import { puzzles } from 'virtual:lesson-puzzle-index';
import type { ComponentProps } from 'react';
import { loadSharedDare } from '#/course/dares/dare-play';
import { findCurrent } from '#/course/grading/successors';
import { MAX_MOVE_LENGTH } from '#/course/puzzles/play-limits';
import { describeReplacedBrief, getDarePath, parseDareHash } from '#/web/cards/dare/dare-link';
import { cacheLesson } from '#/web/pages/lesson/lesson-download';
import { loadPuzzle } from '#/web/pages/puzzles/load-puzzles';
import { getPuzzlePath } from '#/web/pages/puzzles/puzzle-order';
import type { SavedDare } from './SavedDare';

/** A dare, or why there is none. Only the retired design editor could play the cards of a retired link. */
export type OpenedLink = ComponentProps<typeof SavedDare> | { readonly isRetired: true } | string;

const DAMAGED =
  'It is cut short or damaged, or has cards that this version doesn’t offer. Ask for the link again.';
const NOT_DOWNLOADED = 'Its cards couldn’t be downloaded. Check your connection, and reload the page.';

export async function openDareLink(hash: string): Promise<OpenedLink> {
  const { briefId, design, cards } = parseDareHash(hash);
  if (cards !== null) return { isRetired: true };
  if (briefId === null || design === null || design.length > MAX_MOVE_LENGTH) return DAMAGED;
  const listed = findCurrent(puzzles, briefId);
  if (!listed) return DAMAGED;
  if (listed.id !== briefId) return describeReplacedBrief(listed);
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
