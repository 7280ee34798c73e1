/** Phones that hold a connection to a score service, and reconnect when the scores stop. */

import { getBackoffUs } from '#/engine/policies/retry';
import { type ServerState, server } from './server';
import type { ServiceContext, ServiceRole } from './types';

export const SCORE_TIMER = 'next score';
export const SILENCE_TIMER = 'silence';
const SCORE_INTERVAL_US = 400_000;
/** After this long without a score, a phone takes its connection for lost. */
export const MAX_SILENCE_US = 1_500_000;

/** The recorded effects: a phone sends a call, and what the service does with one. */
export const CALL_EFFECTS = { sent: 'call', accepted: 'accepted', full: 'no room', down: 'down' } as const;

export interface PhonesState {
  /** For each phone, the number of its latest call, or of its first if that is due. 0 while it is connected. */
  attempts: number[];
}

export const countConnected = (state: PhonesState | null): number =>
  state?.attempts.filter((count) => count === 0).length ?? 0;

/** Names a phone's request, and its one timer: a timeout during a call, and a backoff after it. */
export const getCallId = (phone: number) => `phone ${phone + 1}`;
const getPhone = (callId: string) => Number(callId.split(' ')[1]) - 1;

function sendCall(ctx: ServiceContext, { attempts }: PhonesState, phone: number, attempt: number): void {
  const call = getCallId(phone);
  attempts[phone] = attempt;
  ctx.record({ kind: 'effect', name: CALL_EFFECTS.sent });
  for (const to of ctx.nodes('score-service'))
    ctx.send(to, 'request', { call, attempt, remainingUs: null, heavy: false });
  ctx.after(call, ctx.params.timeoutUs, 'timeout');
}

function backOff(ctx: ServiceContext, { attempts }: PhonesState, phone: number): void {
  const { backoff: kind, backoffBaseUs: baseUs, backoffCapUs: capUs, backoffGrowthPercent } = ctx.params;
  const backoff = { kind, baseUs, capUs, factor: 1 + backoffGrowthPercent / 100 };
  const delayUs = getBackoffUs(backoff, (attempts[phone] ?? 1) - 1, 0, (n) => ctx.choose(n));
  ctx.after(getCallId(phone), delayUs, 'retry');
}

/**
 * Makes every connected phone call. The others keep to their timers.
 * @param phoneCount Limits it to this many first phones.
 */
export function reconnect(ctx: ServiceContext, state: PhonesState, phoneCount = Infinity): void {
  state.attempts.forEach((count, phone) => {
    if (count > 0 || phone >= phoneCount) return;
    ctx.record({ kind: 'request', id: getCallId(phone), f: 'call' });
    const { firstCallJitterUs } = ctx.params;
    if (firstCallJitterUs === 0) sendCall(ctx, state, phone, 1);
    else {
      state.attempts[phone] = 1;
      ctx.after(getCallId(phone), Math.round((firstCallJitterUs * ctx.choose(1000)) / 1000), 'first call');
    }
  });
}

const createPhones = ({ params }: ServiceContext): PhonesState => ({ attempts: Array(params.users).fill(0) });

/** All phones, as one node. They start connected, and never give up. Any operation closes their connections. */
export const phones: ServiceRole<PhonesState> = {
  init(ctx) {
    ctx.after(SILENCE_TIMER, MAX_SILENCE_US);
    return createPhones(ctx);
  },
  onRecover(ctx) {
    const state = createPhones(ctx);
    reconnect(ctx, state);
    return state;
  },
  onInvoke(ctx, state, { id }) {
    reconnect(ctx, state);
    ctx.complete(id, 'ok', { as: 'value', value: 'started' });
  },
  onMessage(ctx, state, { kind, body }) {
    if (kind === 'score') return ctx.after(SILENCE_TIMER, MAX_SILENCE_US);
    const phone = getPhone(body.call);
    if (kind === 'rejection' && body.attempt === state.attempts[phone]) backOff(ctx, state, phone);
    if (kind !== 'answer' || state.attempts[phone] === 0) return;
    state.attempts[phone] = 0;
    ctx.cancel(body.call);
    ctx.after(SILENCE_TIMER, MAX_SILENCE_US);
    const observation = { as: 'value', value: 'connected' } as const;
    ctx.record({ kind: 'response', id: body.call, outcome: 'ok', observation });
  },
  onTimer(ctx, state, { name, data }) {
    if (name === SILENCE_TIMER) return reconnect(ctx, state);
    const phone = getPhone(name);
    if (data === 'timeout') backOff(ctx, state, phone);
    else sendCall(ctx, state, phone, data === 'retry' ? (state.attempts[phone] ?? 0) + 1 : 1);
  },
  describe: (state) => ({ label: `${countConnected(state)} connected`, facts: [] }),
};

interface ScoreServiceState extends ServerState {
  hasConnections: boolean;
  scores: number;
}

/** Returns the service’s first state, and starts its scores. */
export function startService(ctx: ServiceContext, hasConnections: boolean): ScoreServiceState {
  ctx.after(SCORE_TIMER, SCORE_INTERVAL_US / 2);
  return { ...server.init(ctx), hasConnections, scores: 0 };
}

/** A `server` that also sends the score, as one message for all connections. A crash or `rejectsAll` closes them. */
export const scoreService: ServiceRole<ScoreServiceState> = {
  ...server,
  init: (ctx) => startService(ctx, true),
  onRecover: (ctx) => startService(ctx, false),
  onMessage(ctx, state, message) {
    server.onMessage?.(ctx, state, message);
    const rejection = ctx.params.rejectsAll ? CALL_EFFECTS.down : CALL_EFFECTS.full;
    const isAccepted = `job ${state.requests}` in state.origins;
    ctx.record({ kind: 'effect', name: isAccepted ? CALL_EFFECTS.accepted : rejection });
  },
  onTimer(ctx, state, timer) {
    if (timer.name !== SCORE_TIMER) {
      state.hasConnections = true;
      return server.onTimer?.(ctx, state, timer);
    }
    if (ctx.params.rejectsAll) state.hasConnections = false;
    if (state.hasConnections)
      for (const to of ctx.nodes('phones')) ctx.send(to, 'score', { number: ++state.scores });
    ctx.after(SCORE_TIMER, SCORE_INTERVAL_US);
  },
};
