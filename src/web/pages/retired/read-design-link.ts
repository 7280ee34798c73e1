/** Reads the links of the retired design editor, and its links to dares. */

import { puzzles } from 'virtual:lesson-puzzle-index';
import { getStartArrangement, parseArrangement } from '#/course/briefs/arrangement';
import { exportBrief } from '#/course/briefs/compile-brief';
import { DAMAGED_LINK, decodeDesign, type NamedDesign } from '#/course/designs/design-link';
import { findCurrent } from '#/course/grading/successors';
import { MAX_MOVE_LENGTH } from '#/course/puzzles/play-limits';
import { DesignError } from '#/engine/designs/schema';
import { describeReplacedBrief } from '#/web/cards/dare/dare-link';
import { loadPuzzle } from '#/web/pages/puzzles/load-puzzles';
import { readLinkedCode } from './read-linked-code';

type ListedPuzzle = (typeof puzzles)[number];

export interface LinkedDesign extends NamedDesign {
  /** The brief that it is for. */
  readonly puzzle?: ListedPuzzle;
}

const NOT_DOWNLOADED = 'Its cards couldn’t be downloaded. Check your connection, and reload the page.';

/** @param cards The id of an arrangement, or null for the brief's first design. */
async function loadBriefDesign(puzzle: ListedPuzzle, cards: string | null) {
  const loaded = await loadPuzzle(puzzle);
  if (!loaded || loaded.module) return null;
  const brief = loaded.puzzle;
  const arrangement = cards === null ? getStartArrangement(brief) : parseArrangement(brief, cards);
  return arrangement && { name: brief.title, design: exportBrief(brief, arrangement) };
}

function readCards(cards: string): NamedDesign | string {
  try {
    return decodeDesign(cards);
  } catch (error) {
    if (error instanceof DesignError) return error.message;
    throw error;
  }
}

/**
 * Reads `#cards=…`, which holds a design, or `#design=…&brief=…`, which names a brief's cards.
 * @returns The design, or why it can't be shown. Null if the fragment is only an anchor, or holds JavaScript of 1.x.
 */
export async function readDesignLink(hash: string): Promise<LinkedDesign | string | null> {
  if (/^#?[a-z-]*$/.test(hash) || readLinkedCode(hash) !== null) return null;
  const { cards, brief = '', design, ...unknown } = Object.fromEntries(new URLSearchParams(hash.slice(1)));
  if (cards) return readCards(cards);
  const puzzle = findCurrent(puzzles, brief);
  const hasLostCards = design === undefined && Object.keys(unknown).length > 0;
  if (!puzzle || hasLostCards) return DAMAGED_LINK;
  if (puzzle.id !== brief) return describeReplacedBrief(puzzle);
  return loadBriefDesign(puzzle, design?.slice(0, MAX_MOVE_LENGTH) ?? null).then(
    (named) => (named ? { ...named, puzzle } : DAMAGED_LINK),
    () => NOT_DOWNLOADED,
  );
}
