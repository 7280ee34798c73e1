/** Judges one state against a design's promises. The search decides which states are endings. */

import { getSlot, type Item, NO_USER, type Program } from './program';
import type { DesignPromise, Fact } from './schema';
import { countEffects, type State, satisfies, type Value } from './state';

/**
 * A stated promise, or one of the two that every design makes.
 * `completion`: every request and message is dealt with in the end.
 * `success`: without failures, a user is told ok.
 */
export type Property = DesignPromise | 'completion' | 'success';

/** Of an item per key, this returns the row of the user's newest key that has one. */
function lookUp({ items }: Program, { rows, users }: State, name: string, user: number): Value {
  for (let key = users[user]?.key ?? 0; key >= 0; key--) {
    const row = rows[getSlot(items.get(name) as Item, { user, key })];
    if (row) return row.value;
  }
  return null;
}

function isTrue(program: Program, state: State, fact: Fact, defaultUser: number): boolean {
  const user = fact.user ? program.users.findIndex(({ name }) => name === fact.user) : defaultUser;
  if ('told' in fact) return state.users[user]?.told === fact.told;
  if ('effect' in fact) return [user, NO_USER].some((owner) => countEffects(state, fact.effect, owner) > 0);
  return satisfies(lookUp(program, state, fact.item, user), fact, (side) =>
    typeof side === 'object' ? lookUp(program, state, side.item, user) : side,
  );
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

/** Lists the properties that are broken if a run ends in this state, after this many failures. */
export function listBrokenAtEnd(program: Program, state: State, failures: number): Property[] {
  const { users, messages } = state;
  // Other promises are about a run that has finished.
  if (messages.length > 0 || users.some(({ phase }) => phase !== 'done')) return ['completion'];
  if (failures === 0 && users.length > 0 && users.every(({ told }) => told !== 'ok')) return ['success'];
  return listUnmetPromises(program, state);
}

const listUnmetPromises = (program: Program, state: State) =>
  program.design.promises
    .filter((promise) => 'then' in promise)
    .filter((promise) => matchesFacts(program, state, promise.if ?? [], promise.then));

/** Lists the promises that are broken if only an expiry can still change this state. */
export const listBrokenBeforeExpiry = (program: Program, state: State): Property[] =>
  listUnmetPromises(program, state).filter(({ promptly }) => promptly);

/** Lists what a promise speaks of. */
export function listFacts(promise: DesignPromise): readonly Fact[] {
  if ('atMost' in promise) return [{ effect: promise.effect }];
  if ('never' in promise) return promise.never;
  return 'possible' in promise ? promise.possible : [...(promise.if ?? []), ...promise.then];
}
