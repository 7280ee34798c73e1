/**
 * Edits that need no declarations: parts and items appear when a card names them, and go when nothing does, unless
 * a setting would go with them.
 */

import { getItemName, isStoreCard, listParts } from '#/engine/designs/compile-flow';
import { normalizeName } from '#/engine/designs/normalize-name';
import { parseDesign } from '#/engine/designs/parse-design';
import type {
  Card,
  cardSchemas,
  Design,
  Flow,
  IfCard,
  PartKind,
  StoreCard,
  User,
} from '#/engine/designs/schema';
import type { Untried } from '#/engine/designs/verdict/coverage';
import {
  type Address,
  type Draft,
  findTransactionStore,
  getBlock,
  listAllCards,
  listCards,
  listCardsBefore,
} from './card-tree';
import { assertFree, countUses, findFreeName, listNames } from './names';

export type CardKind = keyof typeof cardSchemas;

/** An item that is first named by a Delete card must exist for that card to do anything. */
const FIRST_VALUES: Partial<Record<CardKind, number>> = { change: 0, delete: 1 };

const CONSUMER_NAME = 'consumer';
const USER_NAMES = ['Ann', 'Bob', 'Cy', 'Dee', 'Eli', 'Fay', 'Gus', 'Hal'];

export const DEFAULT_PART_NAMES: Readonly<Record<PartKind, string>> = {
  service: 'Worker',
  database: 'Database',
  cache: 'Cache',
  queue: 'Queue',
  outside: 'Provider',
};

/** Whether an item differs from what a card that names it would declare. */
function hasSettings(design: Design, name: string): boolean {
  const item = design.items?.[name];
  if (!item) return false;
  if (item.per || item.ignored) return true;
  const [database] = listParts(design, 'database');
  const place = design.flows
    .flatMap((_, flow) => listCards(design, flow))
    .find(({ card }) => isStoreCard(card) && getItemName(card) === name);
  const store = (place && findTransactionStore(design, place.address)) ?? database;
  const start = place && FIRST_VALUES[getStoreCardKind(place.card as StoreCard)];
  return item.in !== store || item.start !== start;
}

/** Whether a consumer's heading is still as `addFlow` made it. */
const isDefaultConsumer = ({ name, service, removes }: Flow): boolean =>
  !removes && name.startsWith(CONSUMER_NAME) && service.startsWith(DEFAULT_PART_NAMES.service);

export const listUnusedItems = (design: Design): string[] =>
  listNames(design, 'item').filter((name) => countUses(design, 'item', name) === 0);

function removeUnused(draft: Draft<Design>, before: Design): void {
  const cards = listAllCards(draft);
  const isOrphan = ({ on, steps }: Flow) =>
    draft.parts[on] === 'queue' &&
    !draft.reliable?.includes(on) &&
    steps.every((card) => 'ack' in card) &&
    !cards.some((card) => 'publish' in card && card.publish === on);
  draft.flows = draft.flows.filter((flow) => !(isOrphan(flow) && isDefaultConsumer(flow)));
  // An item that this edit hasn't freed may just have been renamed or set.
  for (const name of listUnusedItems(draft))
    if (!hasSettings(countUses(before, 'item', name) > 0 ? before : draft, name)) delete draft.items?.[name];
  const implied = cards.some((card) => 'transaction' in card && !card.in) && listParts(draft, 'database')[0];
  for (const name of listNames(draft, 'part'))
    if (name !== implied && !draft.reliable?.includes(name) && countUses(draft, 'part', name) === 0)
      delete draft.parts[name];
  draft.reliable = draft.reliable?.filter((part) => Object.hasOwn(draft.parts, part));
}

/**
 * Applies an edit to a copy of a design. The result has the form of a design file, but may not compile.
 * @throws {DesignError} If a name is taken, or the design outgrows the file format.
 */
export function editDesign(design: Design, edit: (draft: Draft<Design>) => void): Design {
  const draft: Draft<Design> = JSON.parse(JSON.stringify(design));
  edit(draft);
  removeUnused(draft, design);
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

const getCopyName = (design: Design, name: string, store: string): string =>
  normalizeName(design.parts[store] === 'cache' ? `cached ${name}` : `${name} copy`);

/** Points one card at another store. If other cards use its item, they keep it, and this card gets a copy. */
export function setStore(draft: Draft<Design>, address: Address, store: string): void {
  const name = getItemName(getBlock(draft, address)[address.index] as StoreCard);
  const item = draft.items?.[name];
  const original = listNames(draft, 'item').find(
    (other) => item && draft.items?.[other]?.in === store && getCopyName(draft, other, item.in) === name,
  );
  if (original) return setItem(draft, address, original);
  if (listAllCards(draft).filter((card) => isStoreCard(card) && getItemName(card) === name).length === 1) {
    draft.items = { ...draft.items, [name]: { ...item, in: store } };
    return;
  }
  const copy = getCopyName(draft, name, store);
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

function followsTimeout(design: Design, { flow, path }: Address): boolean {
  const [index = -1, block] = path.at(-1) ?? [];
  const test = getBlock(design, { flow, path: path.slice(0, -1) })[index] as IfCard;
  return block === 'then' && test.if === 'last' && test.is === 'unknown';
}

function createCard(draft: Draft<Design>, address: Address, kind: CardKind): Draft<Card> {
  const addItem = (name: string) =>
    ensureItem(
      draft,
      address,
      listUnusedItems(draft).includes(name) ? name : findFreeName(draft, 'item', name),
      kind,
    );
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
      return { reply: followsTimeout(draft, address) ? 'error' : 'ok', stop };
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

/** Adds what the verdict says that the users don't do. */
export function addUntried(draft: Draft<Design>, untried: readonly Untried[]): void {
  const { users = [] } = draft;
  if (untried.includes('retries')) for (const user of users) user.retries = 'same key';
  if (untried.includes('a second user') && users[0]) addUser(draft, users[0].asks);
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
  else add(CONSUMER_NAME, addService('Worker'), [{ ack: true }]);
}

export function removeFlow(draft: Draft<Design>, index: number): void {
  const [flow] = draft.flows.splice(index, 1);
  draft.users = draft.users?.filter(({ asks }) => asks !== flow?.name);
}

/** What a flow loses with its trigger. */
export interface TriggerSettings {
  readonly users: readonly User[];
  readonly removes: boolean | undefined;
  /** Its last card, if that replies or acknowledges. */
  readonly answer: Card | undefined;
}

export function getTriggerSettings({ users = [] }: Design, { name, steps, removes }: Flow): TriggerSettings {
  const last = steps.at(-1);
  const answer = last && ('reply' in last || 'ack' in last) ? last : undefined;
  return { users: users.filter(({ asks }) => asks === name), removes, answer };
}

/**
 * Only a request flow has users, and a flow's last card answers its trigger.
 * @param earlier The settings from when the flow last had this trigger.
 */
export function setTrigger(draft: Draft<Design>, index: number, on: string, earlier?: TriggerSettings): void {
  const flow = draft.flows[index] as Draft<Flow>;
  if (getTriggerSettings(draft, flow).answer) flow.steps.pop();
  flow.on = on;
  flow.removes = earlier?.removes;
  draft.users = (draft.users ?? []).filter(({ asks }) => asks !== flow.name);
  if (earlier) {
    if (earlier.answer) flow.steps.push(earlier.answer as Draft<Card>);
    for (const user of earlier.users)
      draft.users.push({ ...user, name: findFreeName(draft, 'user', user.name) });
  } else if (on === 'request') {
    flow.steps.push({ reply: 'ok' });
    addUser(draft, flow.name);
  } else if (on !== 'timer') flow.steps.push({ ack: true });
}
