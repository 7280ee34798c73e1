/** The lesson's app, address book and server, for a run without end: Sam moves back and forth, and old orders are forgotten. */

import { type Context, type Micros, type NodeId, nodeId, type Role } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import { addressBook } from '../../address-book';
import { type AppState, app } from '../../app';
import { DEFAULT_PARAMS } from '../../params';
import { type ServerState, server } from '../../server';
import type { OrdersDisk, OrdersMessages } from '../../types';

export const PHONES = ['nora', 'ben', 'ivy'] as const;
export const STREETS = ['old', 'new'] as const;
export const NAMES: Readonly<Record<string, string>> = {
  nora: 'Nora',
  ben: 'Ben',
  ivy: 'Ivy',
  book: 'Address book',
  old: 'Elm St',
  new: 'Oak St',
};

/** Longer than any copy or drain lasts, so that a stale address never becomes right again. */
const STAY_US = 11 * second;
/** The second move comes soon after a playground opens. No message arrives at the moment of a move. */
const FIRST_MOVE_US = 4550 * ms;
export const QUIET_US = second;
/** More than can be open within two timeouts: one for the address, and one for the answer. */
const KEPT_ORDERS = 16;

export const MOVING_PARAMS = { ...DEFAULT_PARAMS, hasCache: true, closesWhenQuiet: false };
export type MovingParams = Readonly<typeof MOVING_PARAMS>;
type MovingContext = Context<OrdersMessages, MovingParams, OrdersDisk>;
type MovingRole<State> = Role<State, OrdersMessages, MovingParams, OrdersDisk>;

const countMoves = (atUs: Micros): number => Math.floor((atUs - FIRST_MOVE_US) / STAY_US) + 1;
export const getSamsStreet = (atUs: Micros): NodeId => nodeId(countMoves(atUs) % 2 === 0 ? 'old' : 'new');
export const getTimeToMove = (atUs: Micros): Micros => FIRST_MOVE_US + countMoves(atUs) * STAY_US - atUs;

/** Sets the timer of the next move, and returns Sam's street until then. */
function followSam(ctx: MovingContext): NodeId {
  ctx.after('move', getTimeToMove(ctx.monotonic()));
  return getSamsStreet(ctx.monotonic());
}

/** Gives a role the TTL and the drain of its design. The ledger is only in the run's history, so that no disk grows. */
function adapt(ctx: MovingContext): MovingContext {
  const { hasCache, addressTtlUs, closesWhenQuiet, gracePeriodUs } = ctx.params;
  const overrides: Partial<MovingContext> = {
    params: {
      ...ctx.params,
      addressTtlUs: hasCache ? addressTtlUs : 0,
      gracePeriodUs: closesWhenQuiet ? QUIET_US : gracePeriodUs,
    },
    append: (name, value) => ctx.record({ kind: 'effect', name, value }),
    // A move is no operation here.
    complete() {},
  };
  return new Proxy(ctx, {
    get(target, key) {
      const value = Reflect.get(key in overrides ? overrides : target, key);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}

export const busyPhone: MovingRole<AppState> = {
  ...app,
  onInvoke(ctx, state, { id }) {
    app.onTimer?.(ctx, state, { name: 'next order', data: null });
    delete state.orders[state.orderCount - KEPT_ORDERS];
    // A node has one operation at a time, and orders overlap.
    ctx.complete(id, 'ok', { as: 'value' });
  },
  onMessage: (ctx, state, message) => app.onMessage?.(adapt(ctx), state, message),
};

export const followingBook: MovingRole<ReturnType<typeof addressBook.init>> = {
  ...addressBook,
  init: (ctx) => ({ ...addressBook.init(ctx), address: followSam(ctx) }),
  onTimer(ctx, state) {
    state.address = followSam(ctx);
  },
};

export const reopeningKitchen: MovingRole<ServerState> = {
  init: (ctx) => ({ ...server.init(ctx), isOpen: followSam(ctx) === ctx.self }),
  onMessage(ctx, state, message) {
    server.onMessage?.(adapt(ctx), state, message);
    if (ctx.params.closesWhenQuiet && state.isOpen && state.movedAtUs !== null) ctx.after('close', QUIET_US);
  },
  onTimer(ctx, state, timer) {
    if (timer.name !== 'move') server.onTimer?.(ctx, state, timer);
    else if (followSam(ctx) === ctx.self) Object.assign(state, server.init(ctx));
    else server.onInvoke?.(adapt(ctx), state, { id: 'move', f: 'move out', value: null });
  },
};
