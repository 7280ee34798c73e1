/** Addresses within a flow's nested cards. */

import { isOutcomeTest, listParts } from '#/engine/designs/compile-flow';
import type { Card, Design, TransactionCard } from '#/engine/designs/schema';

/** A copy that an edit may change in place. */
export type Draft<T> = { -readonly [Key in keyof T]: Draft<T[Key]> };

export type BlockName = 'then' | 'else' | 'transaction';

/** A list of cards: a flow's own, or one that lies inside the cards at these indexes. */
export interface BlockAddress {
  readonly flow: number;
  readonly path: readonly (readonly [index: number, block: BlockName])[];
}

/** A card, or the gap before it. The index after the last card is the gap at the block's end. */
export interface Address extends BlockAddress {
  readonly index: number;
}

export const getAddressId = ({ flow, path, index }: Address): string =>
  [flow, ...path.flat(), index].join('-');

export const enterBlock = ({ flow, path, index }: Address, name: BlockName): BlockAddress => ({
  flow,
  path: [...path, [index, name]],
});

export function listBlocks(card: Card): [name: BlockName, cards: readonly Card[]][] {
  if ('transaction' in card) return [['transaction', card.transaction]];
  if (!('if' in card)) return [];
  return card.else
    ? [
        ['then', card.then],
        ['else', card.else],
      ]
    : [['then', card.then]];
}

/** Change the result only if `design` is a draft. */
export function getBlock(design: Design, { flow, path }: BlockAddress): Draft<Card>[] {
  return path.reduce(
    (cards, [index, name]) => (cards[index] as Record<BlockName, Draft<Card>[]>)[name],
    design.flows[flow]?.steps as Draft<Card>[],
  );
}

interface Place {
  readonly address: Address;
  /** Undefined at the end of a block. */
  readonly card: Card | undefined;
}

function listPlaces(cards: readonly Card[], block: BlockAddress): Place[] {
  return [...cards, undefined].flatMap((card, index) => {
    const address = { ...block, index };
    const inner = card
      ? listBlocks(card).flatMap(([name, nested]) => listPlaces(nested, enterBlock(address, name)))
      : [];
    return [{ address, card }, ...inner];
  });
}

/** Lists a flow's cards in reading order, which is the order of their numbers. */
export const listCards = (design: Design, flow: number) =>
  listPlaces(design.flows[flow]?.steps ?? [], { flow, path: [] }).flatMap(({ card, address }) =>
    card ? [{ card, address }] : [],
  );

export const listAllCards = (design: Design): Draft<Card>[] =>
  design.flows.flatMap((_, flow) => listCards(design, flow).map(({ card }) => card as Draft<Card>));

/** Lists the cards above a place in its flow. */
export function listCardsBefore(design: Design, place: Address): Card[] {
  const places = listPlaces(design.flows[place.flow]?.steps ?? [], { flow: place.flow, path: [] });
  const end = places.findIndex(({ address }) => getAddressId(address) === getAddressId(place));
  return places.slice(0, end).flatMap(({ card }) => card ?? []);
}

/** Returns the database of the transaction around a place, if there is one. */
export function findTransactionStore(design: Design, { flow, path }: BlockAddress): string | undefined {
  const depth = path.findIndex(([, name]) => name === 'transaction');
  if (depth < 0) return undefined;
  const card = getBlock(design, { flow, path: path.slice(0, depth) })[
    path[depth]?.[0] as number
  ] as TransactionCard;
  return card.in ?? listParts(design, 'database')[0];
}

/** Counts a card together with the tests of its outcome. A test moves alone. */
export function countGroup(design: Design, address: Address): number {
  const cards = getBlock(design, address);
  let count = 1;
  if (!isOutcomeTest(cards[address.index])) while (isOutcomeTest(cards[address.index + count])) count++;
  return count;
}

/** Whether a card may go here. Between a step and its test, it would change what the test means. */
export const isGap = (design: Design, address: Address): boolean =>
  address.index === 0 || !isOutcomeTest(getBlock(design, address)[address.index]);

/** Lists the other gaps of its flow to which a card can move, in reading order. */
export function listDestinations(design: Design, from: Address): { above: Address[]; below: Address[] } {
  const all = listPlaces(design.flows[from.flow]?.steps ?? [], { flow: from.flow, path: [] }).map(
    ({ address }) => address,
  );
  const find = (index: number) => all.map(getAddressId).indexOf(getAddressId({ ...from, index }));
  const keepGaps = (addresses: Address[]) => addresses.filter((address) => isGap(design, address));
  return {
    above: keepGaps(all.slice(0, find(from.index))),
    below: keepGaps(all.slice(find(from.index + countGroup(design, from)) + 1)),
  };
}

/** Moves a card with its tests to a gap outside of them, and returns its new address. */
export function moveCard(draft: Draft<Design>, from: Address, to: Address): Address {
  const [source, target] = [getBlock(draft, from), getBlock(draft, to)];
  const moved = source.splice(from.index, countGroup(draft, from));
  target.splice(source === target && to.index > from.index ? to.index - moved.length : to.index, 0, ...moved);
  return listCards(draft, to.flow).find(({ card }) => card === moved[0])?.address as Address;
}
