/** Simulates a system step by step, and builds the spans from its history. */

import { type HistoryEvent, type NodeId, type Simulation, SimulationError } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import type { Fault } from '../fault';
import { createSimulation, MAX_EVENTS } from '../protocol';
import { REF_SERIES } from '../protocol/attempts';
import { type SystemRecords, USER_CALL } from '../protocol/types';
import { type Call, getPart, type RequestKind, type System } from '../system';
import { SpanPool } from './span-pool';
import { collectMissing, getLast, listFrom, isAnswered, NEVER, type Run, type Span, type UserRequest } from './spans';

/** An attempt that a policy blocks causes no event, so spans need a limit of their own. */
const MAX_SPANS = 500_000;
/** The history is read after each step, so that it stays short. */
const STEP_US = 100 * ms;

/** What the recorder keeps for one part. */
interface PartLog {
  readonly id: string;
  readonly attempts: Span[];
  /** The requests that wait for a worker. */
  waiting: number;
}

/** A call, or the users' way to a service, with all that a new span needs to know of it. */
interface Route {
  readonly call: Call | null;
  readonly target: PartLog;
  readonly isDelivery: boolean;
  readonly isRequired: boolean;
  readonly isChanging: boolean;
  /** For a queue's call, the messages that its consumer hasn't confirmed. */
  unconfirmed: number;
}

export class Recorder implements Run {
  readonly requests: UserRequest[] = [];
  readonly attempts = new Map<string, Span[]>();
  readonly queueLengths = new Map<string, number[]>();
  nowS = 0;
  /** Whether the run has outgrown its limits. It then stays at `nowS`. */
  isTooLarge = false;

  private readonly history: HistoryEvent[] = [];
  private readonly simulation: Simulation;
  private readonly endFault: (atS: number) => void;
  private readonly spansBySeries: Span[][] = Array.from({ length: REF_SERIES }, () => []);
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
    pool.reset();
    const { simulation, repair } = createSimulation(system, fault, seed, {
      trace: null,
      history: this.history,
    });
    this.simulation = simulation;
    this.endFault = repair;
    for (const { id } of system.parts) {
      const log: PartLog = { id, attempts: [], waiting: 0 };
      this.logs.set(id, log);
      this.attempts.set(id, log.attempts);
      this.queueLengths.set(id, [0]);
    }
    const createRoute = (call: Call | null, to: string): Route => {
      const isDelivery = call !== null && getPart(system, call.from).type === 'queue';
      return {
        call,
        target: this.getLog(to),
        isDelivery,
        isRequired: !isDelivery && !call?.isOptional,
        isChanging: call !== null && call.effect !== 'reads',
        unconfirmed: 0,
      };
    };
    this.callRoutes = system.calls.map((call) => createRoute(call, call.to));
    this.userRoutes = system.kinds.map(({ entry }) => createRoute(null, entry));
    this.deliveries = this.callRoutes.filter(({ isDelivery }) => isDelivery);
  }

  /** The share of its limits that the run has used, from 0 to 1. */
  get usedBudget(): number {
    return Math.max(this.simulation.index / MAX_EVENTS, this.pool.spanCount / MAX_SPANS);
  }

  /** Simulates up to a whole second, or until the run is too large. */
  advance(toS: number): this {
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
    for (const event of this.history) this.read(event);
    this.history.length = 0;
    if (this.usedBudget >= 1) this.isTooLarge = true;
  }

  private getQueueLength(part: string): number {
    let length = this.getLog(part).waiting;
    for (const { call, unconfirmed } of this.deliveries)
      if (call?.from === part) length = Math.max(length, unconfirmed);
    return length;
  }

  private getSpan(ref: number): Span {
    return (this.spansBySeries[ref % REF_SERIES] as Span[])[((ref / REF_SERIES) | 0) - 1] as Span;
  }

  private getLog(part: string): PartLog {
    return this.logs.get(part) as PartLog;
  }

  private read(event: HistoryEvent): void {
    if (event.type === 'crashed') return this.readCrash(event.node as NodeId, event.at | 0);
    if (event.type !== 'recorded' || event.record.kind !== 'effect') return;
    const { node } = event;
    // Makes the engine store it in each span as a small integer.
    const at = event.at | 0;
    const { value } = event.record;
    switch (event.record.name as keyof SystemRecords) {
      case 'sent':
        return this.readSent(value as SystemRecords['sent'], at);
      case 'queued': {
        const span = this.getSpan(value as number);
        span.node = node;
        this.getLog(span.part).waiting++;
        return;
      }
      case 'started': {
        const span = this.getSpan(value as number);
        if (span.node !== null) this.getLog(span.part).waiting--;
        span.node = node;
        span.startedUs = at;
        return;
      }
      case 'replied':
        return this.readReply(value as SystemRecords['replied'], node, at);
      case 'ended':
        return this.readEnding(value as SystemRecords['ended'], at);
    }
  }

  // These index their tuples, because to destructure one costs an iterator.
  private readSent(sent: SystemRecords['sent'], atUs: number): void {
    const ref = sent[0];
    const parentRef = sent[1];
    const callIndex = sent[2];
    const kind = sent[3];
    const attempt = sent[4];
    const route = (callIndex === USER_CALL ? this.userRoutes[kind] : this.callRoutes[callIndex]) as Route;
    const { call, target, isDelivery } = route;
    const parent = call && this.getSpan(parentRef);
    if (!parent && attempt === 1) this.requests.push(this.pool.takeRequest(kind, atUs));
    const request = parent?.request ?? (this.requests[parentRef] as UserRequest);
    const span = this.pool.takeSpan(request, parent, atUs);
    span.call = call;
    span.part = target.id;
    span.isRetry = attempt > 1 || (!isDelivery && parent?.isRetry === true);
    span.isDelivery = isDelivery;
    span.isNeeded = parent === null || (parent.isNeeded && route.isRequired);
    const first = parent ? parent.firstChild : request.firstTry;
    // After a crash, a queue delivers its unconfirmed messages as if for the first time.
    if (attempt > 1 || (isDelivery && first && listFrom(first).some((other) => other.call === call)))
      request.hasTrouble = true;
    if (route.isChanging) request.hasChangingCall = true;
    if (first) getLast(first).next = span;
    else if (parent) parent.firstChild = span;
    else request.firstTry = span;
    (this.spansBySeries[ref % REF_SERIES] as Span[]).push(span);
    target.attempts.push(span);
  }

  private readReply(replied: SystemRecords['replied'], node: NodeId, atUs: number): void {
    const span = this.getSpan(replied[0]);
    span.node = node;
    span.doneUs = atUs;
    span.reply = replied[1];
    if (span.reply !== 'answer') return;
    for (const route of this.deliveries) {
      const { from, skips } = route.call as Call;
      if (from === span.part && !skips.includes((this.system.kinds[span.request.kind] as RequestKind).id))
        route.unconfirmed++;
    }
  }

  private readEnding(ended: SystemRecords['ended'], atUs: number): void {
    const span = this.getSpan(ended[0]);
    const ending = ended[1];
    span.endedUs = atUs;
    span.ending = ending;
    const { call, request } = span;
    if (!isAnswered(span)) request.hasTrouble = true;
    if (call) {
      if (span.isDelivery && ending === 'answer')
        (this.deliveries.find((route) => route.call === call) as Route).unconfirmed--;
      return;
    }
    if (ending !== 'answer' && listFrom(request.firstTry).length <= this.system.users.retries) return;
    request.endedUs = atUs;
    request.isAnswered = ending === 'answer';
    if (!request.isAnswered || !request.hasTrouble) return;
    const missing: Call[] = [];
    collectMissing(this.system, span, missing);
    // A copy has no spare room.
    if (missing.length > 0) request.missing = missing.slice();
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
