/** Guesses from its cards what an item is for. The guesses choose words and labels, and never change a verdict. */

import { getOperand } from '../compile-flow';
import type { Item, Program } from '../program';
import type { Operand } from '../schema';

export interface ItemRole {
  readonly item: Item;
  readonly isChanged: boolean;
  /** Only its presence matters. */
  readonly isFlag: boolean;
  /** It is taken only if absent, and expires. */
  readonly isLease: boolean;
  /** Besides texts, it only ever gets the values that users send. */
  readonly holdsUserValue: boolean;
  /** The items that it seems to copy. */
  readonly originals: readonly string[];
}

const isRequest = (value: Operand | undefined) => typeof value === 'object' && 'request' in value;

const getCopiedItem = (value: Operand) =>
  typeof value === 'object' && 'read' in value && !value.plus ? value.read : undefined;

/** Lists the cards that change an item, and what they write. A message's value is traced back to its Publish card. */
function listChanges({ steps, flows }: Program, name: string) {
  const changes = steps
    .filter((step) => step.kind === 'statement')
    .filter(({ item, card }) => item.name === name && !('read' in card));
  const values = changes.flatMap(({ card, flow }): Operand[] => {
    if ('change' in card) return [{ read: name, plus: 1 }];
    if (!('write' in card)) return [];
    const trigger = flows.find((other) => other.name === flow)?.on;
    const publishes = steps.filter(({ kind, part }) => kind === 'publish' && part === trigger);
    if (!isRequest(card.value) || publishes.length === 0) return [card.value ?? 1];
    return publishes.map((publish) => getOperand(publish.card) ?? { request: true });
  });
  return { cards: changes.map(({ card }) => card), values };
}

/** Returns each item's role, by name. */
export function getItemRoles(program: Program): Map<string, ItemRole> {
  const all = [...program.items.values()].map((item) => ({ item, ...listChanges(program, item.name) }));
  const isCached = (item: Item) => program.design.parts[item.store] === 'cache';
  const holders = new Set<string | undefined>();
  for (const _ of all)
    for (const { item, values } of all) {
      const others = values.filter((value) => typeof value !== 'string');
      if (others.length > 0 && others.every((value) => isRequest(value) || holders.has(getCopiedItem(value))))
        holders.add(item.name);
    }
  const receivers = all
    .filter(
      ({ values, cards }) =>
        values.some(isRequest) && !cards.some((card) => 'only' in card && card.only === 'absent'),
    )
    .map(({ item }) => item);

  return new Map(
    all.map(({ item, cards, values }) => {
      const writes = cards.filter((card) => 'write' in card);
      const twin =
        receivers.includes(item) && receivers.find((other) => other.per === item.per && !isCached(other));
      const originals = [
        ...values.flatMap((value) => getCopiedItem(value) ?? []),
        ...(twin ? [twin.name] : []),
      ];
      const role = {
        item,
        isChanged: cards.length > 0,
        isFlag: values.every((value) => value === 1) && (item.start ?? 1) === 1,
        isLease: writes.length > 0 && writes.every(({ only, expires }) => only === 'absent' && expires),
        holdsUserValue: holders.has(item.name),
        originals: [...new Set(originals)].filter((name) => name !== item.name),
      };
      return [item.name, role];
    }),
  );
}
