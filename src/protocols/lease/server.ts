/**
 * A booking server. It acquires the lock, reads the table, works for a while and writes the booking. It can
 * pause between any two steps without noticing.
 */

import type { Message } from '#/sim';
import type { LeaseContext, LeaseMessages, LeaseRole, Lock } from './types';

interface Job extends Lock {
  /** The operation ID. */
  readonly op: string;
  readonly guest: string;
  readonly step: 'acquiring' | 'reading' | 'working' | 'writing';
  /** The lease expiry on the local monotonic clock; 0 unless `looks` is set. */
  readonly expiresAtUs: number;
}

interface ServerState {
  jobs: Job[];
  /** The result of the last job, for display. */
  lastResult: string;
}

const WORK_TIMER = 'work on the booking';

function requestLock(ctx: LeaseContext, state: ServerState): void {
  const [lock] = ctx.nodes('lock service');
  if (state.jobs.length > 0 && lock !== undefined) ctx.send(lock, 'ask');
}

function finishJob(
  ctx: LeaseContext,
  state: ServerState,
  { op, guest, number }: Job,
  error: string | null,
): void {
  state.jobs = state.jobs.slice(1);
  state.lastResult = error ?? `booked: ${guest}`;
  const [lock] = ctx.nodes('lock service');
  if (lock !== undefined) ctx.send(lock, 'release', { number });
  if (error === null) ctx.complete(op, 'ok', { as: 'value', value: guest });
  else ctx.complete(op, 'failed', { as: 'error', value: error });
  requestLock(ctx, state);
}

function onMessage(ctx: LeaseContext, state: ServerState, { kind, body }: Message<LeaseMessages>): void {
  const [job] = state.jobs;

  const [storage] = ctx.nodes('storage');
  if (job === undefined || storage === undefined || kind === 'ask') return;
  const { number } = body;
  if (kind === 'lock') {
    if (job.step !== 'acquiring') return;
    const expiresAtUs = ctx.params.looks ? ctx.monotonic() + ctx.params.leaseUs : 0;
    state.jobs[0] = { ...job, step: 'reading', number, expiresAtUs };
    return ctx.send(storage, 'read', { number });
  }
  if (number !== job.number) return;
  if (kind === 'refused') finishJob(ctx, state, job, 'refused');
  else if (kind === 'done' && job.step === 'writing') finishJob(ctx, state, job, null);
  else if (kind === 'table' && job.step === 'reading') {
    if (!body.isFree) return finishJob(ctx, state, job, 'no table left');
    state.jobs[0] = { ...job, step: 'working' };
    ctx.after(WORK_TIMER, ctx.params.workUs);
  }
}

export const server: LeaseRole<ServerState> = {
  init: (): ServerState => ({ jobs: [], lastResult: 'ready' }),
  onInvoke(ctx, state, { id, value }) {
    state.jobs.push({ op: id, guest: String(value), step: 'acquiring', number: 0, expiresAtUs: 0 });
    if (state.jobs.length === 1) requestLock(ctx, state);
  },
  onMessage,
  onTimer(ctx, state) {
    const [job] = state.jobs;
    const [storage] = ctx.nodes('storage');
    if (job === undefined || storage === undefined) return;
    if (ctx.params.looks && ctx.monotonic() >= job.expiresAtUs)
      return finishJob(ctx, state, job, 'lease is over');
    state.jobs[0] = { ...job, step: 'writing' };
    ctx.send(storage, 'write', { number: job.number, guest: job.guest });
  },
  describe({ jobs, lastResult }) {
    const [job] = jobs;
    const label = !job ? lastResult : job.step === 'acquiring' ? 'waits for lock' : `has lock ${job.number}`;
    return {
      label,
      emphasis: job && job.step !== 'acquiring' ? 'filled' : 'ring',
      facts: [{ name: 'books for', value: jobs.map(({ guest }) => guest).join(', ') || 'nobody' }],
    };
  },
};
