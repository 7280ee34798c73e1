/** Reads designs from files, links and briefs. Each function rejects with a `DesignError` that says what to do. */

import { puzzles } from 'virtual:lesson-puzzle-index';
import { getStartArrangement, parseArrangement } from '#/course/briefs/arrangement';
import { exportBrief } from '#/course/briefs/compile-brief';
import {
  cleanDesignName,
  DAMAGED_LINK,
  decodeDesign,
  MAX_DESIGN_BYTES,
  type NamedDesign,
} from '#/course/designs/design-link';
import { MAX_MOVE_LENGTH } from '#/course/puzzles/play-limits';
import { parseDesign } from '#/engine/designs/parse-design';
import { DesignError } from '#/engine/designs/schema';
import { loadPuzzle } from '#/web/pages/puzzles/load-puzzles';
import { readLinkedCode } from '#/web/pages/retired/read-linked-code';
import { editDesign, listUnusedItems } from '../model/edit-design';

export const BRIEFS = puzzles.filter(({ kind }) => kind === 'brief');

const fail = (message: string): never => {
  throw new DesignError(message);
};

export async function readDesignFile(file: File): Promise<NamedDesign> {
  if (file.size > MAX_DESIGN_BYTES) fail('The file is too large to be a design. Choose another.');
  const text = await file.text().catch(() => fail('The file can’t be read. Choose it again.'));
  try {
    return { name: cleanDesignName(file.name.replace(/\.json$/i, '')), design: parseDesign(text) };
  } catch (error) {
    if (!(error instanceof DesignError)) throw error;
    const reason =
      error.cause instanceof SyntaxError
        ? 'It is cut short, damaged or not JSON. Ask for it again.'
        : error.message;
    return fail(`The file can’t be read as a design. ${reason}`);
  }
}

async function loadBriefCards(id: string, cards: string | null): Promise<NamedDesign | null> {
  const notDownloaded = 'The puzzle couldn’t be downloaded. Check your connection, and reload the page.';
  const listed = BRIEFS.find((brief) => brief.id === id);
  if (!listed) {
    const { readRetiredDesign } = await import('#/course/briefs/retired-briefs').catch(() =>
      fail(notDownloaded),
    );
    return readRetiredDesign(id, cards);
  }
  const loaded = await loadPuzzle(listed).catch(() => undefined);
  if (!loaded || loaded.module) return fail(notDownloaded);
  const { puzzle } = loaded;
  const arrangement = cards === null ? getStartArrangement(puzzle) : parseArrangement(puzzle, cards);
  return arrangement && { name: puzzle.title, design: exportBrief(puzzle, arrangement) };
}

/** @param cards The id of an arrangement, or null for the brief's first design. */
export async function loadBriefDesign(id: string, cards: string | null = null): Promise<NamedDesign> {
  const { name, design } =
    (await loadBriefCards(id, cards?.slice(0, MAX_MOVE_LENGTH) ?? null)) ??
    fail('The link is damaged, or has cards that this version doesn’t offer. Ask for it again.');
  return {
    name,
    design: editDesign(design, (draft) => {
      // Only the tray's cards use these.
      for (const name of listUnusedItems(draft)) delete draft.items?.[name];
    }),
  };
}

/** Resolves with null if the fragment is only an anchor, such as `#main`, or holds JavaScript of 1.x. */
export async function readDesignLink(hash: string): Promise<NamedDesign | null> {
  if (/^#?[a-z-]*$/.test(hash) || readLinkedCode(hash) !== null) return null;
  const { cards, brief, design, ...unknown } = Object.fromEntries(new URLSearchParams(hash.slice(1)));
  if (cards) return decodeDesign(cards);
  const hasLostCards = design === undefined && Object.keys(unknown).length > 0;
  return brief && !hasLostCards ? loadBriefDesign(brief, design) : fail(DAMAGED_LINK);
}
