/** Two-phase commit for a run without end. Each participant has one lock, so its state is bounded. */

import type { Context, NodeId, Role } from '#/engine/sim';
import { ms, second } from '#/engine/units';
import type { Decision, ParticipantStatus } from '../types';

export const VOTE_TIMEOUT_US = second;
/** The time between sending the decision to the hotel and to the airline. */
export const SEND_INTERVAL_US = 200 * ms;
/** How long the airline lets a purchase wait for the lock. */
export const LOCK_TIMEOUT_US = second;
const INQUIRY_INTERVAL_US = second;
const GIVE_UP_US = 2 * second;

export const PARTICIPANTS = ['hotel', 'airline'] as const;
export type Participant = (typeof PARTICIPANTS)[number];
export const ITEMS: Readonly<Record<Participant, string>> = { hotel: 'room', airline: 'seat' };

export interface TripParams {
  /** Whether a prepared participant aborts alone after 2 s. This breaks atomicity. */
  readonly givesUp: boolean;
  /** Whether a prepared participant also asks the other one for the decision. */
  readonly asksPeer: boolean;
}

type TripKind = 'trip' | 'prepare' | 'yes' | 'no' | Decision | 'inquiry' | 'answer';
/** Every body is the number of a trip, or of one of Ben's purchases. */
export type TripMessages = Record<TripKind | 'purchase' | 'sold' | 'busy', number>;

export interface TripDisk {
  /**
   * The latest trip that this node knows to have committed. That is all the log it needs: while a participant is in
   * doubt, no later trip can commit.
   */
  committed: number;
  /** A participant's latest yes vote. While it is `prepared`, it holds the lock. */
  booking: { readonly trip: number; readonly status: ParticipantStatus };
  /** A participant votes no for this trip and all earlier ones. */
  closed: number;
}

type TripContext = Context<TripMessages, TripParams, TripDisk>;
type TripRole<State> = Role<State, TripMessages, TripParams, TripDisk>;

/** Returns the number in an operation's id, such as `nora/3`. */
export const getNumber = (id: string): number => Number(id.split('/')[1]);

export const customer: TripRole<null> = {
  init: () => null,
  onInvoke(ctx, _state, { id, f }) {
    // A node has one operation at a time, and requests overlap.
    ctx.complete(id, 'ok', { as: 'value' });
    if (f === 'book') ctx.send('site' as NodeId, 'trip', getNumber(id));
    else ctx.send('airline' as NodeId, 'purchase', getNumber(id));
  },
  onMessage() {},
};

/** Presumes abort. Once a later trip has committed, the asker is no longer in doubt, and needs no answer. */
function answerInquiry(ctx: TripContext, asker: NodeId, trip: number): void {
  const committed = ctx.durable('committed') ?? 0;
  if (trip >= committed) ctx.send(asker, trip === committed ? 'commit' : 'abort', trip);
}

/** The number of yes votes for each undecided trip. */
type SiteState = { votes: Record<number, number> };

function decide(ctx: TripContext, state: SiteState, trip: number, decision: Decision): void {
  delete state.votes[trip];
  ctx.cancel(`timeout ${trip}`);
  if (decision === 'commit') ctx.persist('committed', trip);
  ctx.send('hotel' as NodeId, decision, trip);
  ctx.after(`send ${trip}`, SEND_INTERVAL_US, [trip, decision]);
  ctx.send('nora' as NodeId, 'answer', trip);
}

export const coordinator: TripRole<SiteState> = {
  init: () => ({ votes: {} }),
  onMessage(ctx, state, { kind, from, body: trip }) {
    const yesCount = state.votes[trip];
    if (kind === 'trip') {
      state.votes[trip] = 0;
      for (const to of ctx.nodes('participant')) ctx.send(to, 'prepare', trip);
      ctx.after(`timeout ${trip}`, VOTE_TIMEOUT_US, [trip]);
    } else if (yesCount === undefined) {
      if (kind === 'inquiry') answerInquiry(ctx, from, trip);
    } else if (kind === 'no') decide(ctx, state, trip, 'abort');
    else if (kind === 'yes' && yesCount > 0) decide(ctx, state, trip, 'commit');
    else if (kind === 'yes') state.votes[trip] = 1;
  },
  onTimer(ctx, state, { data }) {
    const [trip, decision] = data as [number, Decision?];
    if (decision) ctx.send('airline' as NodeId, decision, trip);
    else decide(ctx, state, trip, 'abort');
  },
};

/** The purchases that wait for the lock. */
export type ParticipantState = { waiting: number[] };

function getLockHolder(ctx: TripContext): number | undefined {
  const booking = ctx.durable('booking');
  return booking?.status === 'prepared' ? booking.trip : undefined;
}

function awaitDecision(ctx: TripContext): void {
  if (ctx.params.givesUp) ctx.after('give-up', GIVE_UP_US);
  ctx.after('retry', INQUIRY_INTERVAL_US);
}

function unlock(ctx: TripContext, state: ParticipantState, trip: number, status: ParticipantStatus): void {
  ctx.cancel('retry');
  ctx.cancel('give-up');
  ctx.atomically(() => {
    if (status === 'committed') ctx.persist('committed', trip);
    ctx.persist('booking', { trip, status });
  });
  for (const purchase of state.waiting.splice(0)) {
    ctx.cancel(`timeout ${purchase}`);
    ctx.send('ben' as NodeId, 'sold', purchase);
  }
}

/** Returns whether the trip was still open to a yes vote. */
function closeTrip(ctx: TripContext, trip: number): boolean {
  const isOpen = trip > (ctx.durable('closed') ?? 0);
  if (isOpen) ctx.persist('closed', trip);
  return isOpen;
}

export const participant: TripRole<ParticipantState> = {
  init: () => ({ waiting: [] }),
  onMessage(ctx, state, { kind, from, body }) {
    const holder = getLockHolder(ctx);
    if (kind === 'purchase') {
      if (holder === undefined) return ctx.send(from, 'sold', body);
      state.waiting.push(body);
      ctx.after(`timeout ${body}`, LOCK_TIMEOUT_US, body);
    } else if (kind === 'prepare') {
      if (!closeTrip(ctx, body) || holder !== undefined) return ctx.send(from, 'no', body);
      ctx.persist('booking', { trip: body, status: 'prepared' });
      ctx.send(from, 'yes', body);
      awaitDecision(ctx);
    } else if (kind === 'inquiry') {
      // It can't answer while it is in doubt itself. If it hasn't voted yet, it never will vote yes.
      if (holder === body) return;
      closeTrip(ctx, body);
      answerInquiry(ctx, from, body);
    } else if (holder === body) unlock(ctx, state, body, kind === 'commit' ? 'committed' : 'aborted');
  },
  onTimer(ctx, state, { name, data }) {
    const trip = getLockHolder(ctx) as number;
    if (name === 'give-up') return unlock(ctx, state, trip, 'gave up');
    if (name !== 'retry') {
      state.waiting.shift();
      return ctx.send('ben' as NodeId, 'busy', data as number);
    }
    const peers = ctx.params.asksPeer ? ctx.nodes('participant').filter((id) => id !== ctx.self) : [];
    for (const to of [...ctx.nodes('coordinator'), ...peers]) ctx.send(to, 'inquiry', trip);
    ctx.after('retry', INQUIRY_INTERVAL_US);
  },
  onRecover(ctx) {
    if (getLockHolder(ctx) !== undefined) awaitDecision(ctx);
    return { waiting: [] };
  },
};
