import { puzzles } from 'virtual:lesson-puzzle-index';
import type { ComponentProps } from 'react';
import { loadSharedDare } from '#/course/dares/dare-play';
import { decodeDesign } from '#/course/designs/design-link';
import { MAX_MOVE_LENGTH } from '#/course/puzzles/play-limits';
import { DesignError } from '#/engine/designs/schema';
import { getDarePath, parseDareHash } from '#/web/cards/dare-link';
import { cacheLesson } from '#/web/pages/lesson/lesson-download';
import { loadPuzzle } from '#/web/pages/puzzles/load-puzzles';
import { getPuzzlePath } from '#/web/pages/puzzles/puzzle-order';
import type { DesignDare } from './DesignDare';
import type { SavedDare } from './SavedDare';

/** A dare, or why there is none. */
export type OpenedLink = ComponentProps<typeof SavedDare> | ComponentProps<typeof DesignDare> | string;

const DAMAGED =
  'It is cut short or damaged, or has cards that this version doesn’t offer. Ask for the link again.';
const NOT_DOWNLOADED = 'Its cards couldn’t be downloaded. Check your connection, and reload the page.';

function openCards(cards: string, isOwn: boolean): OpenedLink {
  try {
    return { named: decodeDesign(cards), isOwn };
  } catch (error) {
    if (error instanceof DesignError) return error.message;
    throw error;
  }
}

async function openRetiredBrief(id: string, design: string): Promise<OpenedLink> {
  const retired = await import('#/course/briefs/retired-briefs').catch(() => undefined);
  if (!retired) return NOT_DOWNLOADED;
  const named = retired.readRetiredDesign(id, design);
  return named ? { named, isOwn: false } : DAMAGED;
}

export async function openDareLink(hash: string): Promise<OpenedLink> {
  const { briefId, design, cards, isOwn } = parseDareHash(hash);
  if (cards !== null) return openCards(cards, isOwn);
  if (briefId === null || design === null || design.length > MAX_MOVE_LENGTH) return DAMAGED;
  const listed = puzzles.find(({ id }) => id === briefId);
  if (!listed) return openRetiredBrief(briefId, design);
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
