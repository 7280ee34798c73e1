/** Guesses from its cards what an item is for. The guesses word and order problems, and never decide a promise. */

import { getOperand, isReceivedValue } from '../compile-flow';
import type { Instruction, Item, Program } from '../program';
import type { Operand, StoreCard, User } from '../schema';

export interface ItemRole {
  readonly item: Item;
  readonly isChanged: boolean;
  /** Only its presence matters. */
  readonly isFlag: boolean;
  /** It is taken only if absent, and expires. */
  readonly isLease: boolean;
  /** Besides texts, it only ever gets the values that users send. */
  readonly holdsUserValue: boolean;
  /** It is a fencing token, or records the newest one to guard other work. */
  readonly isToken: boolean;
  /** It is in a cache, and a card fills it from a read of another item. */
  readonly isCachedCopy: boolean;
  /** The items that it seems to copy. */
  readonly originals: readonly string[];
}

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
    if (!isReceivedValue(card.value) || publishes.length === 0) return [card.value ?? 1];
    return publishes.map((publish) => getOperand(publish.card) ?? { request: true });
  });
  return { cards: changes.map(({ card }) => card), values };
}

const isLease = (cards: readonly StoreCard[]): boolean => {
  const writes = cards.filter((card) => 'write' in card);
  return writes.length > 0 && writes.every(({ only, expires }) => only === 'absent' && expires);
};

/** Whether a flow tests an item, or the outcome of saving it, before it changes anything but that and its counter. */
function guardsWork({ flows }: Program, name: string, counter: string): boolean {
  return flows.some(({ code }) => {
    const test = code.findIndex((instruction, pc) => {
      if (instruction.kind !== 'branch') return false;
      const previous = code[pc - 1];
      const isAfterItem = previous?.kind === 'statement' && previous.item.name === name;
      return instruction.card.if === (isAfterItem && 'write' in previous.card ? 'last' : name);
    });
    const isWork = (step: Instruction) =>
      step.kind === 'call' ||
      (step.kind === 'statement' && ![name, counter].includes(step.item.name) && !('read' in step.card));
    return test >= 0 && code.slice(test).some(isWork);
  });
}

/** Lists the counters whose values go only into items that guard work, and those items. */
function listTokens(program: Program): string[] {
  const all = [...program.items.keys()].map((name) => ({ name, ...listChanges(program, name) }));
  const getScope = (name: string) => program.items.get(name)?.per;
  return all
    .filter(({ cards }) => cards.length > 0 && cards.every((card) => 'change' in card && card.by === 1))
    .flatMap((counter) => {
      const isCopy = (value: Operand) => getCopiedItem(value) === counter.name;
      const fences = all.filter(({ values }) => values.some(isCopy));
      const isToken =
        fences.length > 0 &&
        fences.every(
          ({ name, values }) =>
            values.every(isCopy) &&
            getScope(name) === getScope(counter.name) &&
            guardsWork(program, name, counter.name),
        );
      return isToken ? [counter, ...fences].map(({ name }) => name) : [];
    });
}

/** Lists the users whose value a card can store or send. A reader's value goes nowhere. */
export function listSenders({ users, steps, flows }: Program): User[] {
  const sending = steps
    .filter(
      ({ kind, card }) => isReceivedValue(getOperand(card)) || (kind === 'publish' && !('value' in card)),
    )
    .map(({ flow }) => flow);
  const hasTimer = flows.some(({ name, on }) => on === 'timer' && sending.includes(name));
  return users.filter(({ asks }) => hasTimer || sending.includes(asks));
}

/** Returns each item's role, by name. */
export function getItemRoles(program: Program): Map<string, ItemRole> {
  const all = [...program.items.values()].map((item) => ({ item, ...listChanges(program, item.name) }));
  const isCached = (item: Item) => program.design.parts[item.store] === 'cache';
  const holders = new Set<string | undefined>();
  for (const _ of all)
    for (const { item, values } of all) {
      const others = values.filter((value) => typeof value !== 'string');
      if (
        others.length > 0 &&
        others.every((value) => isReceivedValue(value) || holders.has(getCopiedItem(value)))
      )
        holders.add(item.name);
    }
  const receivers = all
    .filter(
      ({ values, cards }) =>
        values.some(isReceivedValue) && !cards.some((card) => 'only' in card && card.only === 'absent'),
    )
    .map(({ item }) => item);
  const tokens = listTokens(program);

  return new Map(
    all.map(({ item, cards, values }) => {
      const sources = values
        .flatMap((value) => getCopiedItem(value) ?? [])
        .filter((name) => name !== item.name);
      const twin =
        receivers.includes(item) && receivers.find((other) => other.per === item.per && !isCached(other));
      const originals = [...sources, ...(twin ? [twin.name] : [])];
      const role = {
        item,
        isChanged: cards.length > 0,
        isFlag: cards.length > 0 && values.every((value) => value === 1) && (item.start ?? 1) === 1,
        isLease: isLease(cards),
        isToken: tokens.includes(item.name),
        isCachedCopy: isCached(item) && sources.length > 0,
        holdsUserValue: holders.has(item.name),
        originals: [...new Set(originals)].filter((name) => name !== item.name),
      };
      return [item.name, role];
    }),
  );
}
