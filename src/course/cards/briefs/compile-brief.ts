import { compileDesign } from '#/engine/cards/compile-design';
import { UnreadItemError } from '#/engine/cards/compile-flow';
import type { Program, Step } from '#/engine/cards/program';
import type { Card, Design } from '#/engine/cards/schema';
import type { BriefFlow, Deck } from '../../schema/puzzle';
import { type Arrangement, BEGIN, COMMIT, getCard } from './arrangement';

/** Lists cards with those inside them, in the order in which the compiler numbers them. */
const flattenCards = (cards: readonly Card[]): Card[] =>
  cards.flatMap((card) => {
    if ('transaction' in card) return [card, ...flattenCards(card.transaction)];
    return 'if' in card ? [card, ...flattenCards([...card.then, ...(card.else ?? [])])] : [card];
  });

/** Outside a transaction, a lock ends with its own statement. */
const dropLock = (card: Card): Card => ('read' in card ? { ...card, lock: false } : card);

function expandFlow(flow: BriefFlow, ids: readonly string[]): Card[] {
  const expand = (start: number, end?: number) =>
    ids.slice(start, end).flatMap((id) => getCard(flow, id).steps);
  const [begin, commit] = [ids.indexOf(BEGIN), ids.indexOf(COMMIT)];
  if (begin < 0) return expand(0).map(dropLock);
  return [...expand(0, begin), { transaction: expand(begin, commit) }, ...expand(commit)].map(dropLock);
}

/** Returns the id of the brief's card that a card of the language belongs to. */
export function findCardId(
  { flows }: Deck,
  arrangement: Arrangement,
  place: Pick<Step, 'flow' | 'cardNumber'>,
): string | undefined {
  const index = flows.findIndex(({ name }) => name === place.flow);
  // A transaction's only step is its commit.
  const owners = arrangement[index]?.flatMap((id) =>
    id === BEGIN ? [COMMIT] : flattenCards(getCard(flows[index] as BriefFlow, id).steps).map(() => id),
  );
  return owners?.[place.cardNumber - 1];
}

const listCalls = (cards: readonly Card[]): string[] =>
  flattenCards(cards).flatMap((card) => ('call' in card ? [card.call] : []));

function toDesign(deck: Deck, arrangement: Arrangement): Design {
  const flows = deck.flows.map((flow, i) => {
    const { name, service, on } = flow;
    return { name, service, on, steps: expandFlow(flow, arrangement[i] ?? []) };
  });
  return { ...deck.system, flows, promises: deck.promises.map(({ promise }) => promise) };
}

/**
 * Compiles a learner's design.
 * @returns The program, or what to tell the learner if a card comes before the read that it needs.
 * @throws {DesignError} If the brief itself is wrong.
 */
export function compileBrief(deck: Deck, arrangement: Arrangement): Program | string {
  const offered = deck.flows.flatMap(({ cards }) => cards.flatMap(({ steps }) => steps));
  try {
    return { ...compileDesign(toDesign(deck, arrangement), listCalls(offered)), promisesSuccess: true };
  } catch (error) {
    if (!(error instanceof UnreadItemError)) throw error;
    const flow = deck.flows.find(({ name }) => name === error.place.flow) as BriefFlow;
    const { text } = getCard(flow, findCardId(deck, arrangement, error.place) as string);
    return `“${text}” needs ${error.item}. Put it after a card that reads ${error.item}.`;
  }
}
