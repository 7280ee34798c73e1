/** Simulates a system step by step, and builds the spans from its history. */

import { type HistoryEvent, type NodeId, type Simulation, SimulationError } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import type { Fault } from '../fault';
import { createSimulation, MAX_EVENTS } from '../protocol';
import { REF_SERIES } from '../protocol/attempts';
import { type SystemRecords, USER_CALL } from '../protocol/types';
import { type Call, getPart, listCallsFrom, type RequestKind, type System } from '../system';
import { collectMissing, isAnswered, NEVER, type Run, type Span, type UserRequest } from './spans';

/** An attempt that a policy blocks causes no event, so spans need a limit of their own. */
const MAX_SPANS = 500_000;
/** The history is read after each step, so that it stays short. */
const STEP_US = 100 * ms;
const NONE: readonly never[] = [];

/** Unlike `push`, this reserves no room for more items, and it is much faster than `concat`. */
function append(spans: readonly Span[], span: Span): Span[] {
  const longer = new Array<Span>(spans.length + 1);
  for (let i = 0; i < spans.length; i++) longer[i] = spans[i] as Span;
  longer[spans.length] = span;
  return longer;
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
  private spanCount = 0;
  /** By part id, the requests that wait for a worker. */
  private readonly waiting = new Map<string, number>();
  /** For each call of a queue, the messages that its consumer hasn't confirmed. */
  private readonly unconfirmed = new Map<Call, number>();

  constructor(
    readonly system: System,
    readonly fault: Fault | null,
    readonly seed: number,
  ) {
    const { simulation, repair } = createSimulation(system, fault, seed, {
      trace: null,
      history: this.history,
    });
    this.simulation = simulation;
    this.endFault = repair;
    for (const { id, type } of system.parts) {
      this.attempts.set(id, []);
      this.queueLengths.set(id, [0]);
      if (type === 'queue') for (const call of listCallsFrom(system, id)) this.unconfirmed.set(call, 0);
    }
  }

  /** The share of its limits that the run has used, from 0 to 1. */
  get usedBudget(): number {
    return Math.max(this.simulation.index / MAX_EVENTS, this.spanCount / MAX_SPANS);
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
    let length = this.waiting.get(part) ?? 0;
    for (const [{ from }, count] of this.unconfirmed) if (from === part) length = Math.max(length, count);
    return length;
  }

  private getSpan(ref: number): Span {
    return (this.spansBySeries[ref % REF_SERIES] as Span[])[Math.floor(ref / REF_SERIES) - 1] as Span;
  }

  private countWaiting({ part }: Span, change: number): void {
    this.waiting.set(part, (this.waiting.get(part) ?? 0) + change);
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
        return this.countWaiting(span, 1);
      }
      case 'started': {
        const span = this.getSpan(value as number);
        if (span.node !== null) this.countWaiting(span, -1);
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

  private readSent([ref, parentRef, callIndex, kind, attempt]: SystemRecords['sent'], atUs: number): void {
    const call = callIndex === USER_CALL ? null : (this.system.calls[callIndex] as Call);
    const parent = call && this.getSpan(parentRef);
    if (!parent && attempt === 1)
      this.requests.push({
        kind,
        sentUs: atUs,
        tries: NONE,
        endedUs: NEVER,
        isAnswered: false,
        hasTrouble: false,
        missing: NONE,
      });
    const request = parent?.request ?? (this.requests[parentRef] as UserRequest);
    const isDelivery = call !== null && this.unconfirmed.has(call);
    const span: Span = {
      request,
      parent,
      call,
      part: call?.to ?? (this.system.kinds[kind] as RequestKind).entry,
      isRetry: attempt > 1 || (!isDelivery && parent?.isRetry === true),
      isDelivery,
      isNeeded: parent === null || (parent.isNeeded && !isDelivery && !call?.isOptional),
      children: NONE,
      node: null,
      sentUs: atUs,
      startedUs: NEVER,
      doneUs: NEVER,
      reply: null,
      endedUs: NEVER,
      ending: null,
    };
    if (parent) parent.children = append(parent.children, span);
    else request.tries = append(request.tries, span);
    // After a crash, a queue delivers its unconfirmed messages as if for the first time.
    if (attempt > 1 || (isDelivery && parent?.children.some((s) => s !== span && s.call === call)))
      request.hasTrouble = true;
    this.spansBySeries[ref % REF_SERIES]?.push(span);
    this.attempts.get(span.part)?.push(span);
    this.spanCount++;
  }

  private readReply([ref, reply]: SystemRecords['replied'], node: NodeId, atUs: number): void {
    const span = this.getSpan(ref);
    span.node = node;
    span.doneUs = atUs;
    span.reply = reply;
    if (reply !== 'answer' || this.unconfirmed.size === 0) return;
    const { id } = this.system.kinds[span.request.kind] as RequestKind;
    for (const [call, count] of this.unconfirmed)
      if (call.from === span.part && !call.skips.includes(id)) this.unconfirmed.set(call, count + 1);
  }

  private readEnding([ref, ending]: SystemRecords['ended'], atUs: number): void {
    const span = this.getSpan(ref);
    span.endedUs = atUs;
    span.ending = ending;
    const { call, request } = span;
    if (!isAnswered(span)) request.hasTrouble = true;
    if (call) {
      if (span.isDelivery && ending === 'answer')
        this.unconfirmed.set(call, (this.unconfirmed.get(call) ?? 0) - 1);
      return;
    }
    if (ending !== 'answer' && request.tries.length <= this.system.users.retries) return;
    request.endedUs = atUs;
    request.isAnswered = ending === 'answer';
    if (!request.isAnswered || !request.hasTrouble) return;
    const missing: Call[] = [];
    collectMissing(this.system, span, missing);
    request.missing = missing;
  }

  /** Ends the node's jobs, and the attempts for which it was waiting. */
  private readCrash(node: NodeId, atUs: number): void {
    const { id } = getPart(this.system, node.slice(0, node.lastIndexOf('.')));
    for (const span of this.attempts.get(id) ?? []) {
      if (span.node !== node) continue;
      const awaited = span.children.filter(({ ending }) => ending === null);
      for (const child of awaited) Object.assign(child, { endedUs: atUs, ending: 'crash' });
      if (span.reply !== null) continue;
      if (span.startedUs === NEVER) this.countWaiting(span, -1);
      span.doneUs = atUs;
      span.reply = 'crash';
    }
  }
}
