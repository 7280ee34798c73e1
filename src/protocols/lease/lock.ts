/**
 * The lock service: one server at a time gets the lock, for a limited time, and with a number that is higher than all
 * before. The others wait their turn.
 */

import type { Context, Json, NodeId, Role } from '#/sim';

export interface Lock {
  readonly number: number;
}

export interface LockState {
  /** Who has the lock, as far as the service knows. `nobody knows` after a restart: the old holder may still be at work. */
  holder: NodeId | 'nobody knows' | null;
  number: number;
  waiting: NodeId[];
}

const KEY = 'lock number';

const numberIn = (value: Json | undefined): number => (value as number | undefined) ?? 0;

const ends = (number: number): string => `lease ${number}`;

function next(ctx: Context, state: LockState): void {
  const [server, ...others] = state.waiting;
  state.holder = server ?? null;
  state.waiting = others;
  if (server === undefined) return;
  state.number++;
  ctx.persist(KEY, state.number);
  ctx.send(server, 'lock', { number: state.number });
  ctx.after(ends(state.number), ctx.params.leaseUs as number);
}

export const lockService: Role = {
  init: (): LockState => ({ holder: null, number: 0, waiting: [] }),
  onRecover(ctx, durable): LockState {
    const number = numberIn(durable[KEY]);
    if (number > 0) ctx.after(ends(number), ctx.params.leaseUs as number);
    return { holder: number > 0 ? 'nobody knows' : null, number, waiting: [] };
  },
  onMessage(ctx, state: LockState, { kind, from, body }) {
    if (kind === 'ask') {
      if (state.holder !== from && !state.waiting.includes(from)) state.waiting.push(from);
      if (state.holder === null) next(ctx, state);
    } else if ((body as unknown as Lock).number === state.number && state.holder !== null) {
      ctx.cancel(ends(state.number));
      next(ctx, state);
    }
  },
  onTimer: next,
  describe({ holder, number }: LockState) {
    const words = holder === null ? 'free' : `${holder} has lock ${number}`;
    return { words, facts: [{ name: 'last number', value: String(number) }] };
  },
};
