/**
 * A server that books the last table: it gets the lock, asks the storage whether the table is free, works on the booking
 * for a while, and writes it. Between any two of these steps it may freeze, and it doesn't notice.
 */

import type { Context, Message, Role } from '#/sim';
import type { Lock } from './lock';

export interface Job extends Lock {
  /** The call, and for whom. */
  readonly op: string;
  readonly guest: string;
  readonly step: 'wants the lock' | 'asks' | 'works' | 'writes';
  /** By this server's clock, where it looks at that before it writes; 0 elsewhere. */
  readonly endsAt: number;
}

export interface ServerState {
  jobs: Job[];
  /** What became of the last one. */
  last: string;
}

const WORK = 'work on the booking';

function begin(ctx: Context, state: ServerState): void {
  const [lock] = ctx.nodes('lock service');
  if (state.jobs.length > 0 && lock !== undefined) ctx.send(lock, 'ask');
}

function end(ctx: Context, state: ServerState, { op, guest, number }: Job, problem: string | null): void {
  state.jobs = state.jobs.slice(1);
  state.last = problem ?? `booked: ${guest}`;
  const [lock] = ctx.nodes('lock service');
  if (lock !== undefined) ctx.send(lock, 'release', { number });
  if (problem === null) ctx.complete(op, 'ok', { as: 'value', value: guest });
  else ctx.complete(op, 'failed', { as: 'error', value: problem });
  begin(ctx, state);
}

function onMessage(ctx: Context, state: ServerState, { kind, body }: Message): void {
  const [job] = state.jobs;
  const { number, isFree } = body as unknown as Lock & { isFree?: boolean };
  const [storage] = ctx.nodes('storage');
  if (job === undefined || storage === undefined) return;
  if (kind === 'lock') {
    if (job.step !== 'wants the lock') return;
    const endsAt = ctx.params.looks === true ? ctx.monotonic() + (ctx.params.leaseUs as number) : 0;
    state.jobs[0] = { ...job, step: 'asks', number, endsAt };
    return ctx.send(storage, 'read', { number });
  }
  if (number !== job.number) return;
  if (kind === 'refused') end(ctx, state, job, 'refused');
  else if (kind === 'done' && job.step === 'writes') end(ctx, state, job, null);
  else if (kind === 'table' && job.step === 'asks') {
    if (isFree !== true) return end(ctx, state, job, 'no table left');
    state.jobs[0] = { ...job, step: 'works' };
    ctx.after(WORK, ctx.params.workUs as number);
  }
}

export const server: Role = {
  init: (): ServerState => ({ jobs: [], last: 'ready' }),
  onInvoke(ctx, state: ServerState, { id, value }) {
    state.jobs.push({ op: id, guest: String(value), step: 'wants the lock', number: 0, endsAt: 0 });
    if (state.jobs.length === 1) begin(ctx, state);
  },
  onMessage,
  onTimer(ctx, state: ServerState) {
    const [job] = state.jobs;
    const [storage] = ctx.nodes('storage');
    if (job === undefined || storage === undefined) return;
    if (ctx.params.looks === true && ctx.monotonic() >= job.endsAt)
      return end(ctx, state, job, 'lease is over');
    state.jobs[0] = { ...job, step: 'writes' };
    ctx.send(storage, 'write', { number: job.number, guest: job.guest });
  },
  describe({ jobs, last }: ServerState) {
    const [job] = jobs;
    const words = !job ? last : job.step === 'wants the lock' ? 'waits for lock' : `has lock ${job.number}`;
    return {
      words,
      emphasis: job && job.step !== 'wants the lock' ? 'filled' : 'ring',
      facts: [{ name: 'books for', value: jobs.map(({ guest }) => guest).join(', ') || 'nobody' }],
    };
  },
};
