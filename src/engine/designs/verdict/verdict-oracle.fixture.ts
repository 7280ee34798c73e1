/**
 * Reads a verdict as a person would: it takes each title and each line about a cause apart, and checks every clause
 * against the steps and the final state of the run below it. It shares only the interpreter with the code that writes
 * them. A clause that it doesn't know is an error.
 */

import { applyMove } from '../apply-move';
import { isFailure, listExpiries, listFailureMoves, listFreeMoves, type Move } from '../moves';
import type { Program, Step } from '../program';
import { listBrokenAtEnd, listBrokenInvariants, matchesFacts, type Property } from '../promises';
import { createInitialState, type Execution, getFlow, getStep, type State } from '../state';
import type { DesignVerdict } from './judge-design';
import type { Problem, Story } from './problems';
import { listSerialRuns, settle } from './serial-runs';

/** A pattern, and whether what it has matched is true. */
type Clause = readonly [pattern: string, isTrue: (...groups: string[]) => boolean];

const ANSWERS: Record<string, string> = {
  'told ok': 'ok',
  refused: 'refused',
  'saw an error': 'error',
  'no answer': 'nothing',
};

const FAILURES: Record<string, readonly string[]> = {
  crashes: ['crash', 'service crash'],
  'is unreachable': ['lost request', 'outage'],
  'loses a reply': ['lost reply'],
  'is too slow': ['late', 'slow'],
  'expires early': ['early expiry'],
  'is evicted': ['eviction'],
};

function anyOf(texts: readonly string[]): string {
  const escaped = texts
    .toSorted((a, b) => b.length - a.length)
    .map((text) => text.replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
  return `(?:${escaped.join('|') || '(?!)'})`;
}

const listOf = (one: string): string => `${one}(?:(?:, | and | or )${one})*`;
const split = (list: string, one: string): string[] => list.match(new RegExp(one, 'g')) ?? [];

/** Returns the clauses of a text that are false, and any words that belong to no clause. */
function listFalseClauses(text: string, clauses: readonly Clause[]): string[] {
  const rest = text.replace(/^(?:[,.;:]| (?:and then|and later|and|but|although|while)\b| )+/, '');
  if (rest === '') return [];
  const [longest] = clauses
    .flatMap(([pattern, isTrue]) => {
      const [match, ...groups] = new RegExp(`^${pattern}(?=$|[,.;: ])`).exec(rest) ?? [];
      return match ? { match, isTrue: () => isTrue(...groups) } : [];
    })
    .sort((a, b) => b.match.length - a.match.length);
  if (!longest) return [`unknown words “${rest}”`];
  return [
    ...(longest.isTrue() ? [] : [longest.match]),
    ...listFalseClauses(rest.slice(longest.match.length), clauses),
  ];
}

function formatStep({ kind, card }: Step): string {
  if ('read' in card) return `reading ${card.read}`;
  if ('write' in card) return `saving ${card.write}`;
  if ('delete' in card) return `deleting ${card.delete}`;
  if ('change' in card) return `changing ${card.change}`;
  if ('call' in card) return `calling “${card.call}”`;
  return { commit: 'committing', publish: 'publishing', ack: 'acknowledging' }[kind as string] ?? 'replying';
}

class Replay {
  readonly events;
  readonly end: State;
  readonly failures;
  private readonly user: string;
  private readonly item: string;

  constructor(
    private readonly program: Program,
    moves: readonly Move[],
    private readonly serialStates: readonly State[],
  ) {
    let state = createInitialState(program);
    this.events = moves.map((move) => {
      const before = state;
      const transition = applyMove(program, before, move);
      state = transition.state;
      const actor = 'execution' in move ? before.executions[move.execution] : undefined;
      return { move, before, actor, after: state, step: transition.step };
    });
    this.end = state;
    this.failures = this.events.filter(({ move }) => isFailure(move));
    this.user = anyOf(program.users.map(({ name }) => name));
    this.item = anyOf([...program.items.keys()]);
  }

  isLegal(): boolean {
    const { program } = this;
    return this.events.every(({ before, move }) =>
      [...listFreeMoves(program, before), ...listFailureMoves(program, before), ...listExpiries(before)].some(
        (other) => JSON.stringify(other) === JSON.stringify(move),
      ),
    );
  }

  breaks(property: Property): boolean {
    const { program, end } = this;
    if (typeof property === 'object' && 'possible' in property)
      return !matchesFacts(program, end, property.possible);
    const atEnd = listBrokenAtEnd({ ...program, passesViolations: true }, end, this.failures.length);
    return [...listBrokenInvariants(program, end), ...atEnd].includes(property);
  }

  checkTitle(title: string): string[] {
    const [, claim = title, expiring] =
      new RegExp(`^(.*), until (${listOf(this.item)}) expires?$`).exec(title) ?? [];
    const errors = this.checkState(claim, this.end);
    if (!expiring) return errors;
    const later = listExpiries(this.end).reduce((run, move) => settle(this.program, run, move), {
      moves: [] as readonly Move[],
      state: this.end,
    });
    const ends = split(expiring, this.item).every((item) => this.willExpire(item));
    return ends && this.checkState(claim, later.state).length > 0 ? errors : [...errors, `until ${expiring}`];
  }

  /** @param others The runs that stand for the alternatives after “Also if”. */
  checkReason(reason: string, others: readonly Replay[]): string[] {
    const [own = '', ...alternatives] = reason.split(/ (?=Also if|When (?:nobody|a user) gives up, also if)/);
    return [
      ...listFalseClauses(own, this.listCauseClauses()),
      ...alternatives.flatMap((text) => {
        const givesUp = text.startsWith('Also') ? this.hasMove('give up') : text.startsWith('When a user');
        const runs = others.filter((run) => run.hasMove('give up') === givesUp);
        const subject = anyOf([...Object.keys(this.program.design.parts), ...this.program.items.keys()]);
        const failure = anyOf(Object.keys(FAILURES));
        const isListed = (subjects: string, failures: string) =>
          split(subjects, subject).every((name) =>
            split(failures, failure).every((words) => runs.some((run) => run.failsOnlyBy(name, words))),
          );
        return listFalseClauses(text.replace(/^.*?lso if /, ''), [
          [`(${listOf(subject)}) (${listOf(failure)})`, isListed],
        ]);
      }),
    ];
  }

  private hasMove(kind: Move['kind']): boolean {
    return this.events.some(({ move }) => move.kind === kind);
  }

  private getUser(name: string): number {
    return this.program.users.findIndex((user) => user.name === name);
  }

  private getService(execution: Execution): string {
    return getFlow(this.program, execution).service;
  }

  private failsOnlyBy(subject: string, words: string): boolean {
    const [failure, another] = this.failures;
    if (!failure || another || !FAILURES[words]?.includes(failure.move.kind)) return false;
    const { move, actor } = failure;
    if ('service' in move) return move.service === subject;
    if ('slot' in move) return this.program.slots[move.slot]?.item.name === subject;
    const service = this.getService(actor as Execution);
    const isOwn = move.kind === 'crash' || move.kind === 'slow';
    return (isOwn ? service : (getStep(this.program, actor as Execution).part ?? service)) === subject;
  }

  private listRows(state: State, item: string, user: number) {
    return this.program.slots.flatMap((slot, i) =>
      slot.item.name === item && (!slot.item.per || slot.user === user) ? (state.rows[i] ?? []) : [],
    );
  }

  private willExpire(item: string): boolean {
    return this.program.slots.some((slot, i) => slot.item.name === item && this.end.rows[i]?.expires);
  }

  /** A clause without a name is about one user, the same throughout. */
  private checkState(text: string, state: State): string[] {
    const users = this.program.users.length > 0 ? [...this.program.users.keys()] : [-1];
    const results = users.map((user) => listFalseClauses(text, this.listStateClauses(state, user)));
    return results.find((errors) => errors.length === 0) ?? (results[0] as string[]);
  }

  private listStateClauses(state: State, someone: number): Clause[] {
    const { program, user, item, serialStates } = this;
    const who = `(${listOf(user)}|[Aa] user)`;
    const owner = `(?: for (?:both )?(${listOf(user)}(?! (?:was|were|has|have|saw|asked|didn’t|both|all)\\b)))?`;
    const value = `(?:“[^”]*”|-?\\d+|true|false|missing|gone|saved)(?: \\(${user}’s\\))?`;
    const answer = anyOf(Object.keys(ANSWERS));
    const queue = anyOf(Object.keys(program.design.parts));
    const listUsers = (names = '') => {
      const named = split(names, user).map((name) => this.getUser(name));
      return named.length > 0 ? named : [someone];
    };
    const forAll = (names: string | undefined, isTrue: (index: number) => boolean) =>
      listUsers(names).every(isTrue);
    const getValue = (name: string, index: number, at = state) =>
      this.listRows(at, name, index).at(-1)?.value;
    const hasValue = (name: string, index: number, text: string, at = state) => {
      const actual = getValue(name, index, at);
      if (text === 'missing' || text === 'gone' || text === 'saved')
        return (actual !== undefined) === (text === 'saved');
      const [, literal, sender] = /^(“.*”|\S+)(?: \((.*)’s\))?$/.exec(text) ?? [];
      const isSent = !sender || (program.users[this.getUser(sender)]?.value ?? 1) === actual;
      return isSent && literal === (typeof actual === 'string' ? `“${actual}”` : String(actual));
    };
    const countCalls = (call: string, index?: number, at = state) =>
      at.effects.filter(
        (effect) => effect.name === call && (index === undefined || [index, -1].includes(effect.user)),
      ).length;
    const parseTimes = (text: string) => ['once', 'twice'].indexOf(text) + 1 || Number.parseInt(text, 10);
    const isTold = (index: number, told: string | undefined, at = state) => at.users[index]?.told === told;
    const askedAfter = (index: number, other: string) => {
      const asked = this.events.find(({ move }) => move.kind === 'request' && move.user === index);
      return asked !== undefined && isTold(this.getUser(other), 'ok', asked.before);
    };
    const isToken = (names: string, slot: number) =>
      split(names, item).includes(program.slots[slot]?.item.name ?? '');
    return [
      [
        `${who} (?:was|has|(?:were )?(?:both|all)(?: have)?)? ?(${answer})`,
        (names, text) => forAll(names, (i) => isTold(i, ANSWERS[text])),
      ],
      [
        `${who} was refused unnecessarily, and that request changed nothing`,
        (names) => forAll(names, (i) => isTold(i, 'refused')),
      ],
      [
        `${who} (asked|didn’t ask) after (${user}) was told ok`,
        (names, verb, other) => forAll(names, (i) => askedAfter(i, other) === (verb === 'asked')),
      ],
      [
        `(${user}|one of them) should (succeed|be refused|get an error|get no answer)`,
        (name, text) => {
          const told = { succeed: 'ok', 'be refused': 'refused', 'get an error': 'error' }[text] ?? 'nothing';
          const users = name === 'one of them' ? [...program.users.keys()] : listUsers(name);
          return users.some((i) => !isTold(i, told) && serialStates.some((day) => isTold(i, told, day)));
        },
      ],
      [`“([^”]*)” never happened${owner}`, (call, names) => forAll(names, (i) => countCalls(call, i) === 0)],
      [`“([^”]*)” happened once${owner}`, (call, names) => forAll(names, (i) => countCalls(call, i) === 1)],
      [
        `“([^”]*)” happened(?: more than (once|twice|\\d+ times))?${owner}( when it shouldn’t)?`,
        (call, times, names, isUnwanted) =>
          (names ? listUsers(names) : [undefined]).every(
            (i) =>
              countCalls(call, i) > (times ? parseTimes(times) : 0) &&
              (!isUnwanted || serialStates.some((day) => countCalls(call, i, day) === 0)),
          ),
      ],
      [
        `(${item})${owner} is (${value})${owner}(?: instead of (${value}))?`,
        (name, before, text, after, expected) =>
          forAll(
            before ?? after,
            (i) =>
              hasValue(name, i, text) &&
              (!expected ||
                (!hasValue(name, i, expected) &&
                  serialStates.some((day) => hasValue(name, i, expected, day)))),
          ),
      ],
      [
        `(${item})${owner} is left behind(?: as (${value}))?`,
        (name, names, text = 'saved') =>
          forAll(
            names,
            (i) => hasValue(name, i, text) && serialStates.some((day) => hasValue(name, i, 'missing', day)),
          ),
      ],
      [
        `(${item})${owner} is saved (more than once, under different keys|at most once)${owner}`,
        (name, before, text, after) =>
          forAll(before ?? after, (i) => {
            const written = this.listRows(state, name, i).filter(
              (row) => row.value !== program.items.get(name)?.start,
            );
            return written.length > 1 === text.startsWith('more');
          }),
      ],
      [
        `(${listOf(item)}) stays? taken, and work waits until (?:it expires|they expire)`,
        (names) => split(names, item).every((name) => this.willExpire(name)),
      ],
      [
        `Only (${listOf(item)}) differs? from a good day`,
        (names) =>
          serialStates.some((day) =>
            day.rows.every(
              (row, slot) => isToken(names, slot) || row?.expires || row?.value === state.rows[slot]?.value,
            ),
          ),
      ],
      [
        `A message stays in (${listOf(queue)}) for ever`,
        (names) =>
          split(names, queue).every((name) => state.messages.some((message) => message.queue === name)),
      ],
      [`${who} retries for ever`, (names) => forAll(names, (i) => state.users[i]?.phase !== 'done')],
      ['No user is told ok', () => state.users.every(({ told }) => told !== 'ok')],
      // `breaks` checks these.
      ['(?:Without failures, no run ends so that|This promise breaks:) .*', () => true],
      [
        'Out of order',
        () => program.users.some((_, i) => program.users.some(({ name }) => askedAfter(i, name))),
      ],
      [
        'Lost update',
        () => this.listStaleUses().some(({ read, use }) => 'write' in use.card && use.card.write === read),
      ],
      [
        'Stale cache',
        () =>
          program.steps.some(
            ({ card, part }) =>
              'write' in card &&
              program.design.parts[part ?? ''] === 'cache' &&
              getValue(card.write, someone) !== undefined &&
              [...program.items.keys()].some(
                (name) => getValue(name, someone) !== getValue(card.write, someone),
              ),
          ),
      ],
    ];
  }

  /** Lists the steps that an execution takes after another has changed an item that it has read. */
  private listStaleUses() {
    const { events, program } = this;
    return events.flatMap(({ step, actor }, index) => {
      if (!step || !actor || !('read' in step.card)) return [];
      const { read } = step.card;
      const changes = events
        .slice(index + 1)
        .filter(
          (event) =>
            event.actor?.serial !== actor.serial &&
            program.slots.some(
              (slot, i) => slot.item.name === read && event.before.rows[i] !== event.after.rows[i],
            ),
        );
      return changes.flatMap((change) =>
        events
          .slice(events.indexOf(change) + 1)
          .flatMap((event) =>
            event.step && event.actor?.serial === actor.serial
              ? { read, actor, writer: change.actor, use: event.step }
              : [],
          ),
      );
    });
  }

  /** The clauses about failures must come in the order of the run. */
  private listCauseClauses(): Clause[] {
    const { program, events, failures, user, item } = this;
    const part = anyOf(Object.keys(program.design.parts));
    const actor = `(${part})(?: \\([^)]*\\))?`;
    const action = `${anyOf(program.steps.map(formatStep))}(?: in “[^”]*”)?`;
    const moment = `before ${action}(?: for ${user})?`;
    let index = -1;
    const isAt = (execution: Execution, text: string) => {
      const step = getStep(program, execution);
      const owners = ['', ` for ${program.users[execution.user]?.name}`];
      return ['', ` in “${step.flow}”`].some((flow) =>
        owners.some((name) => text === formatStep(step) + flow + name),
      );
    };
    const isNext = (kinds: readonly string[], text: string, name?: string) => {
      const { move, actor: execution } = failures[++index] ?? {};
      if (!move || !execution || !kinds.includes(move.kind) || !isAt(execution, text)) return false;
      const isOwn = move.kind === 'crash' || move.kind === 'slow';
      return name === (isOwn ? this.getService(execution) : getStep(program, execution).part);
    };
    const isNextCrash = (service: string, moments: string) => {
      const { move, before } = failures[index + 1] ?? {};
      if (move?.kind !== 'service crash') return isNext(['crash'], moments.replace('before ', ''), service);
      index++;
      const stopped = before?.executions.filter(
        (each) => each.status !== 'late' && this.getService(each) === service,
      );
      return (
        move.service === service &&
        split(moments, moment).every((text) =>
          stopped?.some((each) => isAt(each, text.replace('before ', ''))),
        )
      );
    };
    const listLater = () => events.slice(events.indexOf(failures[index] as (typeof events)[number]));
    const reacts = (name: string, kind: string) =>
      listLater().some(
        ({ move, before }) =>
          move.kind === kind &&
          'user' in move &&
          move.user === this.getUser(name) &&
          before.users[move.user]?.phase === 'unsure',
      );
    const listOverlaps = () =>
      events.flatMap(({ after }) =>
        after.executions.length > 1
          ? after.executions
              .map((each) => getFlow(program, each).name)
              .sort()
              .join()
          : [],
      );
    const overlapsOnly = (...flows: string[]) =>
      listOverlaps().length > 0 && listOverlaps().every((overlap) => overlap === flows.join());
    const saves = (service: string, name: string) =>
      events.some(
        (event) =>
          event.actor &&
          this.getService(event.actor) === service &&
          event.step &&
          formatStep(event.step) === `saving ${name}`,
      );
    return [
      ['Nothing has to fail', () => failures.length === 0],
      [
        'Nothing has to fail or overlap: a good day ends like this',
        () => failures.length + listOverlaps().length === 0,
      ],
      ['If', () => failures.length === 1],
      ['With (\\d+) failures, for example if', (count) => failures.length === Number(count)],
      [`(${part}) crashes (${listOf(moment)})(?: \\(which also stops [^)]*\\))?`, isNextCrash],
      [`(${part}) stalls before (${action})`, (name, text) => isNext(['slow'], text, name)],
      [
        `(${part}) is unreachable when (${action})`,
        (name, text) => isNext(['lost request', 'outage'], text, name),
      ],
      [
        `(${action}) works, but the reply from (${part}) is lost`,
        (text, name) => isNext(['lost reply'], text, name) && this.tookEffect(index),
      ],
      [
        `(${action}) is refused, and the reply from (${part}) is lost`,
        (text, name) => isNext(['lost reply'], text, name) && !this.tookEffect(index),
      ],
      [
        `(${action}) times out, but (${part}) does it later`,
        (text, name) =>
          isNext(['late'], text, name) &&
          listLater().some((event) => event.actor?.status === 'late' && event.step),
      ],
      ['the reply to the user is lost', () => isNext(['lost reply'], 'replying')],
      [
        `(${item}) (expires early|is evicted)`,
        (name, words) => {
          const move = failures[++index]?.move;
          return Boolean(
            move &&
              'slot' in move &&
              FAILURES[words]?.includes(move.kind) &&
              program.slots[move.slot]?.item.name === name,
          );
        },
      ],
      [`(${user}) retries(?: with a new key)?`, (name) => reacts(name, 'request')],
      [`(${user}) gives up`, (name) => reacts(name, 'give up')],
      [
        `(${part}) delivers the message again`,
        (name) =>
          listLater().some(
            ({ move, before }) => move.kind === 'deliver' && before.messages[move.message]?.queue === name,
          ),
      ],
      ['It is enough that two runs of “([^”]*)” overlap', (flow) => overlapsOnly(flow, flow)],
      ['It is enough that “([^”]*)” and “([^”]*)” overlap', overlapsOnly],
      [
        `${actor} reads (${item}), and acts on it after ${actor} has changed it`,
        (reader, name, writer) =>
          this.listStaleUses().some(
            (use) =>
              use.read === name &&
              this.getService(use.actor) === reader &&
              use.writer &&
              this.getService(use.writer) === writer,
          ),
      ],
      [
        `${actor} saves (${item}) last, and overwrites what ${actor} has saved`,
        (last, name, earlier) => saves(last, name) && saves(earlier, name),
      ],
      [
        `${actor} tries to .*?, so nothing happens(?:\\. (?:Its transaction rolls back|The reply is lost, so .*?(?:goes on|error)|[^.]* waits for the lock on ${item}))*`,
        (name) =>
          events.some(
            (event) =>
              event.actor &&
              this.getService(event.actor) === name &&
              applyMove(program, event.before, event.move).outcome === 'refused',
          ),
      ],
    ];
  }

  private tookEffect(failure: number): boolean {
    const { before, move } = this.failures[failure] as (typeof this.events)[number];
    return applyMove(this.program, before, move).outcome !== 'refused';
  }
}

/** Lists what a verdict says that its runs don't bear out. */
export function listFalseStatements(
  program: Program,
  { problems, goodDays, headline }: DesignVerdict,
): string[] {
  // The verdict's runs don't depend on it, but a promise about the order needs it.
  const tracking = { ...program, tracksOrder: true };
  const serialStates = listSerialRuns(tracking).map(({ state }) => state);
  const replay = ({ moves }: Story) => new Replay(tracking, moves, serialStates);
  const checkProblem = (problem: Problem) => {
    const { title, otherStories, siteStories, brokenPromises, failures } = problem;
    const stories = [problem, ...otherStories, ...siteStories];
    const singles = siteStories.map(replay);
    const errors = [
      ...stories.flatMap((story) => {
        const run = replay(story);
        return [
          ...(run.isLegal() ? [] : ['an impossible run']),
          ...[...new Set([title, story.title])].flatMap((text) => run.checkTitle(text)),
          ...(problem.severity !== 'broken' || run.breaks(problem.property)
            ? []
            : ['a run that keeps the promise']),
        ];
      }),
      ...[problem, ...otherStories].flatMap((story) => replay(story).checkReason(story.reason, singles)),
      ...(brokenPromises.every((promise) => replay(problem).breaks(promise))
        ? []
        : ['a promise that its run keeps']),
      ...(replay(problem).failures.length === failures ? [] : [`${failures} failures`]),
    ];
    return [...new Set(errors)].map((error) => `${title}: ${error}`);
  };
  const brokenCount = new Set(problems.flatMap(({ brokenPromises }) => brokenPromises)).size;
  return [
    ...problems.flatMap(checkProblem),
    ...goodDays.flatMap((day) => (replay(day).failures.length === 0 ? [] : `${day.title}: a failure`)),
    ...(Number(/^(\d+) promises? break/.exec(headline)?.[1] ?? 0) === brokenCount ? [] : [headline]),
  ];
}

/** Lists the titles of problems that share a title or a listed run, or whose stories end alike after the same failures. */
export function listRepeatedProblems({ problems }: DesignVerdict): string[] {
  const getResult = ({ moves, seen, left }: Story) => [
    seen,
    left,
    moves.filter(isFailure).map(({ kind }) => kind),
  ];
  const signs = problems.map((problem) =>
    [
      problem.title.replace(/^[^:]*: /, ''),
      getResult(problem),
      ...[problem, ...problem.otherStories].map(({ moves }) => moves),
    ].map((sign) => JSON.stringify(sign)),
  );
  return problems.flatMap(({ title }, i) =>
    problems
      .slice(0, i)
      .filter((_, j) => signs[j]?.some((sign) => signs[i]?.includes(sign)))
      .map((other) => `${other.title} / ${title}`),
  );
}
