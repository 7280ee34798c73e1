/** The saga's roles for a run without end: the site's log and the services' records are bounded. */

import type { Context, NodeId, Role } from '#/engine/sim';
import { second } from '#/engine/units';
import type { SagaParams } from '../params';

/** How long the site waits for an answer, before it gives up a booking or repeats a cancellation. */
export const TIMEOUT_US = second;
/** The site rejects new trips while this many are unfinished. */
export const MAX_UNFINISHED = 6;
/** A service keeps this many trips before the oldest unfinished one. No message takes as long as these trips. */
const KEPT_TRIPS = 4;

/** In the order of the saga's steps. */
export const SERVICES = ['flight', 'hotel'] as const;
export type Service = (typeof SERVICES)[number];

export type TripParams = Pick<SagaParams, 'compensates' | 'remembersCompensations' | 'keepsLog'>;

type Answer = 'booked' | 'cancelled' | 'failed' | 'busy';
type Body = { readonly trip: number };

export interface TripMessages {
  trip: Body;
  answer: Body & { readonly answer: Answer };
  /** `oldest` is the lowest number of an unfinished trip. */
  transaction: Body & { readonly oldest: number };
  compensation: Body & { readonly oldest: number };
  done: Body;
  /** The booking has found a tombstone. */
  rejected: Body;
  compensated: Body;
}

export interface TripDisk {
  /** The trips that have begun, and not ended. */
  log: readonly number[];
  /** A service's bookings and tombstones, by trip. */
  records: Readonly<Record<string, 'done' | 'compensated'>>;
}

interface Saga {
  readonly trip: number;
  /** The index of the service that the site waits for. */
  step: number;
  isUndoing: boolean;
}

interface SiteState {
  /** The unfinished ones, oldest first. */
  sagas: Saga[];
}

type TripContext = Context<TripMessages, TripParams, TripDisk>;
type TripRole<State> = Role<State, TripMessages, TripParams, TripDisk>;

/** Returns the number in an operation's id, such as `nora/3`. */
export const getTripNumber = (id: string): number => Number(id.split('/')[1]);

export const customer: TripRole<null> = {
  init: () => null,
  onInvoke(ctx, _state, { id }) {
    // A node has one operation at a time, and trips overlap.
    ctx.complete(id, 'ok', { as: 'value' });
    ctx.send('site' as NodeId, 'trip', { trip: getTripNumber(id) });
  },
  onMessage() {},
};

function setSagas(ctx: TripContext, state: SiteState, sagas: Saga[]): void {
  state.sagas = sagas;
  if (ctx.params.keepsLog)
    ctx.persist(
      'log',
      sagas.map(({ trip }) => trip),
    );
}

function endSaga(ctx: TripContext, state: SiteState, { trip }: Saga, answer: Answer): void {
  ctx.cancel(`wait for ${trip}`);
  setSagas(
    ctx,
    state,
    state.sagas.filter((saga) => saga.trip !== trip),
  );
  ctx.send('nora' as NodeId, 'answer', { trip, answer });
}

function runStep(ctx: TripContext, state: SiteState, saga: Saga): void {
  const { trip, step, isUndoing } = saga;
  const service = SERVICES[step];
  if (!service) return endSaga(ctx, state, saga, isUndoing ? 'cancelled' : 'booked');
  const oldest = (state.sagas[0] ?? saga).trip;
  ctx.send(service as NodeId, isUndoing ? 'compensation' : 'transaction', { trip, oldest });
  ctx.after(`wait for ${trip}`, TIMEOUT_US, trip);
}

export const coordinator: TripRole<SiteState> = {
  init: () => ({ sagas: [] }),
  onMessage(ctx, state, { kind, from, body: { trip } }) {
    if (kind === 'trip') {
      if (state.sagas.length >= MAX_UNFINISHED) return ctx.send(from, 'answer', { trip, answer: 'busy' });
      const saga = { trip, step: 0, isUndoing: false };
      setSagas(ctx, state, [...state.sagas, saga]);
      return runStep(ctx, state, saga);
    }
    const saga = state.sagas.find((other) => other.trip === trip);
    // Ignore late and repeated replies.
    if (!saga || SERVICES[saga.step] !== from || kind !== (saga.isUndoing ? 'compensated' : 'done')) return;
    saga.step += saga.isUndoing ? -1 : 1;
    runStep(ctx, state, saga);
  },
  onTimer(ctx, state, { data }) {
    const saga = state.sagas.find(({ trip }) => trip === data) as Saga;
    if (!ctx.params.compensates) return endSaga(ctx, state, saga, 'failed');
    saga.isUndoing = true;
    runStep(ctx, state, saga);
  },
  /** An unfinished trip may have reached any service, so all of them are compensated. */
  onRecover(ctx, { log = [] }) {
    const state = { sagas: log.map((trip) => ({ trip, step: SERVICES.length - 1, isUndoing: true })) };
    for (const saga of state.sagas) runStep(ctx, state, saga);
    return state;
  },
};

export const service: TripRole<null> = {
  init: () => null,
  onMessage(ctx, _state, { kind, from, body }) {
    if (kind !== 'transaction' && kind !== 'compensation') return;
    const { trip, oldest } = body;
    const records = ctx.durable('records') ?? {};
    const isBooking = kind === 'transaction';
    if (isBooking && records[trip] === 'compensated') return ctx.send(from, 'rejected', { trip });
    const others = Object.entries(records).filter(
      ([key]) => Number(key) !== trip && Number(key) >= oldest - KEPT_TRIPS,
    );
    const own =
      isBooking || ctx.params.remembersCompensations ? { [trip]: isBooking ? 'done' : 'compensated' } : {};
    ctx.persist('records', { ...Object.fromEntries(others), ...own } as TripDisk['records']);
    ctx.send(from, isBooking ? 'done' : 'compensated', { trip });
  },
};
