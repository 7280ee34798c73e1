/**
 * The coordinator, which the paper calls the saga execution component (SEC). It runs a saga's transactions in
 * order. If one fails, it compensates the earlier ones in reverse order.
 */

import type { Context, NodeId, Role } from '#/sim';
import { getSafeguard, type SagaMessages, type SagaParams } from './params';

export type SagaResult = 'completed' | 'compensated' | 'left halfway';

interface Saga {
  status: 'running' | 'compensating' | SagaResult;
  /** The services still to be called, starting with the current one. */
  remaining: readonly NodeId[];
  /** Requests sent to the current service. */
  attempts: number;
}

export interface CoordinatorState {
  sagas: Record<string, Saga>;
}

interface LogRecord {
  readonly saga: string;
  readonly is: 'begun' | SagaResult;
}

export interface CoordinatorDisk {
  log: readonly LogRecord[];
}

type CoordinatorContext = Context<SagaMessages, SagaParams, CoordinatorDisk>;

function appendToLog(ctx: CoordinatorContext, saga: string, status: LogRecord['is']): void {
  if (getSafeguard(ctx, 'keepsLog')) ctx.append('log', { saga, is: status });
}

const timeoutTimer = (id: string): string => `wait for ${id}`;
const retryTimer = (id: string): string => `retry for ${id}`;

const COMPLETE_OPERATION: Readonly<Record<SagaResult, (ctx: CoordinatorContext, id: string) => void>> = {
  completed: (ctx, id) => ctx.complete(id, 'ok', { as: 'value', value: 'booked' }),
  compensated: (ctx, id) => ctx.complete(id, 'failed', { as: 'error', value: 'cancelled' }),
  'left halfway': (ctx, id) => ctx.complete(id, 'failed', { as: 'error', value: 'failed' }),
};

function endSaga(ctx: CoordinatorContext, state: CoordinatorState, id: string, status: SagaResult): void {
  state.sagas[id] = { status, remaining: [], attempts: 0 };
  appendToLog(ctx, id, status);
  COMPLETE_OPERATION[status](ctx, id);
}

function runNextTransaction(
  ctx: CoordinatorContext,
  state: CoordinatorState,
  id: string,
  remaining: readonly NodeId[],
): void {
  const [next] = remaining;
  if (next === undefined) return endSaga(ctx, state, id, 'completed');
  state.sagas[id] = { status: 'running', remaining, attempts: 1 };
  ctx.send(next, 'transaction', id);
  ctx.after(timeoutTimer(id), ctx.params.patienceUs, id);
}

/** Compensations are retried until they are acknowledged. */
function runNextCompensation(
  ctx: CoordinatorContext,
  state: CoordinatorState,
  id: string,
  remaining: readonly NodeId[],
  attempts = 1,
): void {
  const [next] = remaining;
  if (next === undefined) return endSaga(ctx, state, id, 'compensated');
  state.sagas[id] = { status: 'compensating', remaining, attempts };
  ctx.send(next, 'compensation', id);
  if (attempts !== getSafeguard(ctx, 'compensationTries')) ctx.after(retryTimer(id), ctx.params.againUs, id);
}

/** @param reachedCount The number of services that may have run their transaction. */
function abortSaga(ctx: CoordinatorContext, state: CoordinatorState, id: string, reachedCount: number): void {
  if (!getSafeguard(ctx, 'compensates')) return endSaga(ctx, state, id, 'left halfway');
  runNextCompensation(ctx, state, id, ctx.nodes('service').slice(0, reachedCount).reverse());
}

export const coordinator: Role<CoordinatorState, SagaMessages, SagaParams, CoordinatorDisk> = {
  init: (): CoordinatorState => ({ sagas: {} }),
  onInvoke(ctx, state, { id }) {
    appendToLog(ctx, id, 'begun');
    runNextTransaction(ctx, state, id, ctx.nodes('service'));
  },
  onMessage(ctx, state, { body, from, kind }) {
    const id = body;
    const saga = state.sagas[id];
    // Ignore duplicate and late replies.
    if (saga?.remaining[0] !== from || (saga.status === 'compensating') !== (kind === 'compensated')) return;
    const rest = saga.remaining.slice(1);
    if (kind === 'compensated') {
      ctx.cancel(retryTimer(id));
      return runNextCompensation(ctx, state, id, rest);
    }
    ctx.cancel(timeoutTimer(id));
    if (kind === 'done') runNextTransaction(ctx, state, id, rest);
    else abortSaga(ctx, state, id, ctx.nodes('service').length - saga.remaining.length);
  },
  onTimer(ctx, state, { data }) {
    const id = data as string;
    const { status, remaining, attempts } = state.sagas[id] as Saga;
    if (status === 'compensating') return runNextCompensation(ctx, state, id, remaining, attempts + 1);
    const inDoubtCount = getSafeguard(ctx, 'compensatesInDoubt') ? 1 : 0;
    abortSaga(ctx, state, id, ctx.nodes('service').length - remaining.length + inDoubtCount);
  },
  /** An unfinished saga may have reached any service, so all of them are compensated. */
  onRecover(ctx, durable): CoordinatorState {
    const state: CoordinatorState = { sagas: {} };
    for (const { is: status, saga } of durable.log ?? []) {
      state.sagas[saga] = { status: status === 'begun' ? 'running' : status, remaining: [], attempts: 0 };
    }
    for (const [id, { status }] of Object.entries(state.sagas)) {
      if (status === 'running') abortSaga(ctx, state, id, ctx.nodes('service').length);
    }
    return state;
  },
  describe({ sagas }: CoordinatorState, durable) {
    const last = Object.values(sagas).at(-1);
    return {
      label: last ? describeSaga(last) : 'ready',
      emphasis: 'filled',
      facts: [
        { name: 'sagas that it knows', value: String(Object.keys(sagas).length) },
        {
          name: 'log',
          value: (durable.log ?? []).map(({ is: status }) => status).join(', ') || 'empty',
        },
      ],
    };
  },
};

function describeSaga({ status, remaining }: Saga): string {
  if (status === 'running') return `books a ${remaining[0]}`;
  if (status === 'compensating') return `cancels the ${remaining[0]}`;
  return { completed: 'says “booked”', compensated: 'says “cancelled”', 'left halfway': 'says “failed”' }[
    status
  ];
}
