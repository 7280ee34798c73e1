/** Opens links to briefs that have been replaced. Their successors reuse some card ids, with other meanings. */

import type { NamedDesign } from '../designs/design-link';
import type { Brief } from '../schema/puzzle';
import { getStartArrangement, parseArrangement } from './arrangement';
import { exportBrief } from './compile-brief';
import decks from './retired-decks.json';

/**
 * Returns null unless a retired brief has this id and these cards.
 * @param cards The id of an arrangement, or null for the brief's first design.
 */
export function readRetiredDesign(id: string, cards: string | null): NamedDesign | null {
  // The decks lack a brief's prose and looks, which a plain design doesn't use.
  const brief = decks.find((deck) => deck.id === id) as Brief | undefined;
  if (!brief) return null;
  const arrangement = cards === null ? getStartArrangement(brief) : parseArrangement(brief, cards);
  return arrangement && { name: brief.title, design: exportBrief(brief, arrangement) };
}
