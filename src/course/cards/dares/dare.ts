/** "Safe, or broken?": a finished design, which the learner judges and then attacks. This module needs no interpreter. */

import type { Brief, Deck, Reason } from '../../schema/puzzle';
import type { Arrangement } from '../briefs/arrangement';

export const DARES_TITLE = 'Safe, or broken?';

/** A finished design, with cards and promises in an author's words. */
export interface Dare extends Deck {
  readonly id: string;
  /** Names a thing in the story, and gives no verdict away. */
  readonly title: string;
  /** All that a stranger needs besides the cards and the promises. */
  readonly situation: string;
  /** Where to look, whatever the verdict. */
  readonly hint: string;
  /** Why it holds. If it breaks, the broken promise has the reason. */
  readonly explanation: string;
  /** The options for "Why does it hold?". Saved answers are indexes. */
  readonly reasons?: readonly Reason[] | undefined;
  /** The brief that prepares for it. A prepared dare is offered once that is won, or its solution is shown. */
  readonly briefId: string;
  /** Set if it is a learner's design for that brief, whose words then tell its runs. */
  readonly brief?: Brief;
  readonly arrangement: Arrangement;
  /** The search's verdict, recorded so that marks needn't wait for it. The tests compute it again. */
  readonly isSafe: boolean;
}

/** Returns the id under which a dare is saved among the puzzles. */
export const getProgressId = ({ id }: Pick<Dare, 'id'>): string => `dare/${id}`;
