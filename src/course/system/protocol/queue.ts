/** A durable message queue. It answers once it has stored a message, and delivers that to each consumer at least once. */

import type { NodeId } from '#/engine/sim';
import { ms } from '#/engine/units';
import { type Call, getPart, listCallsFrom, type Part, type System } from '../system';
import {
  createAttempt,
  createBalancer,
  createTimeouts,
  drawWorkUs,
  type RefCounter,
  record,
  sendReply,
  startRefs,
  startTimeout,
  type Timeouts,
  takeExpired,
} from './attempts';
import type { Ending, Request, SystemContext, SystemDisk, SystemRole } from './types';

/** How long a delivery that failed keeps its place before it is repeated. */
export const REDELIVERY_MS = 1000;

type Delivery = { readonly consumer: number; readonly offset: number; readonly attempt: number };

interface ConsumerState {
  /** The offsets of the messages that wait for their first delivery, from `next` on. */
  readonly offsets: number[];
  next: number;
  openCount: number;
  turn: number;
  readonly timeouts: Timeouts;
}

interface QueueState extends RefCounter {
  readonly consumers: readonly ConsumerState[];
  /** Messages that are being stored, by ref. */
  readonly arriving: Record<number, { readonly from: NodeId; readonly request: Request }>;
  readonly open: Record<number, Delivery>;
}

type TimerData = { stored: number } | { redeliver: Delivery } | { timeouts: number } | null;

/** Returns how many messages a queue hands to a consumer at a time. */
export function getDeliveryLimit(system: System, { to, bulkhead }: Call): number {
  const { type, workers, replicas } = getPart(system, to);
  return bulkhead || workers * (type === 'database' ? 1 : replicas);
}

export function createQueue(system: System, part: Part): SystemRole<QueueState> {
  const calls = listCallsFrom(system, part.id);
  const consumers = calls.map((call) => ({
    callIndex: system.calls.indexOf(call),
    limit: getDeliveryLimit(system, call),
    isSkipped: system.kinds.map(({ id }) => call.skips.includes(id)),
    pickReplica: createBalancer(getPart(system, call.to)),
  }));
  const getConsumer = (index: number) => consumers[index] as (typeof consumers)[number];
  const getConsumerState = (state: QueueState, index: number) => state.consumers[index] as ConsumerState;

  function deliver(ctx: SystemContext, state: QueueState, delivery: Delivery): void {
    const { callIndex, pickReplica } = getConsumer(delivery.consumer);
    const consumerState = getConsumerState(state, delivery.consumer);
    const message = ctx.list('messages')?.[delivery.offset] as Request;
    const request = createAttempt(ctx, state, message, callIndex, delivery.attempt);
    state.open[request.ref] = delivery;
    ctx.send(pickReplica(ctx, consumerState.turn++), 'request', request);
    startTimeout(ctx, consumerState.timeouts, request.ref);
  }

  function deliverWaiting(ctx: SystemContext, state: QueueState): void {
    for (const [consumer, consumerState] of state.consumers.entries()) {
      const { offsets } = consumerState;
      while (consumerState.openCount < getConsumer(consumer).limit && consumerState.next < offsets.length) {
        consumerState.openCount++;
        deliver(ctx, state, { consumer, offset: offsets[consumerState.next++] as number, attempt: 1 });
      }
    }
  }

  function endDelivery(ctx: SystemContext, state: QueueState, ref: number, ending: Ending): void {
    const delivery = state.open[ref];
    if (!delivery) return;
    delete state.open[ref];
    record(ctx, 'ended', [ref, ending]);
    if (ending !== 'answer') {
      const redeliver = { ...delivery, attempt: delivery.attempt + 1 };
      return ctx.after(`redeliver ${ref}`, REDELIVERY_MS * ms, { redeliver });
    }
    ctx.append('confirmed', [delivery.consumer, delivery.offset]);
    getConsumerState(state, delivery.consumer).openCount--;
    deliverWaiting(ctx, state);
  }

  function store(ctx: SystemContext, state: QueueState, ref: number): void {
    const { from, request } = state.arriving[ref] as QueueState['arriving'][number];
    delete state.arriving[ref];
    const offset = ctx.list('messages')?.length ?? 0;
    ctx.append('messages', request);
    for (const [index, { isSkipped }] of consumers.entries())
      if (!isSkipped[request.kind]) getConsumerState(state, index).offsets.push(offset);
    sendReply(ctx, from, ref, 'answer');
    deliverWaiting(ctx, state);
  }

  const isFull = (state: QueueState) =>
    state.consumers.some(({ offsets, next }) => offsets.length - next >= Math.max(1, part.queueLimit));

  function recover(ctx: SystemContext, { messages = [], confirmed = [] }: Partial<SystemDisk>): QueueState {
    if (ctx.params.refusingPart !== part.id) ctx.after('resume', 0);
    return {
      lastRef: startRefs(ctx),
      arriving: {},
      open: {},
      consumers: calls.map(({ timeoutMs }, index) => {
        const done = new Set(confirmed.flatMap(([consumer, offset]) => (consumer === index ? offset : [])));
        const { isSkipped } = getConsumer(index);
        return {
          offsets: messages.flatMap(({ kind }, offset) =>
            isSkipped[kind] || done.has(offset) ? [] : offset,
          ),
          next: 0,
          openCount: 0,
          turn: 0,
          timeouts: createTimeouts(index, timeoutMs),
        };
      }),
    };
  }

  return {
    init: (ctx) => recover(ctx, {}),
    onRecover: recover,
    onMessage(ctx, state, { from, kind, body }) {
      if (kind === 'fill') return;
      const { ref } = body;
      if (kind !== 'request') return endDelivery(ctx, state, ref, kind);
      if (ctx.params.refusingPart === part.id) return sendReply(ctx, from, ref, 'refusal');
      if (isFull(state)) return sendReply(ctx, from, ref, 'rejection');
      state.arriving[ref] = { from, request: body };
      record(ctx, 'started', ref);
      ctx.after(`${ref}`, drawWorkUs(ctx, part, ref), { stored: ref });
    },
    onTimer(ctx, state, timer) {
      const data = timer.data as TimerData;
      if (data === null) return deliverWaiting(ctx, state);
      if ('stored' in data) return store(ctx, state, data.stored);
      if ('redeliver' in data) return deliver(ctx, state, data.redeliver);
      const { timeouts } = getConsumerState(state, data.timeouts);
      for (const ref of takeExpired(ctx, timeouts, state.open)) endDelivery(ctx, state, ref, 'timeout');
    },
  };
}
