/** Edits that need no declarations: parts and items appear when a card names them, and go when nothing does. */

import { getItemName, isStoreCard, listParts } from '../compile-flow';
import { parseDesign } from '../parse-design';
import type { Card, cardSchemas, Design, Flow, PartKind, StoreCard } from '../schema';
import {
  type Address,
  type Draft,
  findTransactionStore,
  getBlock,
  listAllCards,
  listCardsBefore,
} from './card-tree';
import { assertFree, countUses, findFreeName, listNames } from './names';

export type CardKind = keyof typeof cardSchemas;

/** An item that is first named by a Delete card must exist for that card to do anything. */
const FIRST_VALUES: Partial<Record<CardKind, number>> = { change: 0, delete: 1 };

const USER_NAMES = ['Ann', 'Bob', 'Cy', 'Dee', 'Eli', 'Fay', 'Gus', 'Hal'];

export const DEFAULT_PART_NAMES: Readonly<Record<PartKind, string>> = {
  service: 'Worker',
  database: 'Database',
  cache: 'Cache',
  queue: 'Queue',
  outside: 'Provider',
};

function removeUnused(draft: Draft<Design>): void {
  const cards = listAllCards(draft);
  const isOrphan = ({ on, steps }: Flow) =>
    draft.parts[on] === 'queue' &&
    steps.every((card) => 'ack' in card) &&
    !cards.some((card) => 'publish' in card && card.publish === on);
  draft.flows = draft.flows.filter((flow) => !isOrphan(flow));
  for (const name of listNames(draft, 'item'))
    if (countUses(draft, 'item', name) === 0) delete draft.items?.[name];
  const implied = cards.some((card) => 'transaction' in card && !card.in) && listParts(draft, 'database')[0];
  for (const name of listNames(draft, 'part'))
    if (name !== implied && countUses(draft, 'part', name) === 0) delete draft.parts[name];
  draft.reliable = draft.reliable?.filter((part) => Object.hasOwn(draft.parts, part));
}

/**
 * Applies an edit to a copy of a design. The result has the form of a design file, but may not compile.
 * @throws {DesignError} If a name is taken, or the design outgrows the file format.
 */
export function editDesign(design: Design, edit: (draft: Draft<Design>) => void): Design {
  const draft: Draft<Design> = JSON.parse(JSON.stringify(design));
  edit(draft);
  removeUnused(draft);
  return parseDesign(JSON.stringify(draft));
}

/** Declares a part unless it exists, and returns its name. A new queue gets a consumer. */
export function ensurePart(draft: Draft<Design>, kind: PartKind, wanted?: string): string {
  const known = listParts(draft, kind);
  const name = wanted ?? known[0] ?? findFreeName(draft, 'part', DEFAULT_PART_NAMES[kind]);
  if (known.includes(name)) return name;
  assertFree(draft, 'part', name);
  draft.parts[name] = kind;
  if (kind === 'queue') addFlow(draft, name);
  return name;
}

/** Declares an item unless it exists. It is shared, which can show a race that doesn't exist, but hides none. */
function ensureItem(draft: Draft<Design>, address: Address, name: string, kind: CardKind): string {
  if (listNames(draft, 'item').includes(name)) return name;
  assertFree(draft, 'item', name);
  const store = findTransactionStore(draft, address) ?? ensurePart(draft, 'database');
  draft.items = { ...draft.items, [name]: { in: store, start: FIRST_VALUES[kind] } };
  return name;
}

const getStoreCardKind = (card: StoreCard) =>
  (['read', 'write', 'delete', 'change'] as const).find((kind) => kind in card) as CardKind;

/** Points one card at another item, which may be new. */
export function setItem(draft: Draft<Design>, address: Address, name: string): void {
  const card = getBlock(draft, address)[address.index] as StoreCard;
  const kind = getStoreCardKind(card);
  Object.assign(card, { [kind]: ensureItem(draft, address, name, kind) });
}

/** Points one card at another store. If other cards use its item, they keep it, and this card gets a copy. */
export function setStore(draft: Draft<Design>, address: Address, store: string): void {
  const name = getItemName(getBlock(draft, address)[address.index] as StoreCard);
  const item = draft.items?.[name];
  if (listAllCards(draft).filter((card) => isStoreCard(card) && getItemName(card) === name).length === 1) {
    draft.items = { ...draft.items, [name]: { ...item, in: store } };
    return;
  }
  const copy = draft.parts[store] === 'cache' ? `cached ${name}` : `${name} copy`;
  if (draft.items?.[copy]?.in === store) return setItem(draft, address, copy);
  const free = findFreeName(draft, 'item', copy);
  draft.items = { ...draft.items, [free]: { in: store, per: item?.per } };
  setItem(draft, address, free);
}

/** Asks about what the card above has just read, or else about how it went. */
function createTest(draft: Draft<Design>, address: Address): Draft<Card> {
  const above = getBlock(draft, address)[address.index - 1];
  if (above && 'only' in above) return { if: 'last', is: 'refused', then: [] };
  if (above && 'call' in above) return { if: 'last', is: 'unknown', then: [] };
  const read = listCardsBefore(draft, address)
    .filter(isStoreCard)
    .findLast((card) => 'read' in card || 'change' in card);
  return read ? { if: getItemName(read), is: 'present', then: [] } : { if: 'last', is: 'unknown', then: [] };
}

function createCard(draft: Draft<Design>, address: Address, kind: CardKind): Draft<Card> {
  const addItem = (name: string) => ensureItem(draft, address, findFreeName(draft, 'item', name), kind);
  // An answer inside an If is nearly always an early return.
  const stop = address.path.some(([, block]) => block !== 'transaction') || undefined;
  switch (kind) {
    case 'read':
      return { read: addItem('item') };
    case 'write':
      return { write: addItem('item') };
    case 'delete':
      return { delete: addItem('item') };
    case 'change':
      return { change: addItem('count'), by: 1 };
    case 'call':
      return { call: findFreeName(draft, 'call', 'action'), at: ensurePart(draft, 'outside') };
    case 'publish': {
      // A consumer that published to its own queue would never finish.
      const own = draft.flows[address.flow]?.on;
      const queue =
        draft.parts[own ?? ''] === 'queue'
          ? findFreeName(draft, 'part', DEFAULT_PART_NAMES.queue)
          : undefined;
      return { publish: ensurePart(draft, 'queue', queue) };
    }
    case 'if':
      return createTest(draft, address);
    case 'transaction':
      return { transaction: [], in: ensurePart(draft, 'database') };
    case 'reply':
      return { reply: 'ok', stop };
    case 'ack':
      return { ack: true, stop };
    case 'stop':
      return { stop: true };
  }
}

export function insertCard(draft: Draft<Design>, gap: Address, kind: CardKind): void {
  getBlock(draft, gap).splice(gap.index, 0, createCard(draft, gap, kind));
}

/** Each user gets a value of their own, so that a card can ask "is it mine?". */
export function addUser(draft: Draft<Design>, asks: string): void {
  const users = draft.users ?? [];
  const name =
    USER_NAMES.find((free) => users.every((user) => user.name !== free)) ??
    findFreeName(draft, 'user', 'User');
  const numbers = users.map(({ value = 1 }) => (typeof value === 'number' ? value : 0));
  const model = users.find((user) => user.asks === asks) ?? { retries: 'same key' as const };
  draft.users = [...users, { ...model, name, asks, value: Math.max(0, ...numbers) + 1 }];
}

/** @param on `request`, which also adds a user, `timer`, or a queue. */
export function addFlow(draft: Draft<Design>, on: string): void {
  const addService = (name: string) => ensurePart(draft, 'service', findFreeName(draft, 'part', name));
  const add = (name: string, service: string, steps: Draft<Card>[]) => {
    const flow = { name: findFreeName(draft, 'flow', name), service, on, steps };
    draft.flows.push(flow);
    return flow.name;
  };
  if (on === 'request') addUser(draft, add('submit', ensurePart(draft, 'service'), [{ reply: 'ok' }]));
  else if (on === 'timer') add('job', addService('Scheduler'), []);
  else add('consumer', addService('Worker'), [{ ack: true }]);
}

export function removeFlow(draft: Draft<Design>, index: number): void {
  const [flow] = draft.flows.splice(index, 1);
  draft.users = draft.users?.filter(({ asks }) => asks !== flow?.name);
}

/** Only a request flow has users, and a flow's last card answers its trigger. */
export function setTrigger(draft: Draft<Design>, index: number, on: string): void {
  const flow = draft.flows[index] as Draft<Flow>;
  const last = flow.steps.at(-1);
  if (last && ('reply' in last || 'ack' in last)) flow.steps.pop();
  if (on !== 'timer') flow.steps.push(on === 'request' ? { reply: 'ok' } : { ack: true });
  flow.on = on;
  flow.removes = undefined;
  draft.users = draft.users?.filter(({ asks }) => asks !== flow.name);
  if (on === 'request') addUser(draft, flow.name);
}
