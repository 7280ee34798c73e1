/** A design's cards as flat rows, which a replay can mark. */

import { type Arrangement, getCard, isInTransaction } from '#/course/cards/briefs/arrangement';
import { findCardId } from '#/course/cards/briefs/compile-brief';
import type { Deck } from '#/course/schema/puzzle';
import type { Program, Step } from '#/engine/cards/program';
import type { Card } from '#/engine/cards/schema';

export interface CardRow {
  readonly text: string;
  /** How many blocks it is in. */
  readonly depth: number;
  /** Empty for a card that sends nothing, such as an If. */
  readonly steps: readonly Step[];
  /** Outside a transaction, its step takes no lock all the same. */
  readonly asksForLock?: boolean;
  /** Only an author's card has any. */
  readonly code?: string;
}

export interface FlowRows {
  readonly service: string;
  readonly trigger: string;
  readonly rows: readonly CardRow[];
}

export const asksForLock = (card: Card): boolean => 'read' in card && card.lock === true;

/** Lists the flows of a brief or a dare, in its author's words. */
export const listDeckRows = (deck: Deck, arrangement: Arrangement, { steps }: Program): FlowRows[] =>
  deck.flows.map((flow, i) => ({
    service: flow.service,
    trigger: flow.trigger,
    rows: (arrangement[i] ?? []).map((id, index, ids) => ({
      ...getCard(flow, id),
      asksForLock: getCard(flow, id).steps.some(asksForLock),
      depth: Number(isInTransaction(ids, index)),
      steps: steps.filter((step) => step.flow === flow.name && findCardId(deck, arrangement, step) === id),
    })),
  }));
