/** Simulates a system step by step, and builds the spans from what its roles report. */

import { type HistoryEvent, type NodeId, type Simulation, SimulationError } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import type { Fault } from '../fault';
import { createSimulation, MAX_EVENTS } from '../protocol';
import { getIndexInSeries, getSeries, listReplicas } from '../protocol/attempts';
import { type Ending, type Reply, type Request, type Tracer, USER_CALL } from '../protocol/types';
import { type Call, getPart, listCallsFor, type RequestKind, type System } from '../system';
import { listSkippedChanges } from './damage';
import { createDestination, type Destination, type PackedSpan } from './packed-span';
import { SpanPool } from './span-pool';
import {
  collectMissing,
  getLast,
  isAnswered,
  listFrom,
  NEVER,
  type Run,
  type Span,
  type UserRequest,
} from './spans';

/** An attempt that a policy blocks causes no event, so spans need a limit of their own. */
const MAX_SPANS = 500_000;
/** The limits are checked after each step. */
const STEP_US = 100 * ms;

/** What the recorder keeps for one part. */
interface PartLog {
  readonly id: string;
  readonly attempts: Span[];
  /** The requests that wait for a worker, or the messages that no consumer takes. */
  waiting: number;
  /** For a queue, by the index of a kind: whether no consumer takes its messages, which then wait for ever. */
  readonly isUnconsumed: readonly boolean[];
  /** For a cache, likewise: whether a hit skips a change. */
  readonly skipsChanges: readonly boolean[];
}

/** A call, or the users' way to a service, with all that a new span needs to know of it. */
interface Route {
  readonly call: Call | null;
  readonly target: PartLog;
  readonly destination: Destination;
  readonly isDelivery: boolean;
  readonly isRequired: boolean;
  /** By the index of a kind: whether it changes data, or leads to a call that does. */
  readonly leadsToChange: readonly boolean[];
  /** For a queue's call, the messages that its consumer hasn't confirmed. */
  unconfirmed: number;
  /** For a queue's call, the deliveries that its consumer has begun. Those that have ended are removed each second. */
  running: Span[];
}

export class Recorder implements Run, Tracer {
  readonly requests: UserRequest[] = [];
  readonly attempts = new Map<string, Span[]>();
  readonly queueLengths = new Map<string, number[]>();
  nowS = 0;
  /** Whether the run has outgrown its limits. It then stays at `nowS`. */
  isTooLarge = false;

  /** Has the crashes, of which no role can tell. */
  private readonly history: HistoryEvent[] = [];
  private readonly simulation: Simulation;
  private readonly endFault: (atS: number) => void;
  private readonly startShock: (atS: number) => void;
  private readonly spansBySeries: PackedSpan[][] = [];
  private readonly logs = new Map<string, PartLog>();
  /** By the index of a call, and of a kind. */
  private readonly callRoutes: readonly Route[];
  private readonly userRoutes: readonly Route[];
  private readonly deliveries: readonly Route[];

  /** @param pool Ends the life of the run that used it before. */
  constructor(
    readonly system: System,
    readonly fault: Fault | null,
    readonly seed: number,
    private readonly pool = new SpanPool(),
  ) {
    pool.assignTo(this);
    for (const { id, type } of system.parts) {
      const callsByKind = system.kinds.map((kind) => ({ kind, calls: listCallsFor(system, id, kind.id) }));
      const log: PartLog = {
        id,
        attempts: [],
        waiting: 0,
        isUnconsumed: callsByKind.map(({ calls }) => type === 'queue' && calls.length === 0),
        skipsChanges: callsByKind.map(
          ({ kind, calls }) => type === 'cache' && listSkippedChanges(system, calls, kind.id).length > 0,
        ),
      };
      this.logs.set(id, log);
      this.attempts.set(id, log.attempts);
      this.queueLengths.set(id, [0]);
    }
    const createRoute = (call: Call | null, to: string): Route => {
      const isDelivery = call !== null && getPart(system, call.from).type === 'queue';
      return {
        call,
        target: this.getLog(to),
        destination: createDestination({ call, part: to, isDelivery }, listReplicas(getPart(system, to))),
        isDelivery,
        isRequired: !isDelivery && !call?.isOptional,
        leadsToChange: system.kinds.map(
          ({ id }) => call !== null && listSkippedChanges(system, [call], id).length > 0,
        ),
        unconfirmed: 0,
        running: [],
      };
    };
    this.callRoutes = system.calls.map((call) => createRoute(call, call.to));
    this.userRoutes = system.kinds.map(({ entry }) => createRoute(null, entry));
    this.deliveries = this.callRoutes.filter(({ isDelivery }) => isDelivery);
    const { simulation, repair, shock } = createSimulation(
      system,
      fault,
      seed,
      { trace: null, history: this.history },
      this,
    );
    this.simulation = simulation;
    this.endFault = repair;
    this.startShock = shock;
  }

  /** The share of its limits that the run has used, from 0 to 1. */
  get usedBudget(): number {
    return Math.max(this.simulation.index / MAX_EVENTS, this.pool.spanCount / MAX_SPANS);
  }

  /** Simulates up to a whole second, or until the run is too large. */
  advance(toS: number): this {
    if (this.pool.owner !== this) throw new Error('A later run has taken this run’s spans.');
    while (this.nowS < toS && !this.isTooLarge) {
      for (let us = STEP_US; us <= second && !this.isTooLarge; us += STEP_US)
        this.step(this.nowS * second + us);
      if (this.isTooLarge) break;
      this.nowS++;
      for (const [id, lengths] of this.queueLengths) lengths.push(this.getQueueLength(id));
    }
    return this;
  }

  /** Ends the fault now. */
  repair(): this {
    if (!this.isTooLarge) this.endFault(this.nowS);
    this.readCrashes();
    return this;
  }

  /** Begins the shock now. */
  shock(): this {
    if (!this.isTooLarge) this.startShock(this.nowS);
    return this;
  }

  private step(toUs: number): void {
    try {
      this.simulation.run(toUs);
    } catch (error) {
      // The simulator stops a run that has too many messages and timers under way.
      if (!(error instanceof SimulationError)) throw error;
      this.isTooLarge = true;
    }
    this.readCrashes();
    if (this.usedBudget >= 1) this.isTooLarge = true;
  }

  private getQueueLength(part: string): number {
    let longest = 0;
    for (const route of this.deliveries) {
      if (route.call?.from !== part) continue;
      route.running = route.running.filter(({ reply, ending }) => reply === null && ending === null);
      longest = Math.max(longest, route.unconfirmed - route.running.length);
    }
    return this.getLog(part).waiting + longest;
  }

  private getSpan(ref: number): PackedSpan {
    return (this.spansBySeries[getSeries(ref)] as PackedSpan[])[getIndexInSeries(ref)] as PackedSpan;
  }

  private getDelivery(call: Call | null): Route {
    return this.deliveries.find((route) => route.call === call) as Route;
  }

  private getLog(part: string): PartLog {
    return this.logs.get(part) as PartLog;
  }

  /** The `| 0` makes the engine store it in each span as a small integer. */
  private get nowUs(): number {
    return this.simulation.now | 0;
  }

  onSent({ ref, parent: parentRef, call: callIndex, kind }: Request, attempt: number): void {
    const atUs = this.nowUs;
    const route = (callIndex === USER_CALL ? this.userRoutes[kind] : this.callRoutes[callIndex]) as Route;
    const { call, target, isDelivery } = route;
    const parent = call && this.getSpan(parentRef);
    if (!parent && attempt === 1) this.requests.push(this.pool.takeRequest(kind, atUs));
    const request = parent?.request ?? (this.requests[parentRef] as UserRequest);
    const span = this.pool.takeSpan(parent ?? request, route.destination, atUs);
    const isRetry = attempt > 1 || (!isDelivery && parent?.isRetry === true);
    const isNeeded = parent === null || (parent.isNeeded && route.isRequired);
    span.setFlags(isRetry, isNeeded);
    const first = parent ? parent.firstChild : request.firstTry;
    // After a crash, a queue delivers its unconfirmed messages as if for the first time.
    if (attempt > 1 || (isDelivery && first && listFrom(first).some((other) => other.call === call)))
      request.hasTrouble = true;
    if (route.leadsToChange[kind]) request.hasChangingCall = true;
    if (first) getLast(first).next = span;
    else if (parent) parent.firstChild = span;
    else request.firstTry = span;
    if (getIndexInSeries(ref) === 0) this.spansBySeries[getSeries(ref)] = [span];
    else (this.spansBySeries[getSeries(ref)] as PackedSpan[]).push(span);
    target.attempts.push(span);
  }

  onQueued(ref: number, node: NodeId): void {
    const span = this.getSpan(ref);
    span.arriveAt(node);
    this.getLog(span.part).waiting++;
  }

  onStarted(ref: number, node: NodeId): void {
    const span = this.getSpan(ref);
    if (span.node !== null) this.getLog(span.part).waiting--;
    span.arriveAt(node);
    span.startedUs = this.nowUs;
    if (span.isDelivery) this.getDelivery(span.call).running.push(span);
  }

  onReplied(ref: number, node: NodeId, reply: Reply): void {
    const span = this.getSpan(ref);
    span.arriveAt(node);
    span.doneUs = this.nowUs;
    span.reply = reply;
    if (reply !== 'answer') return;
    const { request } = span;
    const log = this.getLog(span.part);
    if (log.isUnconsumed[request.kind]) log.waiting++;
    if (log.skipsChanges[request.kind]) request.hasTrouble = true;
    for (const route of this.deliveries) {
      const { from, skips } = route.call as Call;
      if (from === span.part && !skips.includes((this.system.kinds[request.kind] as RequestKind).id))
        route.unconfirmed++;
    }
  }

  onEnded(ref: number, ending: Ending): void {
    const span = this.getSpan(ref);
    span.endedUs = this.nowUs;
    span.ending = ending;
    const { call, request } = span;
    if (!isAnswered(span)) request.hasTrouble = true;
    if (call) {
      if (span.isDelivery && ending === 'answer') this.getDelivery(call).unconfirmed--;
      return;
    }
    if (ending !== 'answer' && listFrom(request.firstTry).length <= this.system.users.retries) return;
    request.endedUs = span.endedUs;
    request.isAnswered = ending === 'answer';
    if (!request.isAnswered || !request.hasTrouble) return;
    const missing: Call[] = [];
    collectMissing(this.system, span, missing);
    // A copy has no spare room.
    if (missing.length > 0) request.missing = missing.slice();
  }

  /** Nodes crash only at whole seconds, where a step ends, so nothing has happened to their spans since. */
  private readCrashes(): void {
    if (this.history.length === 0) return;
    for (const { type, node, at } of this.history)
      if (type === 'crashed') this.readCrash(node as NodeId, at | 0);
    this.history.length = 0;
  }

  /** Ends the node's jobs, and the attempts for which it was waiting. */
  private readCrash(node: NodeId, atUs: number): void {
    const { id } = getPart(this.system, node.slice(0, node.lastIndexOf('.')));
    for (const span of this.attempts.get(id) ?? []) {
      if (span.node !== node) continue;
      const awaited = listFrom(span.firstChild).filter(({ ending }) => ending === null);
      for (const child of awaited) Object.assign(child, { endedUs: atUs, ending: 'crash' });
      if (span.reply !== null) continue;
      if (span.startedUs === NEVER) this.getLog(span.part).waiting--;
      span.doneUs = atUs;
      span.reply = 'crash';
    }
  }
}
