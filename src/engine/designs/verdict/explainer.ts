/** Puts a final state into words, beside the good day that is most like it. */

import { formatList, formatTimes } from '#/engine/text';
import type { ValueFormat } from '../describe-step';
import { ANSWER_TEXTS, formatFact, formatProperty } from '../format-design';
import { NO_USER, type Program } from '../program';
import {
  getTimes,
  listBrokenInvariants,
  listFactItems,
  listFacts,
  lookUp,
  matchesFacts,
  type Property,
} from '../promises';
import type { Answer, Fact } from '../schema';
import { countEffects, type State } from '../state';
import type { FactReader, View } from './fact-reader';
import { getItemRoles, type ItemRole, listSenders } from './item-roles';
import type { Run } from './serial-runs';

type ItemFact = Extract<Fact, { item: string }>;

export interface Wording {
  readonly title: string;
  /** Only the part of the title that is wrong. */
  readonly summary: string;
}

/** Words for one final state, with the test of whether they also fit another. */
export interface Claim extends Wording {
  readonly isTrue: (state: State) => boolean;
  /** Tests only the summary, if the rest of the title is mere context. */
  readonly hasHarm?: (state: State) => boolean;
}

const CALL_TEXTS = {
  never: 'never happened',
  once: 'happened once',
  'more than once': 'happened more than once',
};

const SHARED_ANSWERS: Readonly<Record<Answer, (all: string) => string>> = {
  ok: (all) => `were ${all} told ok`,
  refused: (all) => `were ${all} refused`,
  error: (all) => `${all} saw an error`,
  nothing: (all) => `${all} have no answer`,
};

const EXPECTED_ANSWERS: Readonly<Record<Answer, string>> = {
  ok: 'succeed',
  refused: 'be refused',
  error: 'get an error',
  nothing: 'get no answer',
};

/** Words a value with the user who sent it, such as "2 (Bob’s)", unless it could have come from elsewhere. @sideTools */
export function createValueFormat(program: Program): ValueFormat {
  const roles = getItemRoles(program);
  const senders = listSenders(program);
  const starts = [...roles.values()].filter((role) => role.holdsUserValue).map(({ item }) => item.start);
  return (name, value) => {
    const text = typeof value === 'string' ? `“${value}”` : String(value);
    const [owner, another] = senders.filter((user) => (user.value ?? 1) === value);
    const isOwned = roles.get(name)?.holdsUserValue && !another && !starts.some((start) => start === value);
    return owner && isOwned && program.users.length > 1 ? `${text} (${owner.name}’s)` : text;
  };
}

/** Whether two facts say the same of different users. A user's own value is never the same. */
const isMirror = (a: Fact, b: Fact): boolean =>
  a.user !== b.user &&
  !('askedAfter' in a) &&
  !('item' in a && (a.is === undefined || typeof a.is === 'object')) &&
  formatFact({ ...a, user: undefined }) === formatFact({ ...b, user: undefined });

const say = (title: string, isTrue: Claim['isTrue']): Claim => ({ title, summary: title, isTrue });

const formatExcess = ({ effect, atMost }: { effect: string; atMost: number }): string =>
  `“${effect}” happened${atMost > 0 ? ` more than ${formatTimes(atMost)}` : ''}`;

const hasMessage = ({ messages }: State, queue: string): boolean =>
  messages.some((message) => message.queue === queue);

const isComparison = (fact: Fact) => listFactItems(fact).length > 1;

export class Explainer {
  private readonly program: Program;
  private readonly formatValue: ValueFormat;

  constructor(private readonly reader: FactReader) {
    this.program = reader.program;
    this.formatValue = createValueFormat(reader.program);
  }

  /** Says what the users saw. Empty if none has asked. */
  describeAnswers({ state, moves }: Run): string {
    const answers = state.users.flatMap(({ phase, told }, user) => {
      const text = phase === 'waiting' ? 'is still waiting' : ANSWER_TEXTS[told];
      const tries = moves.filter((move) => move.kind === 'request' && move.user === user).length;
      const hasGivenUp = moves.some((move) => move.kind === 'give up' && move.user === user);
      const story = `${text}${tries > 1 ? ' after a retry' : ''}${hasGivenUp ? ', and gave up' : ''}`;
      return phase === 'new' ? [] : `${this.program.users[user]?.name} ${story}.`;
    });
    return answers.join(' ');
  }

  /** Lists what is left in outside services, stores and queues. */
  describeState(state: State): string[] {
    const view = { state, user: NO_USER };
    const facts = this.listNotableFacts(view).filter((fact) => !('told' in fact));
    const messages = state.messages.map(({ queue }) => `a message is still in ${queue}`);
    return [...new Set([...facts.map((fact) => this.format(fact, view)), ...messages])];
  }

  /** Lists what a good day leaves that a state doesn't have. */
  describeDifference(state: State, goodDay: State): string[] {
    const [view, good] = [
      { state, user: NO_USER },
      { state: goodDay, user: NO_USER },
    ];
    const facts = this.listNotableFacts(view).filter((fact) => !this.reader.isTrue(good, fact));
    return [...new Set(facts.map((fact) => this.format(fact, good)))];
  }

  /** Words the facts that set a view apart: first those that a good day has too, and then those that it doesn't. */
  describePattern(view: View, pattern: readonly Fact[], good: View): Claim {
    const differing = pattern.filter((fact) => isComparison(fact) || !this.reader.isTrue(good, fact));
    // A promise may forbid the good day itself.
    const wrong = differing.length > 0 ? differing : pattern.filter((fact) => !('told' in fact));
    if (wrong.length === 0) return say(this.formatAll(pattern, view), this.createTest(pattern, view));
    const context = pattern.filter((fact) => !wrong.includes(fact));
    return this.contrast(view, context, wrong, good);
  }

  /** Says what is wrong in a state that breaks a property. */
  describeViolation(state: State, property: Property, goodDay: State): Claim {
    const { program } = this;
    const { users } = program;
    if (property === 'success')
      return say('No user is told ok', (other) => other.users.every(({ told }) => told !== 'ok'));
    if (property === 'completion') {
      const queues = [...new Set(state.messages.map(({ queue }) => queue))];
      if (queues.length > 0)
        return say(`A message stays in ${formatList(queues)} for ever`, (other) =>
          queues.every((queue) => hasMessage(other, queue)),
        );
      const user = state.users.findIndex(({ phase }) => phase !== 'done');
      return say(`${users[user]?.name} retries for ever`, (other) => other.users[user]?.phase !== 'done');
    }
    if ('possible' in property)
      return say(
        `Without failures, no run ends so that ${formatList(property.possible.map(formatFact))}`,
        () => true,
      );
    if ('atMost' in property) {
      const exceeds = (other: State, user?: number) =>
        countEffects(other, property.effect, user) > property.atMost;
      const owner = users.length > 1 ? users.findIndex((_, user) => exceeds(state, user)) : NO_USER;
      return say(formatExcess(property) + this.formatOwner(owner), (other) =>
        exceeds(other, owner === NO_USER ? undefined : owner),
      );
    }
    const all = 'then' in property ? (property.if ?? []) : listFacts(property);
    const none = 'then' in property ? property.then : [];
    const user = users.findIndex((_, index) => {
      const holds = (fact: Fact) => this.reader.isTrue({ state, user: index }, fact);
      return all.every(holds) && !none.some(holds);
    });
    const [view, good] = [
      { state, user },
      { state: goodDay, user },
    ];
    return none.length > 0 ? this.contrast(view, all, none, good) : this.describePattern(view, all, good);
  }

  /** Says that a property is broken, but not for which user or with which values. Undefined if `describeViolation` names none. */
  describeAnyViolation(state: State, property: Property): Claim | undefined {
    if (property === 'completion') {
      const queue = state.messages[0]?.queue;
      if (queue) return say(`A message stays in ${queue} for ever`, (other) => hasMessage(other, queue));
      return say('A user retries for ever', ({ users }) => users.some(({ phase }) => phase !== 'done'));
    }
    if (property === 'success' || 'possible' in property) return undefined;
    if ('atMost' in property)
      return say(formatExcess(property), (other) =>
        listBrokenInvariants(this.program, other).includes(property),
      );
    const [all, none] = 'then' in property ? [property.if ?? [], property.then] : [listFacts(property), []];
    return {
      title: `This promise breaks: ${formatProperty(property).slice(0, -1)}`,
      summary: 'a broken promise',
      isTrue: (other) => matchesFacts(this.program, other, all, none),
    };
  }

  private listNotableFacts(view: View): Fact[] {
    return this.reader
      .listFacts(view)
      .filter((fact) => !this.reader.isTrivial(fact))
      .filter((fact) => view.state.users[this.getUser(fact, view)]?.phase !== 'new');
  }

  private contrast(view: View, context: readonly Fact[], wrong: readonly Fact[], good: View): Claim {
    // A comparison states both of its items, and a wrong item needn't be stated twice.
    const isCovered = (fact: Fact, others: readonly Fact[]) =>
      'item' in fact && others.some((other) => other !== fact && this.mentions(other, fact, view));
    const harms = wrong
      .filter((fact) => !('told' in fact))
      .filter((fact) => isComparison(fact) || !isCovered(fact, wrong.filter(isComparison)));
    if (harms.length === 0) return this.describeWrongAnswer(view, context, wrong, good);
    const winners = [...context, ...wrong].filter(
      (fact) => 'told' in fact && fact.told === 'ok' && this.reader.isTrue(view, fact),
    );
    const extra = winners.filter((fact) => wrong.includes(fact));
    if (extra.length === 1 && winners.length > 1 && harms.every((fact) => 'item' in fact))
      return this.describeWrongAnswer(
        view,
        winners.filter((fact) => !extra.includes(fact)),
        extra,
        good,
      );

    // If a good day gives something to either user, the harm is that both have it, or neither.
    const mirrors = harms.flatMap((harm) => this.listMirrors(harm, view, good));
    const isBystander = (fact: Fact) =>
      mirrors.some(
        (mirror) => mirror.user === fact.user && ('told' in fact || formatFact(mirror) === formatFact(fact)),
      );
    const summary =
      mirrors.length > 0
        ? this.formatAll([...mirrors, ...harms], view)
        : formatList([...new Set(harms.map((fact) => this.formatHarm(fact, view, good)))]);
    const hasOrder = context.some((fact) => 'askedAfter' in fact);
    const stated = [...context, ...wrong.filter((fact) => 'told' in fact)];
    const given = [...stated, ...this.listCountedUsers(stated, harms, view, good)]
      .filter((fact) => !isCovered(fact, wrong) && !isBystander(fact))
      .filter((fact) => !hasOrder || 'askedAfter' in fact);
    return {
      title: given.length > 0 ? `${this.formatAll(given, view)}, but ${summary}` : summary,
      summary,
      isTrue: this.createTest([...given, ...mirrors, ...harms], view),
      hasHarm: this.createTest(harms, view),
    };
  }

  /** A shared count is compared with that of a good day, so a title that names some of its users must name all. */
  private listCountedUsers(stated: readonly Fact[], harms: readonly Fact[], view: View, good: View): Fact[] {
    const isCount = (fact: Fact) => {
      if (!('item' in fact) || isComparison(fact)) return false;
      const { item, holdsUserValue } = this.reader.roles.get(fact.item) as ItemRole;
      const values = [view, good].map(({ state }) => lookUp(this.program, state, item.name, view.user));
      return !item.per && !holdsUserValue && values.every((value) => typeof value === 'number');
    };
    const named = stated.filter((fact) => 'told' in fact).map((fact) => this.getUser(fact, view));
    if (named.length === 0 || !harms.some(isCount)) return [];
    return view.state.users.flatMap(({ told }, user) =>
      good.state.users[user]?.told === 'ok' && !named.includes(user)
        ? { told, user: this.program.users[user]?.name }
        : [],
    );
  }

  private describeWrongAnswer(
    view: View,
    context: readonly Fact[],
    wrong: readonly Fact[],
    good: View,
  ): Claim {
    const user = this.getUser(wrong[0] as Fact, view);
    const [told, expected] = [view, good].map(({ state }) => state.users[user]?.told) as [Answer, Answer];
    const mirrors = context.filter((fact) => isMirror(fact, wrong[0] as Fact));
    const rest = context.filter((fact) => !mirrors.includes(fact));
    const summary = this.formatAll([...mirrors, ...wrong], view);
    const isTrue = this.createTest([...context, ...wrong], view);
    if (rest.length > 0)
      return { title: `${summary}, although ${this.formatAll(rest, view)}`, summary, isTrue };
    if (told === expected) return say(summary, isTrue);
    const who = mirrors.length > 0 ? 'one of them' : this.program.users[user]?.name;
    return { title: `${summary}, but ${who} should ${EXPECTED_ANSWERS[expected]}`, summary, isTrue };
  }

  /** Lists the same fact for the flow's other users, if a good day has it for them too. */
  private listMirrors(fact: Fact, view: View, good: View): Fact[] {
    const { users } = this.program;
    const flow = users.find(({ name }) => name === fact.user)?.asks;
    return users
      .filter(({ asks }) => asks === flow)
      .map(({ name }) => ({ ...fact, user: name }))
      .filter(
        (other) =>
          isMirror(fact, other) &&
          this.reader.matches(view, [fact, other]) &&
          this.reader.isTrue(good, other),
      );
  }

  private mentions(other: Fact, fact: ItemFact, view: View): boolean {
    const isSameRow =
      !this.program.items.get(fact.item)?.per || this.getUser(other, view) === this.getUser(fact, view);
    return listFactItems(other).includes(fact.item) && isSameRow;
  }

  private getUser(fact: Fact, view: View): number {
    return fact.user ? this.program.users.findIndex(({ name }) => name === fact.user) : view.user;
  }

  private formatOwner(user: number): string {
    const { users } = this.program;
    return users.length > 1 && user !== NO_USER ? ` for ${users[user]?.name}` : '';
  }

  private formatItem(item: string, user: number): string {
    return this.program.items.get(item)?.per ? item + this.formatOwner(user) : item;
  }

  private formatContent(item: string, state: State, user: number): string {
    const value = lookUp(this.program, state, item, user);
    if (value === null) return this.program.items.get(item)?.start === undefined ? 'missing' : 'gone';
    return this.reader.roles.get(item)?.isFlag ? 'saved' : this.formatValue(item, value);
  }

  /** Returns, as JSON, what `format` puts into words. */
  private observe(fact: Fact, view: View): string {
    const { state } = view;
    const user = this.getUser(fact, view);
    if ('told' in fact) return JSON.stringify(state.users[user]?.told);
    if ('effect' in fact) return JSON.stringify(getTimes(state, fact.effect, user));
    if ('askedAfter' in fact || 'duplicated' in fact) return JSON.stringify(this.reader.isTrue(view, fact));
    return JSON.stringify(listFactItems(fact).map((item) => lookUp(this.program, state, item, user)));
  }

  /** Returns the test of whether a state has the same as a view, for the subjects of some facts. */
  private createTest(facts: readonly Fact[], view: View): Claim['isTrue'] {
    return (state) =>
      facts.every((fact) => this.observe(fact, view) === this.observe(fact, { ...view, state }));
  }

  /** Says what a view has for the subject of a fact, whether or not the fact is true there. */
  private format(fact: Fact, view: View, namesOwner = true): string {
    const { state } = view;
    const user = this.getUser(fact, view);
    const name = this.program.users[user]?.name;
    const owner = namesOwner ? user : NO_USER;
    if ('told' in fact) return formatFact({ told: state.users[user]?.told as Answer, user: name });
    if ('askedAfter' in fact)
      return this.reader.isTrue(view, fact)
        ? formatFact({ ...fact, user: name })
        : `${name} didn’t ask after ${fact.askedAfter} was told ok`;
    if ('effect' in fact) {
      const times = getTimes(state, fact.effect, user);
      const whose = this.reader.ownerlessCalls.includes(fact.effect) ? '' : this.formatOwner(owner);
      return `“${fact.effect}” ${times === 'once' && !fact.times ? 'happened' : CALL_TEXTS[times]}${whose}`;
    }
    if ('duplicated' in fact) {
      const times = this.reader.isTrue(view, fact) ? 'more than once, under different keys' : 'at most once';
      return `${this.formatItem(fact.duplicated, owner)} is saved ${times}`;
    }
    if ('item' in fact && fact.is === 'present' && !namesOwner && this.reader.isTrue(view, fact))
      return `${fact.item} is saved`;
    return listFactItems(fact)
      .map((item) => `${this.formatItem(item, owner)} is ${this.formatContent(item, state, user)}`)
      .join(' while ');
  }

  /** Adds to a row what a good day would have there. */
  private formatHarm(fact: Fact, view: View, good: View): string {
    const text = this.format(fact, view);
    const user = this.getUser(fact, view);
    if (
      'effect' in fact &&
      !this.reader.isTrue(good, { effect: fact.effect, user: fact.user }) &&
      getTimes(view.state, fact.effect, user) === 'once'
    )
      return `${text} when it shouldn’t`;
    if (!('item' in fact) || isComparison(fact)) return text;
    const { item } = this.reader.roles.get(fact.item) as ItemRole;
    const [actual, expected] = [view, good].map(({ state }) => lookUp(this.program, state, item.name, user));
    if (actual === expected || actual === null) return text;
    const subject = this.formatItem(item.name, user);
    const content = this.formatContent(item.name, view.state, user);
    if (expected === null)
      return `${subject} is left behind${typeof actual === 'string' ? ` as ${content}` : ''}`;
    return `${text} instead of ${this.formatContent(item.name, good.state, user)}`;
  }

  /** Says what a view has for the subjects of some facts. Those that have the same for several users share a phrase. */
  private formatAll(facts: readonly Fact[], view: View): string {
    const isSaved = (fact: Fact) => 'item' in fact && fact.is === 'present' && this.reader.isTrue(view, fact);
    const isAlike = (a: Fact, b: Fact) =>
      isMirror(a, b) && (this.observe(a, view) === this.observe(b, view) || (isSaved(a) && isSaved(b)));
    const texts = facts.map((fact) => {
      const names = this.program.users
        .map(({ name }) => name)
        .filter((name) =>
          facts.some((other) => other.user === name && (other === fact || isAlike(fact, other))),
        );
      if (names.length < 2) return this.format(fact, view);
      const [who, all] = [formatList(names), names.length > 2 ? 'all' : 'both'];
      const user = this.getUser(fact, view);
      if ('told' in fact) return `${who} ${SHARED_ANSWERS[view.state.users[user]?.told as Answer](all)}`;
      if ('effect' in fact && getTimes(view.state, fact.effect, user) === 'never')
        return `${this.format(fact, view, false)} for ${formatList(names, 'or')}`;
      return `${this.format(fact, view, false)} for ${names.length > 2 ? who : `both ${who}`}`;
    });
    return formatList([...new Set(texts)]);
  }
}
