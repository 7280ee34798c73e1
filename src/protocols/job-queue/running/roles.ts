/** The rules of the job queue, for an endless stream of numbered jobs. Only workers crash, and they have no disk. */

import type { Context, Role } from '#/engine/sim';
import { VISIBILITY_TIMER } from '../queue';
import type { JobParams } from '../types';
import { POLL_TIMER, WORK_TIMER } from '../worker';

/** The queue rejects new jobs while it holds this many. */
export const MAX_JOBS = 6;
/** Longer than a round trip, so that a worker never has two polls under way. */
const POLL_INTERVAL_US = 500_000;
const POLL_STAGGER_US = 250_000;
const HEARTBEAT_INTERVAL_US = 500_000;
const REPLY_TIMEOUT_US = 4_000_000;

/** `delivery` counts from 1. Every job before `oldest` has been deleted, and so printed. */
export type Delivery = { readonly number: number; readonly delivery: number; readonly oldest: number };
type QueuedJob = { readonly number: number; delivery: number; isHidden: boolean };

export type StreamMessages = { poll: null } & Record<
  'job' | 'heartbeat' | 'delete' | 'print' | 'printed',
  Delivery
>;

export interface StreamDisk {
  /** The latest book. */
  books: { readonly number: number; readonly delivery: number; readonly worker: string };
  /** The printed numbers from `oldest` on. */
  keys: { readonly oldest: number; readonly numbers: readonly number[] };
}

export interface QueueState {
  /** Oldest first. */
  jobs: QueuedJob[];
}

export interface StreamWorkerState {
  job: Delivery | null;
}

type StreamRole<State> = Role<State, StreamMessages, JobParams, StreamDisk>;
type StreamContext = Context<StreamMessages, JobParams, StreamDisk>;

/** Returns the counter of an operation's id, which numbers its order in every design. */
export const getJobNumber = (op: string): number => Number(op.split('/')[1]);
export const getTimerName = (number: number): string => `${VISIBILITY_TIMER} ${number}`;

const startTimeout = (ctx: StreamContext, { number }: QueuedJob) =>
  ctx.after(getTimerName(number), ctx.params.visibilityTimeoutUs, number);

const queue: StreamRole<QueueState> = {
  init: () => ({ jobs: [] }),
  onInvoke(ctx, { jobs }, { id }) {
    if (jobs.length >= MAX_JOBS) return ctx.complete(id, 'failed', { as: 'error', value: 'full' });
    jobs.push({ number: getJobNumber(id), delivery: 0, isHidden: false });
    ctx.complete(id, 'ok', { as: 'value', value: 'enqueued' });
  },
  onMessage(ctx, { jobs }, { from, kind, body }) {
    const job = jobs.find(({ number, isHidden }) => (body ? number === body.number : !isHidden));
    if (!job) return;
    if (kind === 'poll') {
      job.isHidden = true;
      job.delivery++;
      ctx.send(from, 'job', { number: job.number, delivery: job.delivery, oldest: (jobs[0] ?? job).number });
      startTimeout(ctx, job);
    } else if (kind === 'delete') {
      jobs.splice(jobs.indexOf(job), 1);
      ctx.cancel(getTimerName(job.number));
    } else if (job.isHidden && body.delivery === job.delivery) startTimeout(ctx, job);
  },
  onTimer(_ctx, { jobs }, { data }) {
    for (const job of jobs) if (job.number === data) job.isHidden = false;
  },
};

function poll(ctx: StreamContext): void {
  for (const to of ctx.nodes('queue')) ctx.send(to, 'poll');
  ctx.after(POLL_TIMER, POLL_INTERVAL_US);
}

function endRun(ctx: StreamContext, state: StreamWorkerState): void {
  state.job = null;
  ctx.cancel('timeout');
  ctx.cancel('heartbeat');
  ctx.after(POLL_TIMER, POLL_INTERVAL_US);
}

const worker: StreamRole<StreamWorkerState> = {
  init(ctx) {
    ctx.after(POLL_TIMER, POLL_INTERVAL_US + ctx.nodes('worker').indexOf(ctx.self) * POLL_STAGGER_US);
    return { job: null };
  },
  onMessage(ctx, state, { kind, body }) {
    if (kind === 'job') {
      state.job = body;
      ctx.cancel(POLL_TIMER);
      ctx.after(WORK_TIMER, ctx.params.workUs);
      if (ctx.params.hasHeartbeats) ctx.after('heartbeat', HEARTBEAT_INTERVAL_US);
    } else if (kind === 'printed' && body.number === state.job?.number) {
      for (const to of ctx.nodes('queue')) ctx.send(to, 'delete', body);
      endRun(ctx, state);
    }
  },
  onTimer(ctx, state, { name }) {
    const { job } = state;
    if (!job) poll(ctx);
    else if (name === 'heartbeat') {
      for (const to of ctx.nodes('queue')) ctx.send(to, 'heartbeat', job);
      ctx.after('heartbeat', HEARTBEAT_INTERVAL_US);
    } else if (name === WORK_TIMER) {
      for (const to of ctx.nodes('printer')) ctx.send(to, 'print', job);
      ctx.after('timeout', REPLY_TIMEOUT_US);
    } else endRun(ctx, state);
  },
};

const printer: StreamRole<null> = {
  init: () => null,
  onMessage(ctx, _state, { from, kind, body }) {
    if (kind !== 'print') return;
    const { number, delivery } = body;
    const keys = ctx.durable('keys') ?? { oldest: 0, numbers: [] };
    if (number >= keys.oldest && !keys.numbers.includes(number)) {
      ctx.persist('books', { number, delivery, worker: from });
      const oldest = Math.max(keys.oldest, body.oldest);
      const numbers = [...keys.numbers, number].filter((other) => other >= oldest);
      if (ctx.params.isIdempotent) ctx.persist('keys', { oldest, numbers });
    }
    ctx.send(from, 'printed', body);
  },
};

export const roles = { queue, worker, printer };
