/**
 * The saga execution component (SEC in the paper): it runs the transactions of a saga one by one. If one fails, it runs the
 * compensations of those before it, the last first. Leaves out save-points, and going on after a failure (forward recovery).
 */

import type { Context, Json, NodeId, Role } from '#/sim';
import { precaution } from './precautions';

/** How a saga ends: all transactions done, all compensated, or left as they are. */
export type End = 'completed' | 'compensated' | 'left halfway';

export interface Saga {
  is: 'running' | 'compensating' | End;
  /** Whom it waits for, and after that one the others in their order. */
  left: readonly NodeId[];
  /** How often it has asked that one. */
  tries: number;
}

export interface SecState {
  sagas: Record<string, Saga>;
}

interface Noted {
  readonly saga: string;
  readonly is: 'begun' | End;
}

const LOG = 'log';

export const logIn = (durable: Readonly<Record<string, Json>>): readonly Noted[] =>
  (durable[LOG] as unknown as readonly Noted[] | undefined) ?? [];

function note(ctx: Context, saga: string, is: Noted['is']): void {
  if (precaution(ctx, 'keepsLog')) ctx.append(LOG, { saga, is });
}

const patience = (id: string): string => `wait for ${id}`;
const again = (id: string): string => `retry for ${id}`;

const ANSWERS: Readonly<Record<End, (ctx: Context, id: string) => void>> = {
  completed: (ctx, id) => ctx.complete(id, 'ok', { as: 'value', value: 'booked' }),
  compensated: (ctx, id) => ctx.complete(id, 'failed', { as: 'error', value: 'cancelled' }),
  'left halfway': (ctx, id) => ctx.complete(id, 'failed', { as: 'error', value: 'failed' }),
};

function end(ctx: Context, state: SecState, id: string, is: End): void {
  state.sagas[id] = { is, left: [], tries: 0 };
  note(ctx, id, is);
  ANSWERS[is](ctx, id);
}

/** Asks the next service for its transaction. */
function run(ctx: Context, state: SecState, id: string, left: readonly NodeId[]): void {
  const [next] = left;
  if (next === undefined) return end(ctx, state, id, 'completed');
  state.sagas[id] = { is: 'running', left, tries: 1 };
  ctx.send(next, 'transaction', id);
  ctx.after(patience(id), ctx.params.patienceUs as number, id);
}

/** Asks the next service for its compensation, until it says that it is done. */
function compensate(ctx: Context, state: SecState, id: string, left: readonly NodeId[], tries = 1): void {
  const [next] = left;
  if (next === undefined) return end(ctx, state, id, 'compensated');
  state.sagas[id] = { is: 'compensating', left, tries };
  ctx.send(next, 'compensation', id);
  if (tries !== precaution(ctx, 'compensationTries')) ctx.after(again(id), ctx.params.againUs as number, id);
}

/** `reached`: how many services may have carried out their transaction. */
function fail(ctx: Context, state: SecState, id: string, reached: number): void {
  if (!precaution(ctx, 'compensates')) return end(ctx, state, id, 'left halfway');
  compensate(ctx, state, id, ctx.nodes('service').slice(0, reached).reverse());
}

export const sec: Role = {
  init: (): SecState => ({ sagas: {} }),
  onInvoke(ctx, state: SecState, { id }) {
    note(ctx, id, 'begun');
    run(ctx, state, id, ctx.nodes('service'));
  },
  onMessage(ctx, state: SecState, { body, from, kind }) {
    const id = body as string;
    const saga = state.sagas[id];
    // A copy, or an answer that comes too late.
    if (saga?.left[0] !== from || (saga.is === 'compensating') !== (kind === 'compensated')) return;
    const rest = saga.left.slice(1);
    if (kind === 'compensated') {
      ctx.cancel(again(id));
      return compensate(ctx, state, id, rest);
    }
    ctx.cancel(patience(id));
    if (kind === 'done') run(ctx, state, id, rest);
    else fail(ctx, state, id, ctx.nodes('service').length - saga.left.length);
  },
  onTimer(ctx, state: SecState, { data }) {
    const id = data as string;
    const { is, left, tries } = state.sagas[id] as Saga;
    if (is === 'compensating') return compensate(ctx, state, id, left, tries + 1);
    const inDoubt = precaution(ctx, 'compensatesInDoubt') ? 1 : 0;
    fail(ctx, state, id, ctx.nodes('service').length - left.length + inDoubt);
  },
  /** A saga that has begun and not ended may have reached any service. */
  onRecover(ctx, durable): SecState {
    const state: SecState = { sagas: {} };
    for (const { is, saga } of logIn(durable)) {
      state.sagas[saga] = { is: is === 'begun' ? 'running' : is, left: [], tries: 0 };
    }
    for (const [id, { is }] of Object.entries(state.sagas)) {
      if (is === 'running') fail(ctx, state, id, ctx.nodes('service').length);
    }
    return state;
  },
  describe({ sagas }: SecState, durable) {
    const last = Object.values(sagas).at(-1);
    return {
      words: last ? wordsOf(last) : 'ready',
      emphasis: 'filled',
      facts: [
        { name: 'sagas that it knows', value: String(Object.keys(sagas).length) },
        {
          name: 'log',
          value:
            logIn(durable)
              .map(({ is }) => is)
              .join(', ') || 'empty',
        },
      ],
    };
  },
};

function wordsOf({ is, left }: Saga): string {
  if (is === 'running') return `books a ${left[0]}`;
  if (is === 'compensating') return `cancels the ${left[0]}`;
  return { completed: 'says “booked”', compensated: 'says “cancelled”', 'left halfway': 'says “failed”' }[is];
}
