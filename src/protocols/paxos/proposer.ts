/**
 * A proposer: asks a majority, then writes, and learns whether its proposal is chosen. If it is refused, or hears too
 * little, it starts again with a higher number.
 */

import type { Context, Json, NodeId, Role } from '#/sim';
import type { Proposal } from './acceptor';
import { is } from './mutants';

export interface ProposerState {
  /** What it proposes if nobody has got further. */
  wants: string;
  /** Calls that are told what is chosen. */
  calls: string[];
  /** Of its latest proposal. */
  n: number;
  step: 'idle' | 'prepare' | 'accept' | 'refused' | 'done';
  /** Whose answers to this step it has, by name. */
  heard: NodeId[];
  /** The proposal with the highest number that any of them had accepted; then its own. */
  best: Proposal | null;
  learned: string | null;
  /** Who has accepted any of its proposals. Only a mistaken proposer adds them up. */
  ever?: NodeId[];
}

const RETRY = 'retry';
const NUMBER = 'number';

/** Numbers are dealt out like cards, so that no two proposers ever use the same: of two, one has the odd ones. */
function numberAfter(ctx: Context, seen: number): number {
  const all = ctx.nodes('proposer');
  const first = all.indexOf(ctx.self) + 1;
  return first > seen ? first : first + Math.ceil((seen + 1 - first) / all.length) * all.length;
}

/** Where an exploration bounds how many proposals there are, a proposer stops at the last. */
const mayTry = (ctx: Context, n: number): boolean => {
  const most = ctx.params.maxNumber as number;
  return most === 0 || n <= most;
};

function tryAgainAfter(ctx: Context, { n }: ProposerState, delayUs: number): void {
  if (mayTry(ctx, numberAfter(ctx, n))) ctx.after(RETRY, delayUs);
}

const toAll = (ctx: Context, kind: string, body: object): void => {
  for (const to of ctx.nodes('acceptor')) ctx.send(to, kind, body as Json);
};

function propose(ctx: Context, state: ProposerState): void {
  state.n = numberAfter(ctx, state.n);
  Object.assign(state, { step: 'prepare', heard: [], best: null });
  // Never two proposals with one number, not even after a crash.
  ctx.persist(NUMBER, state.n);
  tryAgainAfter(ctx, state, ctx.params.patienceUs as number);
  if (is(ctx, 'writes-without-asking')) return write(ctx, state);
  toAll(ctx, 'prepare', { n: state.n });
}

/** It is free to write its own value only if none of the majority has accepted one. */
function write(ctx: Context, state: ProposerState): void {
  const own = state.best === null || is(ctx, 'keeps-its-own-value');
  const value = own ? state.wants : (state.best as Proposal).value;
  Object.assign(state, { step: 'accept', heard: state.ever ?? [], best: { n: state.n, value } });
  toAll(ctx, 'accept', { n: state.n, value });
}

function learn(ctx: Context, state: ProposerState): void {
  const { value } = state.best as Proposal;
  ctx.cancel(RETRY);
  for (const call of state.calls) ctx.complete(call, 'ok', { as: 'value', value });
  Object.assign(state, { step: 'done', heard: [], best: null, calls: [], learned: value });
}

/** Whether a majority has answered this step, now that this acceptor has. */
function hasMajority(ctx: Context, state: ProposerState, from: NodeId): boolean {
  if (!state.heard.includes(from) || is(ctx, 'counts-copies')) state.heard = [...state.heard, from].sort();
  return state.heard.length * 2 > ctx.nodes('acceptor').length;
}

function onPromise(ctx: Context, state: ProposerState, from: NodeId, last: Proposal | null): void {
  if (last && (last.n > (state.best?.n ?? 0) || is(ctx, 'takes-any-value'))) state.best = last;
  if (hasMajority(ctx, state, from)) write(ctx, state);
}

function onAccepted(ctx: Context, state: ProposerState, from: NodeId): void {
  const isChosen = hasMajority(ctx, state, from);
  if (is(ctx, 'adds-up-attempts')) state.ever = state.heard;
  if (isChosen) learn(ctx, state);
}

function onRefusal(ctx: Context, state: ProposerState, promised: number): void {
  Object.assign(state, { step: 'refused', heard: [], best: null, n: Math.max(state.n, promised) });
  const spread = Math.floor((ctx.params.waitUs as number) / 1000);
  tryAgainAfter(ctx, state, spread > 0 ? ctx.choose(spread + 1) * 1000 : 0);
}

const begin = (n: number): ProposerState => ({
  ...{ wants: '', calls: [], n, step: 'idle', heard: [], best: null, learned: null },
});

export const proposer: Role = {
  init: () => begin(0),
  onInvoke(ctx, state: ProposerState, { id, value }) {
    if (state.learned !== null) return ctx.complete(id, 'ok', { as: 'value', value: state.learned });
    state.calls.push(id);
    if (state.step !== 'idle') return;
    state.wants = String(value);
    propose(ctx, state);
  },
  onMessage(ctx, state: ProposerState, { from, kind, body }) {
    const { n, last, promised } = body as unknown as { n: number; last: Proposal | null; promised: number };
    if (n !== state.n) return;
    if (kind === 'promise' && state.step === 'prepare') onPromise(ctx, state, from, last);
    if (kind === 'accepted' && state.step === 'accept') onAccepted(ctx, state, from);
    if (kind === 'refusal' && (state.step === 'prepare' || state.step === 'accept'))
      onRefusal(ctx, state, promised);
  },
  onTimer: (ctx, state: ProposerState) => propose(ctx, state),
  /** Its call is gone with its memory; the numbers it has used are not. */
  onRecover: (_ctx, durable) => begin((durable[NUMBER] ?? 0) as number),
  describe({ best, learned, n, step }: ProposerState) {
    const words = {
      idle: 'idle',
      prepare: `asks (${n})`,
      accept: `writes “${best?.value}”`,
      refused: 'was refused',
      done: `knows: “${learned}”`,
    }[step];
    return {
      words,
      emphasis: 'filled',
      facts: [
        { name: 'step', value: words },
        { name: 'latest number', value: n === 0 ? 'none yet' : String(n) },
      ],
    };
  },
};
