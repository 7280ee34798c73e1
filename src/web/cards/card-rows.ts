/** A design's cards as flat rows, which a replay can mark. */

import { type Arrangement, getCard, isInTransaction } from '#/course/briefs/arrangement';
import { findCardId } from '#/course/briefs/compile-brief';
import type { Deck } from '#/course/schema/puzzle';
import { formatCard } from '#/engine/designs/format-design';
import type { Program, Step } from '#/engine/designs/program';
import type { Card, Flow } from '#/engine/designs/schema';
import { capitalize } from '#/engine/text';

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

function formatTrigger({ name, on, removes }: Flow): string {
  if (on === 'request') return `on the request “${name}”`;
  if (on === 'timer') return `runs “${name}” on a timer`;
  return `runs “${name}” on a message from ${on}${removes ? ', which is removed on delivery' : ''}`;
}

function listFlowRows(program: Program, flow: Flow): CardRow[] {
  let cardCount = 0;
  function listRows(card: Card, depth: number): CardRow[] {
    const number = ++cardCount;
    const steps = program.steps.filter((step) => step.flow === flow.name && step.cardNumber === number);
    const text = capitalize(formatCard(card, flow.on));
    const listBlock = (heading: string, cards: readonly Card[]) => [
      { text: heading, depth, steps: [] },
      ...cards.flatMap((inner) => listRows(inner, depth + 1)),
    ];
    if ('if' in card)
      return [...listBlock(text, card.then), ...(card.else?.length ? listBlock('Else', card.else) : [])];
    if ('transaction' in card)
      return [...listBlock(text, card.transaction), { text: 'Commit', depth, steps }];
    return [{ text, depth, steps, asksForLock: asksForLock(card) }];
  }
  return flow.steps.flatMap((card) => listRows(card, 0));
}

/** Lists the flows of any design, with a row for each card of the language. */
export const listDesignRows = (program: Program): FlowRows[] =>
  program.design.flows.map((flow) => ({
    service: flow.service,
    trigger: formatTrigger(flow),
    rows: listFlowRows(program, flow),
  }));
