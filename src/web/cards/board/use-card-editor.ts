/** Edits a brief's flows. If a flow is full, a new card waits to replace a card. */

import { useState } from 'react';
import {
  type Arrangement,
  addCard,
  countFreeSlots,
  getCard,
  isValidOrder,
  placeCard,
  removeCard,
} from '#/course/cards/briefs/arrangement';
import type { Brief, BriefFlow } from '#/course/schema/puzzle';
import { announce } from '#/web/ui';

export interface FlowCard {
  readonly flow: BriefFlow;
  readonly id: string;
}

export type Direction = 'up' | 'down';

export function useCardEditor(brief: Brief, arrangement: Arrangement, onEdit: (next: Arrangement) => void) {
  const [active, setActive] = useState<FlowCard | null>(null);
  /** The gap that the last removed card has left, and its flow's order just after that. */
  const [vacancy, setVacancy] = useState<{ gap: number; order: string } | null>(null);
  const getOrder = (flow: BriefFlow) => arrangement[brief.flows.indexOf(flow)] ?? [];
  const selected = active && getOrder(active.flow).includes(active.id) ? active : null;
  const incoming = selected ? null : active;

  const isChange = (flow: BriefFlow, order: readonly string[]) =>
    isValidOrder(flow, order) && order.join() !== getOrder(flow).join();

  function save({ flow, id }: FlowCard, order: readonly string[]): void {
    if (!isChange(flow, order)) return;
    const position = order.includes(id) ? `step ${order.indexOf(id) + 1} of ${order.length}` : 'removed';
    announce(`${getCard(flow, id).text}: ${position}.`);
    onEdit(arrangement.with(brief.flows.indexOf(flow), order));
  }

  function getMovedOrder({ flow, id }: FlowCard, direction: Direction): readonly string[] {
    const ids = getOrder(flow);
    const gap = ids.indexOf(id) + (direction === 'up' ? -1 : 2);
    return gap < 0 || gap > ids.length ? ids : placeCard(ids, id, gap);
  }

  return {
    /** The open card of a flow, which the move buttons act on. */
    selected,
    /** The card from the tray for which its flow has no room yet. */
    incoming,
    getOrder,
    clear: () => setActive(null),
    toggle: (card: FlowCard) => setActive(card.id === active?.id ? null : card),
    /** Puts a card where another was just removed, or else as in `addCard`. */
    add(card: FlowCard) {
      setActive(card);
      const ids = getOrder(card.flow);
      const fillsVacancy = vacancy?.order === ids.join();
      save(card, fillsVacancy ? placeCard(ids, card.id, vacancy.gap) : addCard(card.flow, ids, card.id));
    },
    /** @param gap As in `placeCard`. */
    drop(card: FlowCard, gap: number) {
      const order = placeCard(getOrder(card.flow), card.id, gap);
      setActive(countFreeSlots(card.flow, order) < 0 ? card : null);
      save(card, order);
    },
    remove(card: FlowCard) {
      setActive(null);
      const ids = getOrder(card.flow);
      const order = removeCard(ids, card.id);
      setVacancy({ gap: ids.findIndex((id) => !order.includes(id)), order: order.join() });
      save(card, order);
    },
    /** Puts the incoming card in this one's place. A transaction may have to wait for a second slot. */
    replace(card: FlowCard) {
      if (!incoming) return;
      const ids = getOrder(card.flow);
      const order = removeCard(placeCard(ids, incoming.id, ids.indexOf(card.id)), card.id);
      if (countFreeSlots(card.flow, order) >= 0) save(incoming, order);
      else save(card, removeCard(ids, card.id));
    },
    canMove: (direction: Direction) =>
      selected !== null && isChange(selected.flow, getMovedOrder(selected, direction)),
    move(direction: Direction) {
      if (selected) save(selected, getMovedOrder(selected, direction));
    },
  };
}

export type CardEditor = ReturnType<typeof useCardEditor>;
