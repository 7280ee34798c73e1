/**
 * The coordinator, which the paper calls the saga execution component (SEC). It runs a saga's transactions in
 * order. If one fails, it compensates the earlier ones in reverse order.
 */

import type { Context, NodeId, Role } from '#/engine/sim';
import { getSafeguard } from './mutants';
import type { SagaMessages, SagaParams } from './params';

type SagaResult = 'completed' | 'compensated' | 'left halfway';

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
  readonly status: 'begun' | SagaResult;
}

export interface CoordinatorDisk {
  log: readonly LogRecord[];
}

type CoordinatorContext = Context<SagaMessages, SagaParams, CoordinatorDisk>;

function appendToLog(ctx: CoordinatorContext, sagaId: string, status: LogRecord['status']): void {
  if (getSafeguard(ctx, 'keepsLog')) ctx.append('log', { saga: sagaId, status });
}

/** Adds the outcome of a step to the history, for the scene. */
const recordStep = (ctx: CoordinatorContext, sagaId: string, service: NodeId | undefined, outcome: string) =>
  ctx.record({ kind: 'effect', name: `step of ${sagaId}`, value: `${service} ${outcome}` });

const getTimeoutTimerName = (id: string): string => `wait for ${id}`;
const getRetryTimerName = (id: string): string => `retry for ${id}`;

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
  const [nextService] = remaining;
  if (nextService === undefined) return endSaga(ctx, state, id, 'completed');
  state.sagas[id] = { status: 'running', remaining, attempts: 1 };
  ctx.send(nextService, 'transaction', id);
  ctx.after(getTimeoutTimerName(id), ctx.params.timeoutUs, id);
}

/** Compensations are retried until they are acknowledged. */
function runNextCompensation(
  ctx: CoordinatorContext,
  state: CoordinatorState,
  id: string,
  remaining: readonly NodeId[],
  attempts = 1,
): void {
  const [nextService] = remaining;
  if (nextService === undefined) return endSaga(ctx, state, id, 'compensated');
  state.sagas[id] = { status: 'compensating', remaining, attempts };
  ctx.send(nextService, 'compensation', id);
  if (attempts !== getSafeguard(ctx, 'compensationTries'))
    ctx.after(getRetryTimerName(id), ctx.params.retryIntervalUs, id);
}

/** Compensates the first `reachedCount` services, which may have run their transaction, in reverse order. */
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
    recordStep(ctx, id, from, kind);
    const remainingServices = saga.remaining.slice(1);
    if (kind === 'compensated') {
      ctx.cancel(getRetryTimerName(id));
      return runNextCompensation(ctx, state, id, remainingServices);
    }
    ctx.cancel(getTimeoutTimerName(id));
    if (kind === 'done') runNextTransaction(ctx, state, id, remainingServices);
    else abortSaga(ctx, state, id, ctx.nodes('service').length - saga.remaining.length);
  },
  onTimer(ctx, state, { data }) {
    const id = data as string;
    const { status, remaining, attempts } = state.sagas[id] as Saga;
    if (status === 'compensating') return runNextCompensation(ctx, state, id, remaining, attempts + 1);
    recordStep(ctx, id, remaining[0], 'timeout');
    const inDoubtCount = getSafeguard(ctx, 'compensatesInDoubt') ? 1 : 0;
    abortSaga(ctx, state, id, ctx.nodes('service').length - remaining.length + inDoubtCount);
  },
  /** An unfinished saga may have reached any service, so all of them are compensated. */
  onRecover(ctx, durable): CoordinatorState {
    const state: CoordinatorState = { sagas: {} };
    for (const { status, saga } of durable.log ?? []) {
      state.sagas[saga] = { status: status === 'begun' ? 'running' : status, remaining: [], attempts: 0 };
    }
    for (const [id, { status }] of Object.entries(state.sagas)) {
      if (status === 'running') abortSaga(ctx, state, id, ctx.nodes('service').length);
    }
    return state;
  },
  describe({ sagas }: CoordinatorState, durable) {
    const lastSaga = Object.values(sagas).at(-1);
    return {
      label: lastSaga ? describeSaga(lastSaga) : 'ready',
      facts: [
        { name: 'sagas that it knows', value: String(Object.keys(sagas).length) },
        {
          name: 'log',
          value: (durable.log ?? []).map(({ status }) => status).join(', ') || 'empty',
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
