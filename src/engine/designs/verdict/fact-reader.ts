/** Turns a final state into facts. */

import { getOperand } from '../compile-flow';
import { formatFact } from '../format-design';
import { NO_USER, type Program } from '../program';
import { getTimes, isTrue, lookUp } from '../promises';
import type { Answer, Fact } from '../schema';
import type { State } from '../state';
import { getItemRoles, type ItemRole } from './item-roles';

/** One user's part of a state. With `NO_USER` it is the whole state, and its facts name their users. */
export interface View {
  readonly state: State;
  readonly user: number;
}

/** After these answers, a user can't know whether the request took effect. */
export const isUnsure = (told: Answer): boolean => told === 'error' || told === 'nothing';

export class FactReader {
  readonly roles: ReadonlyMap<string, ItemRole>;
  /** Users who do the same and share nothing are looked at one by one, or every pair of their endings would be another. */
  private readonly areUsersApart: boolean;
  private readonly relevantRoles: readonly ItemRole[];
  /** The items that a good day leaves to expire. It matters whether they were ever saved. */
  private readonly expiringItems: ReadonlySet<string>;
  private readonly calls: readonly string[];
  readonly ownerlessCalls: readonly string[];
  /** The calls that the users of a flow make in some run, by that flow. */
  private readonly callsByFlow: ReadonlyMap<string, ReadonlySet<string>>;

  /** The two lists have all states that it will read. */
  constructor(
    readonly program: Program,
    serialStates: readonly State[],
    finalStates: readonly State[],
  ) {
    const { users, steps, flows, design } = program;
    this.roles = getItemRoles(program);
    const findFirstChange = ({ item }: ItemRole) =>
      steps.findIndex((step) => step.kind === 'statement' && step.item === item && !('read' in step.card));
    const roles = [...this.roles.values()].sort((a, b) => findFirstChange(a) - findFirstChange(b));
    this.relevantRoles = roles.filter(
      ({ item, isChanged }) =>
        (isChanged || (this.isCached(item.name) && item.start !== undefined)) &&
        !design.items?.[item.name]?.ignored,
    );
    this.expiringItems = new Set(
      serialStates
        .flatMap((state) => this.listStored({ state, user: NO_USER }, true))
        .filter((item) => !this.isCachedCopy(item)),
    );
    this.calls = [...new Set(steps.flatMap(({ card }) => ('call' in card ? card.call : [])))];
    const effects = [...serialStates, ...finalStates].flatMap((state) => state.effects);
    this.ownerlessCalls = this.calls.filter((call) => {
      const made = effects.filter(({ name }) => name === call);
      return made.length > 0 && made.every(({ user }) => user === NO_USER);
    });

    this.callsByFlow = new Map(
      users.map(({ asks }) => [
        asks,
        new Set(effects.filter(({ user }) => users[user]?.asks === asks).map(({ name }) => name)),
      ]),
    );

    const tests = flows.flatMap(({ code }) => code.filter((instruction) => instruction.kind === 'branch'));
    const dependsOnValue = tests.some(({ card }) => {
      const side = getOperand(card);
      return (
        typeof side === 'object' ||
        (this.roles.get(card.if)?.holdsUserValue && side !== 'missing' && side !== 'present')
      );
    });
    const sharesNothing =
      roles.every(({ item, isChanged }) => item.per || !isChanged) &&
      effects.every(({ user }) => user !== NO_USER);
    const isOneFlow = new Set(users.map(({ asks }) => asks)).size === 1;
    this.areUsersApart = users.length === 1 || (isOneFlow && sharesNothing && !dependsOnValue);
  }

  /** A row that a good day keeps, such as a seat's hold, is a result, although it is taken like a lock. */
  isLease(item: string): boolean {
    return Boolean(this.roles.get(item)?.isLease) && !this.expiringItems.has(item);
  }

  /** Whether an item is a lease or a token, and so only guards other work. */
  isGuard(item: string): boolean {
    return this.isLease(item) || Boolean(this.roles.get(item)?.isToken);
  }

  isCachedCopy(item: string): boolean {
    return Boolean(this.roles.get(item)?.isCachedCopy);
  }

  /** Whether a fact is about a call that only the users of another flow make. */
  isTrivial(fact: Fact): boolean {
    const user = this.program.users.find(({ name }) => name === fact.user);
    if (!user || !('effect' in fact) || fact.times !== 'never') return false;
    const isMade = [...this.callsByFlow.values()].some((calls) => calls.has(fact.effect));
    return isMade && !this.callsByFlow.get(user.asks)?.has(fact.effect);
  }

  private isCached(item: string): boolean {
    const { design, items } = this.program;
    return design.parts[items.get(item)?.store ?? ''] === 'cache';
  }

  listViews(state: State): View[] {
    return this.areUsersApart ? state.users.map((_, user) => ({ state, user })) : [{ state, user: NO_USER }];
  }

  /** Lists the users of a view, each with the field by which its facts name them. */
  listOwners(view: View): [user: number, naming: { user?: string }][] {
    if (view.user !== NO_USER) return [[view.user, {}]];
    return this.program.users.map(({ name }, user) => [user, { user: name }]);
  }

  /** Lists the items of which a view has a row that expires, or else a row that doesn't. */
  listStored({ state, user }: View, expires: boolean): string[] {
    const slots = this.program.slots.filter(
      (slot, i) =>
        state.rows[i]?.expires === expires && (user === NO_USER || !slot.item.per || slot.user === user),
    );
    return [...new Set(slots.map(({ item }) => item.name))];
  }

  isTrue({ state, user }: View, fact: Fact): boolean {
    return isTrue(this.program, state, fact, user);
  }

  matches(view: View, facts: readonly Fact[]): boolean {
    return facts.every((fact) => this.isTrue(view, fact));
  }

  /** Lists who asked after whom was told ok. */
  listOrder({ state }: View): Fact[] {
    const names = this.program.users.map(({ name }) => name);
    return state.users.flatMap(({ askedAfter = [] }, user) =>
      askedAfter.map((other) => ({ askedAfter: names[other] as string, user: names[user] })),
    );
  }

  /** Lists all that a view consists of: answers, calls and rows. */
  listFacts(view: View): Fact[] {
    const { program } = this;
    const { state } = view;
    const owners = this.listOwners(view);
    const shared: typeof owners = [[view.user, {}]];
    const answers = owners.map(
      ([user, naming]): Fact => ({ told: state.users[user]?.told as Answer, ...naming }),
    );
    const effects = this.calls.flatMap((effect) =>
      (this.ownerlessCalls.includes(effect) || owners.length === 0 ? shared : owners).map(
        ([user, naming]): Fact => ({ effect, times: getTimes(state, effect, user), ...naming }),
      ),
    );
    const rows = this.relevantRoles.flatMap(({ item: { name: item, per }, isFlag, holdsUserValue }) =>
      (per ? owners : shared).flatMap(([user, naming]): Fact[] => {
        const own: Fact = { item, is: { request: true }, ...naming };
        const duplicated: Fact = { duplicated: item, ...naming };
        const value = lookUp(program, state, item, user);
        const unsaved: Fact = { unsaved: item, ...naming };
        if (this.expiringItems.has(item) && this.isTrue(view, unsaved)) return [unsaved];
        if (value === null) return [{ item, is: 'missing', ...naming }];
        const isOwn = per && holdsUserValue && this.isTrue(view, own);
        const row = isOwn ? own : { item, is: isFlag ? 'present' : value, ...naming };
        return this.isTrue(view, duplicated) ? [row, duplicated] : [row];
      }),
    );
    return [...answers, ...effects, ...rows];
  }

  /** Adds the more general facts that follow from a view's `facts`. Those that make the best title come last. */
  listClues(view: View, facts: readonly Fact[]): Fact[] {
    const rows = facts.filter((fact) => 'item' in fact).reverse();
    const effects = facts.filter((fact) => 'effect' in fact).reverse();
    const present = rows.filter(({ is }) => is !== 'missing');
    const ownership = present
      .filter(({ item, user }) => !user && this.roles.get(item)?.holdsUserValue)
      .flatMap(({ item }) =>
        this.listOwners(view).flatMap(([, naming]): Fact[] => [
          { item, is: { request: true }, ...naming },
          { item, isNot: { request: true }, ...naming },
        ]),
      );
    const mismatches = present.flatMap(({ is: _, ...row }) =>
      (this.roles.get(row.item) as ItemRole).originals
        .filter((item) => row.user || view.user !== NO_USER || !this.program.items.get(item)?.per)
        .map((item): Fact => ({ ...row, isNot: { item } })),
    );
    const clues = [
      ...present,
      ...ownership,
      ...effects.filter(({ times }) => times === 'once'),
      // Work that is half done is best named by its last row that exists, and its first one that doesn't.
      ...present.toReversed().map((row) => ({ ...row, is: 'present' })),
      ...rows.filter(({ is }) => is === 'missing'),
      ...facts.filter((fact) => 'unsaved' in fact),
      ...mismatches,
      ...facts.filter((fact) => 'told' in fact).reverse(),
      ...effects.map(({ times, ...effect }) => (times === 'never' ? { ...effect, times } : effect)),
      ...facts.filter((fact) => 'duplicated' in fact),
      ...effects.filter(({ times }) => times === 'more than once'),
      ...facts.filter((fact) => 'askedAfter' in fact),
    ];
    return clues.filter((fact) => this.isTrue(view, fact));
  }

  /** Returns a text that is the same for facts that differ only in which of two similar users they are about. */
  getMirrorKey(facts: readonly Fact[]): string {
    const { users } = this.program;
    const owned = facts.map((fact): Fact => {
      if ('askedAfter' in fact) return { ...fact, askedAfter: 'another' };
      if (!('item' in fact) || fact.user || !this.roles.get(fact.item)?.holdsUserValue) return fact;
      const [owner, another] = users.filter(({ value = 1 }) => value === fact.is);
      return owner && !another ? { item: fact.item, is: { request: true }, user: owner.name } : fact;
    });
    const describe = (name?: string) =>
      owned
        .filter(({ user }) => user === name)
        .map((fact) => formatFact({ ...fact, user: undefined }))
        .sort();
    return JSON.stringify([describe(), users.map(({ name, asks }) => [asks, describe(name)]).sort()]);
  }
}
