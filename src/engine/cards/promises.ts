/** Judges one state against a design's promises. The search decides which states are endings. */

import { getSide } from './comparison';
import { getSlot, type Item, NO_USER, type Program, type Slot } from './program';
import type { DesignPromise, Fact, Times } from './schema';
import { countEffects, type State, satisfies, type Value } from './state';

/**
 * A stated promise, or a built-in one.
 * `completion`: every request and message is dealt with in the end.
 * `success`: without failures, a user is told ok. Only puzzles promise this.
 */
export type Property = DesignPromise | 'completion' | 'success';

/** Of an item per key, this returns the row of the user's newest key that has one. */
export function lookUp({ items }: Program, { rows, users }: State, name: string, user: number): Value {
  for (let key = users[user]?.key ?? 0; key >= 0; key--) {
    const row = rows[getSlot(items.get(name) as Item, { user, key })];
    if (row) return row.value;
  }
  return null;
}

/** How often a call has happened for a user. Calls for no user count for every user. */
function getTimes(state: State, effect: string, user: number): Times {
  const count =
    countEffects(state, effect, NO_USER) + (user === NO_USER ? 0 : countEffects(state, effect, user));
  return (['never', 'once'] as const)[count] ?? 'more than once';
}

function isDuplicated({ slots }: Program, { rows }: State, name: string, user: number): boolean {
  const written = slots.filter(
    (slot, i) =>
      slot.item.name === name && slot.user === user && rows[i] && rows[i].value !== slot.item.start,
  );
  return written.length > 1;
}

const hasExpired = ({ slots }: Program, { expiredSlots }: State, name: string, user: number): boolean =>
  expiredSlots
    .map((slot) => slots[slot] as Slot)
    .some((slot) => slot.item.name === name && (!slot.item.per || slot.user === user));

/** @param defaultUser Whom the fact is about, unless it names a user. */
function isTrue(program: Program, state: State, fact: Fact, defaultUser: number): boolean {
  const user = fact.user ? program.users.findIndex(({ name }) => name === fact.user) : defaultUser;
  if ('told' in fact) return state.users[user]?.told === fact.told;
  if ('askedAfter' in fact)
    return (state.users[user]?.askedAfter ?? []).some(
      (other) => program.users[other]?.name === fact.askedAfter,
    );
  if ('unsaved' in fact)
    return (
      lookUp(program, state, fact.unsaved, user) === null && !hasExpired(program, state, fact.unsaved, user)
    );
  if ('duplicated' in fact) return isDuplicated(program, state, fact.duplicated, user);
  if ('effect' in fact) {
    const times = getTimes(state, fact.effect, user);
    return fact.times ? times === fact.times : times !== 'never';
  }
  return satisfies(lookUp(program, state, fact.item, user), fact, (side) => {
    if (typeof side !== 'object') return side;
    return 'item' in side ? lookUp(program, state, side.item, user) : (program.users[user]?.value ?? 1);
  });
}

/** Whether, for some user, every fact of `all` is true and no fact of `none`. */
export function matchesFacts(
  program: Program,
  state: State,
  all: readonly Fact[],
  none: readonly Fact[] = [],
): boolean {
  const matches = (user: number) =>
    all.every((fact) => isTrue(program, state, fact, user)) &&
    !none.some((fact) => isTrue(program, state, fact, user));
  return program.users.length === 0 ? matches(NO_USER) : program.users.some((_, user) => matches(user));
}

/** Lists the broken promises among those that must hold at every moment. */
export const listBrokenInvariants = (program: Program, state: State): Property[] =>
  program.design.promises.filter((promise) => {
    if ('never' in promise) return matchesFacts(program, state, promise.never);
    if (!('atMost' in promise)) return false;
    const { effect, each, atMost } = promise;
    return state.effects.some(({ user }) => countEffects(state, effect, each ? user : undefined) > atMost);
  });

/** Whether every request and message has been dealt with. */
export const isFinished = ({ users, messages }: State): boolean =>
  messages.length === 0 && users.every(({ phase }) => phase === 'done');

/** Lists the properties that are broken if a run ends in this state, after this many failures. */
export function listBrokenAtEnd(program: Program, state: State, failures: number): Property[] {
  const { users } = state;
  if (!isFinished(state)) return ['completion'];
  const needsOk = program.promisesSuccess && failures === 0 && users.length > 0;
  if (needsOk && users.every(({ told }) => told !== 'ok')) return ['success'];
  return listUnmetPromises(program, state);
}

const listUnmetPromises = (program: Program, state: State) =>
  program.design.promises
    .filter((promise) => 'then' in promise || 'forbid' in promise)
    .filter((promise) =>
      'forbid' in promise
        ? matchesFacts(program, state, promise.forbid)
        : matchesFacts(program, state, promise.if ?? [], promise.then),
    );

/** Lists the promises that are broken if only an expiry can still change this state. */
export const listBrokenBeforeExpiry = (program: Program, state: State): Property[] =>
  listUnmetPromises(program, state).filter(({ promptly }) => promptly);

/** Lists what a promise speaks of. */
export function listFacts(promise: DesignPromise): readonly Fact[] {
  if ('atMost' in promise) return [{ effect: promise.effect }];
  if ('never' in promise) return promise.never;
  if ('forbid' in promise) return promise.forbid;
  return 'possible' in promise ? promise.possible : [...(promise.if ?? []), ...promise.then];
}

/** Lists the items that a fact speaks of. */
export function listFactItems(fact: Fact): string[] {
  if ('unsaved' in fact) return [fact.unsaved];
  if ('duplicated' in fact) return [fact.duplicated];
  if (!('item' in fact)) return [];
  const side = getSide(fact);
  return typeof side === 'object' && 'item' in side ? [fact.item, side.item] : [fact.item];
}
