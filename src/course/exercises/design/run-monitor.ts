/**
 * Decides when a design's run is over, and notes what it has covered. A design has no fixed time limit: its run
 * goes on while a timer, a deadline or a late message could still change the outcome. The monitor reads timers
 * from the trace, so it also sees those of the lab's own nodes.
 */

import type { FuzzCase } from '#/engine/search/trial';
import { type Command, type Entry, type EntryOf, MAX_TIME_US, type Micros, type Verb } from '#/engine/sim';
import { HEALTHY_LATENCY } from '../exercise-run';
import { type CodeOutline, getOutcomeId } from '../sandbox/code-sites';
import type { CodeFact } from '../sandbox/effects';
import { type Coverage, DAY_US, type Duration, mergeDuration } from './coverage';

/** As many events as the page's player looks ahead, which it needs in order to skip idle time. */
export const MAX_DESIGN_EVENTS = 19_000;

/**
 * A timer counts as periodic once this many like it have fired or been cancelled since the last call or fault.
 * A loop that sleeps looks like a series of retries, which may end, so it needs more rounds than an interval.
 */
const PERIODIC_ROUNDS = { interval: 2, oneShot: 12 };
/** How many periodic events follow before a run ends. They are counted, so that they scale with the design. */
const TAIL_EVENTS = { usual: 12, faultFree: 500, stuck: 400 };
/** After this many events without a call or a fault, their rate predicts whether the run can finish. */
const RATE_WINDOW_EVENTS = 800;
/** A message to the node itself is a shorter timer. */
const MIN_TIMER_US = 1_000;

/** What the messages of one round of a loop may add to its timers. */
const MAX_ROUND_TRIPS_US = 10 * HEALTHY_LATENCY.maxUs;

interface PendingTimer {
  readonly node: string;
  readonly dueAt: Micros;
  readonly delayUs: Micros;
  /** The key of its `Duration`. */
  readonly key: string;
  /** Shared by the timers that count as rounds of one loop. */
  readonly series: string;
  readonly isInterval: boolean;
  readonly isPeriodic: boolean;
}

const getMagnitude = (us: Micros): number => us.toString(2).length;

const getTimerType = (name: string): Duration['type'] =>
  (['interval', 'sleep', 'timeout'] as const).find((type) => name.startsWith(`${type} `)) ?? 'timer';

/** Returns the faults that a command causes. A `rule` stands for those that it makes likely. */
function getVerbs(command: Command): readonly Verb[] {
  if (command.verb !== 'rule') return [command.verb];
  const { loss, duplicate, delayUs } = command.rules;
  return [loss && 'drop', duplicate && 'duplicate', delayUs && 'delay'].filter(Boolean) as Verb[];
}

export class RunMonitor {
  /** How many entries of the trace have been read. */
  private position = 0;
  private now: Micros = 0;
  private event = 0;
  private readonly timers = new Map<string, PendingTimer>();
  private readonly rounds = new Map<string, number>();
  /** The arrival times of delayed messages, by their sender, receiver, kind and number. */
  private readonly lateMessages = new Map<string, Micros>();
  /** The time of the last call, fault or late message. */
  disturbedAt: Micros = 0;
  /** The last time at which the code may have started a deadline, other than by periodic work. */
  private activeAt: Micros = 0;
  private longestDeadlineUs = 0;
  private hasNewDeadline = false;
  private quietSinceEvent: number | null = null;
  private window = { event: 0, at: 0 };

  private readonly lines = new Map<string, number | null>();
  private readonly durations = new Map<string, Duration>();
  private readonly handlers = { handler: new Set<string>(), handled: new Set<string>() };
  private readonly verbs = new Set<Verb>();
  private readonly faultStarts = new Map<string, Micros>();
  private longestFaultUs = 0;
  private readonly outcomes = new Set<number>();
  /** By node and line: the time of the last round, of the predicted end, and by which the next round must come. */
  private readonly countdowns = new Map<string, { at: Micros; dueAt: Micros; expiresAt: Micros }>();
  private longestCountdown: Coverage['countdown'] = null;

  /** @param plannedTimes When the trial's calls start and its faults end. */
  constructor(
    private readonly code: CodeOutline,
    private readonly trial: FuzzCase,
    private readonly plannedTimes: readonly Micros[],
    private readonly trace: readonly Entry[],
  ) {}

  addFacts(facts: readonly CodeFact[] = []): void {
    for (const fact of facts) {
      if (fact[0] === 'handler' || fact[0] === 'handled') this.handlers[fact[0]].add(fact[1]);
      else if (fact[0] === 'outcome') this.outcomes.add(Math.min(fact[1], 2 * this.code.sites.length));
      else if (fact[0] === 'countdown') this.addCountdown(fact[1], fact[2]);
      else this.addDurationFact(fact[0], fact[1] as Micros, fact[2]);
    }
  }

  /** Reads the new entries of the trace. Call it before the other methods. */
  update(): void {
    for (; this.position < this.trace.length; this.position++) this.read(this.trace[this.position] as Entry);
    if (this.hasNewDeadline) this.activeAt = this.now;
    this.hasNewDeadline = false;
    this.quietSinceEvent = this.listAwaitedTimes().length > 0 ? null : (this.quietSinceEvent ?? this.event);
  }

  /** Whether only periodic work is left, so that a run in which every check holds can end. */
  isSettled(): boolean {
    const isFaultFree = this.trial.seed === null && this.trial.faults.length === 0;
    return this.countQuietEvents() >= (isFaultFree ? TAIL_EVENTS.faultFree : TAIL_EVENTS.usual);
  }

  /** Whether the periodic work has gone on for so long that a check that is still false probably stays false. */
  isStuck(): boolean {
    return this.countQuietEvents() >= TAIL_EVENTS.stuck;
  }

  /** Whether the run would exceed `MAX_DESIGN_EVENTS` before the next thing that it waits for. */
  isTooLong(): boolean {
    const [events, spanUs] = [this.event - this.window.event, this.now - this.window.at];
    if (events < RATE_WINDOW_EVENTS) return false;
    this.window = { event: this.event, at: this.now };
    const awaited = [...this.listAwaitedTimes(), ...this.plannedTimes].filter((at) => at > this.now);
    const waitUs = awaited.reduce((first, at) => Math.min(first, at), MAX_TIME_US) - this.now;
    return awaited.length > 0 && spanUs > 0 && this.event + (events * waitUs) / spanUs > MAX_DESIGN_EVENTS;
  }

  /** Whether work that waits for a date may come later than a run with this rate of events can last. */
  isCalendarTooLong(): boolean {
    const readsCalendar = this.code.sites.some(
      ({ type }, site) =>
        type === 'calendar' &&
        [true, false].some((outcome) => this.outcomes.has(getOutcomeId(site, outcome))),
    );
    const dueAt = this.disturbedAt + this.code.cycleDays * DAY_US;
    return readsCalendar && (this.event * dueAt) / this.now > MAX_DESIGN_EVENTS;
  }

  getCoverage(): Omit<Coverage, 'pendingProperty' | 'checkReads'> {
    return {
      verbs: [...this.verbs],
      longestFaultUs: this.longestFaultUs,
      longestRunUs: this.now,
      durations: Object.fromEntries(this.durations),
      addedHandlers: [...this.handlers.handler],
      usedHandlers: [...this.handlers.handled],
      outcomes: [...this.outcomes],
      countdown: this.longestCountdown,
    };
  }

  private countQuietEvents(): number {
    return this.quietSinceEvent === null ? 0 : this.event - this.quietSinceEvent;
  }

  /** Returns the times of what could still change the outcome, except for the trial's own calls and faults. */
  private listAwaitedTimes(): readonly Micros[] {
    // Shrinking may remove the end of a pause. That node's timers and messages then wait for ever.
    const timers = [...this.timers.values()].filter(({ node }) => !this.faultStarts.has(`${node} paused`));
    const times = timers.flatMap(({ isPeriodic, dueAt }) => (isPeriodic ? [] : dueAt));
    // A deadline has an effect only when the code next looks at the clock.
    const periodUs = timers.reduce((longest, { delayUs }) => Math.max(longest, delayUs), 0);
    const noticedAt = this.activeAt + this.longestDeadlineUs + periodUs;
    if (this.longestDeadlineUs > 0 && noticedAt >= this.now) times.push(noticedAt);
    for (const { dueAt, expiresAt } of this.countdowns.values()) if (expiresAt > this.now) times.push(dueAt);
    return [...times, ...[...this.lateMessages.values()].filter((at) => at >= this.now)];
  }

  private addCountdown(rounds: number, line: number | null): void {
    // Facts arrive during the handler of the latest input.
    const { at = 0, node } = this.trace.at(-1) ?? {};
    const key = `${node} ${line}`;
    const last = this.countdowns.get(key);
    if (last?.at === at) return;
    // The time between two rounds may include an outage.
    const timers = [...this.durations.values()].filter(({ firings }) => firings > 0);
    const maxRoundUs = timers.reduce((total, { maxUs }) => total + maxUs, 0);
    const roundUs = Math.min(at - (last?.at ?? 0), maxRoundUs);
    const expiresAt = at + 2 * maxRoundUs + MAX_ROUND_TRIPS_US;
    this.countdowns.set(key, { at, dueAt: at + rounds * roundUs, expiresAt });
    if (last && rounds > (this.longestCountdown?.rounds ?? 0)) this.longestCountdown = { line, rounds };
  }

  private addDurationFact(type: Duration['type'], us: Micros, line: number | null): void {
    this.lines.set(`${type} ${us}`, line);
    if (type !== 'deadline') return;
    this.addDuration(type, us);
    this.hasNewDeadline ||= us > 2 * this.longestDeadlineUs;
    this.longestDeadlineUs = Math.max(this.longestDeadlineUs, us);
  }

  private addDuration(type: Duration['type'], us: Micros, node = ''): string {
    const line = this.lines.get(`${type} ${us}`) ?? null;
    const key = line === null ? `${type} ${node} ~${getMagnitude(us)}` : `${type} ${line}`;
    const added = { type, line, minUs: us, maxUs: us, firings: 0, ...(line === null && { node }) };
    this.durations.set(key, mergeDuration(this.durations.get(key), added));
    return key;
  }

  private read(entry: Entry): void {
    this.now = entry.at;
    this.event = entry.event;
    switch (entry.type) {
      case 'timer set':
        this.setTimer(entry);
        break;
      case 'timer fired':
      case 'timer cancelled':
        this.endTimer(`${entry.node} ${entry.name}`, entry.type === 'timer fired');
        break;
      case 'delayed':
      case 'delivered':
      case 'dropped':
        this.readMessage(entry);
        break;
      case 'crashed':
        for (const [id, { node }] of this.timers) if (node === entry.node) this.timers.delete(id);
        this.setFault(`${entry.node} down`, true);
        break;
      case 'restarted':
        this.setFault(`${entry.node} down`, false);
        break;
      case 'command':
        this.readCommand(entry.command);
        break;
      case 'invoked':
        this.disturb();
        break;
      default:
    }
  }

  private readMessage(entry: EntryOf<'delayed' | 'delivered' | 'dropped'>): void {
    if (entry.type !== 'delayed' && this.lateMessages.size === 0) return;
    const id = `${entry.from} ${entry.to} ${entry.kind} ${entry.nth} ${entry.copy}`;
    if (entry.type === 'delayed') {
      this.lateMessages.set(id, (this.lateMessages.get(id) ?? entry.at + HEALTHY_LATENCY.maxUs) + entry.byUs);
      this.setFault(id, true);
    } else if (this.lateMessages.delete(id)) {
      this.setFault(id, false);
      this.disturb();
    }
  }

  private readCommand(command: Command): void {
    this.disturb();
    for (const verb of getVerbs(command)) this.verbs.add(verb);
    if (command.verb === 'pause' || command.verb === 'resume')
      this.setFault(`${command.node} paused`, command.verb === 'pause');
    if ('links' in command) {
      const isBroken = command.verb === 'rule' ? command.rules.loss === 1 : command.verb === 'cut';
      for (const { from, to } of command.links) this.setFault(`${from} ${to}`, isBroken);
    }
  }

  private setFault(id: string, isActive: boolean): void {
    const start = this.faultStarts.get(id) ?? this.now;
    if (isActive) this.faultStarts.set(id, start);
    else {
      this.faultStarts.delete(id);
      this.longestFaultUs = Math.max(this.longestFaultUs, this.now - start);
    }
  }

  private disturb(): void {
    this.rounds.clear();
    for (const [id, timer] of this.timers) this.timers.set(id, { ...timer, isPeriodic: false });
    this.disturbedAt = this.now;
    this.activeAt = this.now;
    this.quietSinceEvent = null;
    this.window = { event: this.event, at: this.now };
  }

  private setTimer({ node, name, delayUs, at }: EntryOf<'timer set'>): void {
    const id = `${node} ${name}`;
    this.endTimer(id, false);
    // The longest timer stands for "never", as in `timeout: Infinity`.
    if (delayUs < MIN_TIMER_US || delayUs >= MAX_TIME_US) return;
    const type = getTimerType(name);
    const key = this.addDuration(type, delayUs, node as string);
    const series = `${node} ${key} ${getMagnitude(delayUs)}`;
    const isInterval = type === 'interval';
    const isPeriodic = (this.rounds.get(series) ?? 0) >= PERIODIC_ROUNDS[isInterval ? 'interval' : 'oneShot'];
    const timer = { node: node as string, dueAt: at + delayUs, delayUs, key, series, isInterval, isPeriodic };
    this.timers.set(id, timer);
  }

  private endTimer(id: string, hasFired: boolean): void {
    const timer = this.timers.get(id);
    if (!timer) return;
    this.timers.delete(id);
    this.rounds.set(timer.series, (this.rounds.get(timer.series) ?? 0) + 1);
    if (!hasFired) return;
    const duration = this.durations.get(timer.key) as Duration;
    this.durations.set(timer.key, { ...duration, firings: duration.firings + 1 });
    if (timer.isPeriodic || timer.isInterval) return;
    this.activeAt = this.now;
    this.quietSinceEvent = null;
  }
}
