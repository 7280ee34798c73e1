/**
 * Decides which final states are problems. A state is expected if serving some of the users one after another could
 * have left it, in an order that respects who was told ok first. Any other is a problem, so none needs a promise.
 */

import { isReservedValue } from '../compile-flow';
import { listExpiries } from '../moves';
import { NO_USER, type Program, type Slot } from '../program';
import {
  isFinished,
  listBrokenAtEnd,
  listBrokenBeforeExpiry,
  listBrokenInvariants,
  listFactItems,
  listFacts,
  lookUp,
  matchesFacts,
  type Property,
} from '../promises';
import type { Answer, Fact } from '../schema';
import type { State } from '../state';
import { type Ending, getViolationKey } from './endings';
import { type FactReader, isUnsure, type View } from './fact-reader';

/**
 * Worst first. `broken` breaks a promise. `unexpected` differs from every good day. `minor` differs only in a refusal
 * that leaves no trace, a token or a lease.
 */
export const SEVERITIES = ['broken', 'unexpected', 'minor'] as const;
export type Severity = (typeof SEVERITIES)[number];

/** What is wrong with one ending. Findings with the same key are one problem, also before and after an edit. */
export interface Finding {
  readonly key: string;
  readonly severity: Severity;
  /** All that a minor one differs in. */
  readonly difference?: 'refusal' | 'lease' | 'token';
  readonly ending: Ending;
  readonly view: View;
  /** The few facts that set it apart. Empty if it breaks a promise. */
  readonly pattern: readonly Fact[];
  /** The promise that it breaks, or else one that would rule it out. */
  readonly property: Property;
}

/** Of more rows that may vanish, only one or all are expected to. */
const MAX_COMBINED_ROWS = 4;

/** Starts with the empty subset. */
const listSubsets = (slots: readonly number[]): number[][] =>
  slots.reduce<number[][]>((subsets, slot) => subsets.flatMap((subset) => [subset, [...subset, slot]]), [[]]);

/** Lists the properties that a run without failures breaks if it ends in this state. */
const listBroken = (program: Program, state: State): Property[] => [
  ...listBrokenInvariants(program, state),
  ...listBrokenBeforeExpiry(program, state),
  ...(listExpiries(state).length === 0 ? listBrokenAtEnd(program, state, 0) : []),
];

export const breaksPromise = (program: Program, state: State): boolean =>
  listBroken(program, state).length > 0;

/** Lists the items and calls that a fact is about. All answers are one subject. */
function listSubjects(fact: Fact): string[] {
  if ('told' in fact) return ['answers'];
  return 'effect' in fact ? [`call ${fact.effect}`] : listFactItems(fact).map((item) => `item ${item}`);
}

/** Leaves out the facts that are about the same item, call or answers as one of `named`. */
export function omitSubjects(facts: readonly Fact[], named: readonly Fact[]): Fact[] {
  const subjects = named.flatMap(listSubjects);
  return facts.filter((fact) => !listSubjects(fact).some((subject) => subjects.includes(subject)));
}

/** Returns a view in which the users who weren't served were refused. */
function refuseUnserved(view: View): View {
  const users = view.state.users.map((user) =>
    user.phase === 'new' ? { ...user, told: 'refused' as const } : user,
  );
  return { ...view, state: { ...view.state, users } };
}

export class EndingClassifier {
  private readonly expected: readonly View[];
  private readonly goodDays: readonly State[];
  /** What all good days break. It doesn't explain why an ending differs from them. */
  private readonly alwaysBroken: readonly Property[];

  constructor(
    private readonly reader: FactReader,
    serialStates: readonly State[],
  ) {
    this.expected = serialStates
      .flatMap((state) => reader.listViews(state))
      .flatMap((view) => this.listDecays(view));
    this.goodDays = serialStates.filter(({ users }) => users.every(({ phase }) => phase !== 'new'));
    this.alwaysBroken = this.goodDays
      .map((state) => listBroken(reader.program, state))
      .reduce((shared, broken) => shared.filter((property) => broken.includes(property)));
  }

  /** Returns a finding for each promise that an ending breaks, and for all else that is unexpected in it. */
  classify(ending: Ending): Finding[] {
    const { reader, alwaysBroken } = this;
    const { state, broken, isExample } = ending;
    const violations = broken.map((property) => this.classifyViolation(ending, property));
    if (isExample || (!isFinished(state) && !alwaysBroken.includes('completion'))) return violations;
    const invariants = listBrokenInvariants(reader.program, state);
    const named = [...broken, ...invariants].flatMap((property) =>
      typeof property === 'string' || alwaysBroken.includes(property) ? [] : listFacts(property),
    );
    return [
      ...violations,
      ...invariants.map((property) => this.classifyViolation(ending, property)),
      ...reader.listViews(state).flatMap((view) => this.classifyRest(view, ending, named)),
    ];
  }

  /** Finds what is unexpected in a view, apart from the subjects that other findings have named. */
  private classifyRest(view: View, ending: Ending, named: readonly Fact[]): Finding[] {
    const facts = omitSubjects(this.listUnexcusedFacts(view, ending), named);
    const finding = this.classifyView(view, ending, facts);
    if (!finding || finding.severity === 'minor') return finding && named.length === 0 ? [finding] : [];
    const { pattern } = finding;
    // If two users both win, or swap places, every row and call of theirs shows it again.
    const users = pattern.flatMap((fact) =>
      [fact.user ?? [], 'askedAfter' in fact ? fact.askedAfter : []].flat(),
    );
    const isSymptom = named.length > 0 && new Set(users).size > 1;
    const hasProgress = omitSubjects(facts, pattern).length < facts.length;
    const rest = hasProgress ? this.classifyRest(view, ending, [...named, ...pattern]) : [];
    return isSymptom ? rest : [finding, ...rest];
  }

  /** Finds what is unlikely to be meant even on a good day: a stale copy, or a repeated call. */
  classifyGoodDay(ending: Ending): Finding[] {
    const { reader } = this;
    const findOddity = (clue: Fact): Fact[] | undefined => {
      if ('effect' in clue && clue.times === 'more than once') return [clue];
      if (!('item' in clue) || listFactItems(clue).length < 2) return undefined;
      const { isNot: original, ...row } = clue;
      const present = { ...row, is: 'present' };
      const isEverEqual = this.expected.some((view) =>
        reader.matches(view, [present, { ...row, is: original }]),
      );
      return isEverEqual ? [clue, present] : undefined;
    };
    return reader.listViews(ending.state).flatMap((view) => {
      const pattern = reader.listClues(view, reader.listFacts(view)).map(findOddity).find(Boolean);
      return pattern ? this.createFinding('unexpected', ending, view, pattern) : [];
    });
  }

  /** Returns the good day that is most like a view: in the users' order, then in their answers, then in the rest. */
  findNearestGoodDay(view: View, pattern: readonly Fact[]): View {
    const { reader } = this;
    const facts = reader.listFacts(view);
    const criteria = [reader.listOrder(view), facts.filter((fact) => 'told' in fact), pattern, facts];
    let days = this.goodDays.map((state) => ({ state, user: view.user }));
    for (const wanted of criteria) {
      const scores = days.map((day) => wanted.filter((fact) => reader.isTrue(day, fact)).length);
      days = days.filter((_, i) => scores[i] === Math.max(...scores));
    }
    return days[0] as View;
  }

  private classifyViolation(ending: Ending, property: Property): Finding {
    const views = this.reader.listViews(ending.state);
    const facts = typeof property === 'string' ? [] : listFacts(property);
    const view = views.find((each) => this.reader.matches(each, facts)) ?? (views[0] as View);
    const isProhibition = typeof property === 'object' && 'forbid' in property;
    const key = isProhibition
      ? this.getKey(view, facts, property.promptly)
      : getViolationKey(property, ending.state);
    return { key, severity: 'broken', ending, view, pattern: [], property };
  }

  private classifyView(view: View, ending: Ending, facts: readonly Fact[]): Finding | undefined {
    const { reader } = this;
    const order = reader.listOrder(view);
    const comparable = this.listComparable(view, facts);
    const isAmong = (others: readonly View[], wanted: readonly Fact[]) =>
      others.some((other) => reader.matches(other, wanted));
    if (isAmong(comparable, [...order, ...facts])) return undefined;
    // An order whose own good day breaks a promise can't be the standard.
    if (isAmong(comparable, facts) && breaksPromise(reader.program, this.findNearestGoodDay(view, []).state))
      return undefined;

    // A refusal, token or lease is the title only if nothing worse has happened.
    const lenient = [...comparable, ...comparable.map(refuseUnserved)];
    const essentials = facts.filter((fact) => !listFactItems(fact).some((item) => reader.isGuard(item)));
    const expiring = reader.listStored({ state: view.state, user: NO_USER }, true);
    if (isAmong(lenient, [...order, ...essentials])) {
      const isRefusal = isAmong(lenient, [...order, ...facts]);
      const pattern = this.findPattern(view, facts, isRefusal ? comparable : lenient);
      const guard = expiring.some((item) => reader.isLease(item)) ? 'lease' : 'token';
      const difference = isRefusal ? 'refusal' : guard;
      return { ...this.createFinding('minor', ending, view, pattern), key: difference, difference };
    }

    const pattern = this.findPattern(view, essentials, lenient);
    const isWaitingForLease = ending.isBeforeExpiry && expiring.every((item) => reader.isLease(item));
    // What follows the expiry is an ending of its own.
    if (isWaitingForLease)
      return { ...this.createFinding('minor', ending, view, pattern), key: 'lease', difference: 'lease' };
    return this.createFinding('unexpected', ending, view, pattern);
  }

  private createFinding(severity: Severity, ending: Ending, view: View, pattern: readonly Fact[]): Finding {
    const { isBeforeExpiry } = ending;
    const { users } = this.reader.program;
    const user = users.length > 1 && users[view.user]?.name;
    const forbid = [...this.generalize(user ? pattern.map((fact) => ({ ...fact, user })) : pattern)];
    const property = { forbid, ...(isBeforeExpiry && { promptly: true }) };
    return { key: this.getKey(view, forbid, isBeforeExpiry), severity, ending, view, pattern, property };
  }

  /** A failure excuses an error or silence. Without one, only an error from a Reply card is intended. */
  private listUnexcusedFacts(view: View, { failures, moves }: Ending): Fact[] {
    const isExcused = (told: Answer) =>
      failures > 0 ? isUnsure(told) : told === 'error' && !moves.some(({ kind }) => kind === 'deadlock');
    return this.reader.listFacts(view).filter((fact) => !('told' in fact && isExcused(fact.told)));
  }

  /** Lists the expected views that could excuse this one. */
  private listComparable(view: View, facts: readonly Fact[]): View[] {
    const { reader } = this;
    // In a serial run, a user who isn't served has no answer. That excuses no silence without a failure.
    const isSilent = facts.some((fact) => 'told' in fact && fact.told === 'nothing');
    const isServed = (other: View) =>
      reader.listOwners(other).every(([user]) => other.state.users[user]?.phase !== 'new');
    // A row that is expected until it expires is not expected for ever.
    const expiring = reader.listStored(view, true);
    const permanent = reader.listStored(view, false).filter((item) => !expiring.includes(item));
    return this.expected
      .filter((other) => other.user === view.user && (!isSilent || isServed(other)))
      .filter((other) => !reader.listStored(other, true).some((item) => permanent.includes(item)));
  }

  /** Lists a view with what becomes of it when some of its cached copies and expiring rows vanish. */
  private listDecays(view: View): View[] {
    const { reader } = this;
    const { rows } = view.state;
    const expiring = [...rows.keys()].filter((slot) => rows[slot]?.expires);
    const copies = [...rows.keys()].filter((slot) => {
      const { name } = (reader.program.slots[slot] as Slot).item;
      return rows[slot] && reader.isCachedCopy(name);
    });
    const all = [...new Set([...expiring, ...copies])];
    const losses =
      all.length <= MAX_COMBINED_ROWS
        ? listSubsets(all).slice(1)
        : [...all.map((slot) => [slot]), all, expiring];
    const lose = (slots: number[]) => rows.map((row, slot) => (slots.includes(slot) ? null : row));
    return [
      view,
      ...losses.map((slots) => ({
        ...view,
        state: { ...view.state, rows: lose(slots), expiredSlots: slots },
      })),
    ];
  }

  /** Returns a minimal set of a view's facts that none of `others` has in full. It has the users' order only if it must. */
  private findPattern(view: View, facts: readonly Fact[], others: readonly View[]): Fact[] {
    const { reader } = this;
    const needsOrder = others.some((other) => reader.matches(other, facts));
    const clues = reader.listClues(view, needsOrder ? [...reader.listOrder(view), ...facts] : facts);
    const differences = others.map((other) => new Set(clues.filter((clue) => !reader.isTrue(other, clue))));
    const pattern: Fact[] = [];
    for (const clue of clues) {
      if (differences.some((left) => left.size === 1 && left.has(clue))) pattern.unshift(clue);
      else for (const left of differences) left.delete(clue);
    }
    return pattern.length > 0 ? pattern : [...facts];
  }

  /** Drops the name from a pattern about one user, if it would be just as unexpected for any other. */
  private generalize(pattern: readonly Fact[]): readonly Fact[] {
    const names = new Set(pattern.flatMap(({ user }) => user ?? []));
    if (names.size !== 1 || pattern.some((fact) => 'askedAfter' in fact)) return pattern;
    const general = pattern.map(({ user: _, ...fact }) => fact);
    return this.expected.some(({ state }) => matchesFacts(this.reader.program, state, general))
      ? pattern
      : general;
  }

  /** A counter that is one too high has the same cause as one that is two too high, but not as one that is too low. */
  private getKey(view: View, pattern: readonly Fact[], isBeforeExpiry = false): string {
    const { program, roles } = this.reader;
    const blur = (fact: Fact): Fact => {
      if (!('item' in fact) || isReservedValue(fact.is) || listFactItems(fact).length > 1) return fact;
      if (fact.is === undefined && typeof fact.isNot !== 'object') return fact;
      const role = roles.get(fact.item);
      if (role?.holdsUserValue && !role.item.per) return { item: fact.item, is: 'a value' };
      if (typeof fact.is !== 'number') return fact;
      const user = fact.user
        ? program.users.findIndex(({ name }) => name === fact.user)
        : Math.max(0, view.user);
      const expected = lookUp(program, this.findNearestGoodDay(view, []).state, fact.item, user);
      return { ...fact, is: fact.is > Number(expected) ? 'high' : 'low' };
    };
    return `${this.reader.getMirrorKey(pattern.map(blur))}${isBeforeExpiry ? ' before an expiry' : ''}`;
  }
}
