/**
 * The service role. It runs or compensates one transaction per saga, and records the result so that duplicate
 * requests are harmless.
 */

import type { Context, Json, Role } from '#/engine/sim';
import { getSafeguard } from './mutants';
import type { SagaMessages, SagaParams } from './params';

type TransactionState = 'done' | 'rejected' | 'compensated';

/** The state of each saga's transaction, by saga ID. Null if the service has forgotten it. */
export type ServiceDisk = Record<string, TransactionState | null>;

function formatTransactionState(transactionState: Json | undefined): string {
  if (transactionState === 'done') return 'booked';
  if (transactionState === 'rejected') return 'full';
  if (transactionState === 'compensated') return 'cancelled';
  return 'not booked';
}

const isFull = (ctx: Context<SagaMessages, SagaParams, ServiceDisk>): boolean =>
  ctx.params.lastServiceRejects && ctx.self === ctx.nodes('service').at(-1);

export const service: Role<unknown, SagaMessages, SagaParams, ServiceDisk> = {
  init: () => ({}),
  onMessage(ctx, _state, { body, from, kind }) {
    const sagaId = body;
    const previousState = ctx.durable(sagaId) ?? null;
    if (kind === 'compensation') {
      const nextState = getSafeguard(ctx, 'remembersCompensations') ? 'compensated' : null;
      if (nextState !== previousState) ctx.persist(sagaId, nextState);
      ctx.send(from, 'compensated', sagaId);
      return;
    }
    // The transaction arrived after its compensation, so the coordinator is no longer waiting.
    if (previousState === 'compensated') return;
    const nextState = previousState ?? (isFull(ctx) ? 'rejected' : 'done');
    if (previousState === null) ctx.persist(sagaId, nextState);
    ctx.send(from, nextState, sagaId);
  },
  describe(_state, durable) {
    const states = Object.values(durable).filter((transactionState) => transactionState !== null);
    const lastState = states.at(-1);
    return {
      label: formatTransactionState(lastState),
      facts: [
        {
          name: 'bookings',
          value: String(states.filter((transactionState) => transactionState === 'done').length),
        },
      ],
    };
  },
};
