/** A learner's design for a brief: which cards stand in each flow, and in what order. This module needs no interpreter. */

import type { Card } from '#/engine/cards/schema';
import type { Brief, BriefCard, BriefFlow } from '../../schema/puzzle';

/** The two ends of a transaction. They are added and removed together. */
export const BEGIN = 'begin';
export const COMMIT = 'commit';

/** For each of a brief's flows, the ids of its cards in order. */
export type Arrangement = readonly (readonly string[])[];

const TRANSACTION_CARDS: readonly BriefCard[] = [
  { id: BEGIN, text: 'Begin a transaction', code: 'BEGIN;', steps: [] },
  {
    id: COMMIT,
    text: 'Commit',
    code: 'COMMIT;',
    steps: [],
    words: [{ action: 'commit the transaction for {user}' }],
  },
];

export const listCards = ({ cards, offersTransaction }: BriefFlow): readonly BriefCard[] =>
  offersTransaction ? [...TRANSACTION_CARDS, ...cards] : cards;

/** @throws If the flow has no such card. */
export function getCard(flow: BriefFlow, id: string): BriefCard {
  const card = listCards(flow).find((other) => other.id === id);
  if (!card) throw new Error(`The flow “${flow.name}” has no card “${id}”.`);
  return card;
}

export const listTray = (flow: BriefFlow, ids: readonly string[]): readonly BriefCard[] =>
  listCards(flow).filter(({ id }) => id !== COMMIT && !ids.includes(id));

const getStartOrder = ({ start, cards }: BriefFlow): readonly string[] => start ?? cards.map(({ id }) => id);
export const getStartArrangement = ({ flows }: Brief): Arrangement => flows.map(getStartOrder);

export const countFreeSlots = ({ slots }: BriefFlow, ids: readonly string[]): number =>
  slots === undefined ? 0 : slots - ids.length;

/** Returns the cards that are added and removed with this one, including itself. */
const listGroup = (id: string): readonly string[] => (id === BEGIN || id === COMMIT ? [BEGIN, COMMIT] : [id]);

export const isRequired = (flow: BriefFlow, id: string): boolean =>
  listGroup(id).includes(BEGIN) ? getStartOrder(flow).includes(BEGIN) : getCard(flow, id).isRequired === true;

export const isInTransaction = (ids: readonly string[], index: number): boolean =>
  ids.indexOf(BEGIN) < index && index < ids.indexOf(COMMIT);

/** Whether a learner can put a flow's cards in this order. */
export function isValidOrder(flow: BriefFlow, ids: readonly string[]): boolean {
  if (flow.slots === undefined) return ids.join() === getStartOrder(flow).join();
  return (
    listCards(flow).filter(({ id }) => ids.includes(id)).length === ids.length &&
    listCards(flow).every(({ id }) => ids.includes(id) || !isRequired(flow, id)) &&
    countFreeSlots(flow, ids) >= 0 &&
    ids.includes(BEGIN) === ids.includes(COMMIT) &&
    ids.indexOf(BEGIN) <= ids.indexOf(COMMIT)
  );
}

export const removeCard = (ids: readonly string[], id: string): readonly string[] =>
  ids.filter((other) => !listGroup(id).includes(other));

/**
 * Adds a card, or moves it. A new transaction is empty. Check the result with `isValidOrder`.
 * @param gap The index in `ids` of the card that it goes before.
 */
export function placeCard(ids: readonly string[], id: string, gap: number): readonly string[] {
  if (!ids.includes(id)) return ids.toSpliced(gap, 0, ...listGroup(id));
  return ids.toSpliced(gap, 0, id).filter((other, i) => other !== id || i === gap);
}

/** Lists the answers that cards may give, on any branch. */
const listReplies = (cards: readonly Card[]): string[] =>
  cards.flatMap((card) => {
    if ('if' in card) return listReplies([...card.then, ...(card.else ?? [])]);
    return 'reply' in card ? [card.reply] : [];
  });

/** Finds a card that may give another answer, such as a refusal, below a card that always answers the request. */
function findLateReply(
  flow: BriefFlow,
  ids: readonly string[],
): { first: BriefCard; late: BriefCard } | undefined {
  const cards = ids.map((id) => getCard(flow, id));
  const first = cards.find(({ steps }) => steps.some((step) => 'reply' in step));
  if (!first) return undefined;
  const replies = listReplies(first.steps);
  const late = cards
    .slice(cards.indexOf(first) + 1)
    .find(({ steps }) => listReplies(steps).some((reply) => !replies.includes(reply)));
  return late && { first, late };
}

/** Says which card's answer can never reach a user, or returns null. */
export function describeLateReply({ flows }: Brief, arrangement: Arrangement): string | null {
  const [found] = flows.flatMap((flow, i) => findLateReply(flow, arrangement[i] ?? []) ?? []);
  if (!found) return null;
  return `“${found.late.text}” can’t change the answer, because “${found.first.text}” above it has already answered.`;
}

/** Adds a card inside an empty transaction, or else at the end. If its answer would come too late there, it goes higher. */
export function addCard(flow: BriefFlow, ids: readonly string[], id: string): readonly string[] {
  const commit = ids.indexOf(COMMIT);
  const added = placeCard(ids, id, ids[commit - 1] === BEGIN ? commit : ids.length);
  const found = findLateReply(flow, added);
  return found?.late.id === id ? placeCard(ids, id, ids.indexOf(found.first.id)) : added;
}

/** Returns the id under which an arrangement is saved and graded: "begin lock take commit reply". */
export const formatArrangement = ({ flows }: Brief, arrangement: Arrangement): string =>
  arrangement.flatMap((ids, i) => (flows[i]?.slots === undefined ? [] : [ids.join(' ')])).join('/');

/** Returns null if the text is damaged, or the brief no longer has its cards. */
export function parseArrangement({ flows }: Brief, text: string): Arrangement | null {
  const orders = text.split('/').map((order) => order.split(' ').filter(Boolean));
  const arrangement = flows.map((flow) =>
    flow.slots === undefined ? getStartOrder(flow) : (orders.shift() ?? []),
  );
  return orders.length === 0 && flows.every((flow, i) => isValidOrder(flow, arrangement[i] ?? []))
    ? arrangement
    : null;
}

/** Returns the texts of the cards that the learner can move, in order. */
export const listCardTexts = ({ flows }: Brief, arrangement: Arrangement): string[] =>
  flows.flatMap((flow, i) =>
    flow.slots === undefined ? [] : (arrangement[i] ?? []).map((id) => getCard(flow, id).text),
  );

/** Lists the cards that a design can do without, one at a time, given the ids of all designs that hold. */
export const listNeedlessCards = (
  brief: Brief,
  arrangement: Arrangement,
  holding: readonly string[],
): BriefCard[] =>
  brief.flows.flatMap((flow, i) => {
    const ids = flow.slots === undefined ? [] : (arrangement[i] ?? []);
    return ids
      .filter(
        (id) =>
          id !== COMMIT &&
          holding.includes(formatArrangement(brief, arrangement.with(i, removeCard(ids, id)))),
      )
      .map((id) => getCard(flow, id));
  });
