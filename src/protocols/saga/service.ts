/**
 * The service role. It runs or compensates one transaction per saga, and records the result so that duplicate
 * requests are harmless.
 */

import type { Context, Json, Role } from '#/sim';
import { getSafeguard, type SagaMessages, type SagaParams } from './params';

type TransactionState = 'done' | 'refused' | 'compensated';

/** The state of each saga's transaction, by saga ID. Null if the service has forgotten it. */
export type ServiceDisk = Record<string, TransactionState | null>;

export const formatTransactionState = (transactionState: Json | undefined): string =>
  transactionState === 'done'
    ? 'booked'
    : transactionState === 'refused'
      ? 'full'
      : transactionState === 'compensated'
        ? 'cancelled'
        : 'not booked';

const isFull = (ctx: Context<SagaMessages, SagaParams, ServiceDisk>): boolean =>
  ctx.params.lastRefuses && ctx.self === ctx.nodes('service').at(-1);

export const service: Role<unknown, SagaMessages, SagaParams, ServiceDisk> = {
  init: () => ({}),
  onMessage(ctx, _state, { body, from, kind }) {
    const sagaId = body;
    const previous = ctx.durable(sagaId) ?? null;
    if (kind === 'compensation') {
      const next = getSafeguard(ctx, 'remembersCompensations') ? 'compensated' : null;
      if (next !== previous) ctx.persist(sagaId, next);
      ctx.send(from, 'compensated', sagaId);
      return;
    }
    // The transaction arrived after its compensation, so the coordinator is no longer waiting.
    if (previous === 'compensated') return;
    const next = previous ?? (isFull(ctx) ? 'refused' : 'done');
    if (previous === null) ctx.persist(sagaId, next);
    ctx.send(from, next, sagaId);
  },
  describe(_state, durable) {
    const states = Object.values(durable).filter((transactionState) => transactionState !== null);
    const last = states.at(-1);
    return {
      label: formatTransactionState(last),
      emphasis: last === 'done' ? 'filled' : 'outline',
      facts: [
        {
          name: 'bookings',
          value: String(states.filter((transactionState) => transactionState === 'done').length),
        },
      ],
    };
  },
};
