/** An application that runs one transaction for each operation: SELECT, UPDATE and COMMIT. */

import type { Json, Observation, Outcome } from '#/engine/sim';
import { countSales, onReportMessage, REPORT_TIMER, type Report, startReport } from './report';
import {
  COUNTER,
  type RowVersion,
  type SqlCommand,
  type Statement,
  sumRows,
  type TransactionContext,
  type TransactionRole,
  type TransactionSetup,
} from './types';

/** One attempt's progress. It is kept after the operation has ended, for the scene. */
export interface Attempt {
  readonly call: string;
  readonly number: number;
  readonly design: TransactionSetup;
  /** The steps that the operation's schedule still holds back. */
  paused: SqlCommand[];
  /** The statement that is held back. */
  next: Statement | null;
  /** The statement whose answer is outstanding. */
  awaited: SqlCommand | null;
  /** The sum of the selected values. */
  read: number | null;
  /** Null before the UPDATE is answered, or if there is none. */
  isUpdated: boolean | null;
  result: 'sold' | 'signed off' | 'stays';
  failure: { readonly step: SqlCommand; readonly reason: Failure } | null;
}

/** `conflict` means that the version column didn't match. */
export type Failure = '40001' | 'closed' | 'conflict' | 'timeout';

export interface ClientState {
  attempt: Attempt | null;
  report?: Report;
}

const PAUSED_STEPS = ['update', 'commit'] as const;

const getId = ({ call, number }: Attempt) => `${call}#${number}`;

function send(ctx: TransactionContext, attempt: Attempt, statement: Statement): void {
  attempt.awaited = null;
  attempt.next = statement;
  if (attempt.paused.includes(statement.kind)) return ctx.cancel('timeout');
  attempt.next = null;
  attempt.awaited = statement.kind;
  for (const to of ctx.nodes('database')) ctx.send<SqlCommand>(to, statement.kind, statement.body);
  ctx.after('timeout', ctx.params.timeoutUs);
}

function begin(
  ctx: TransactionContext,
  state: ClientState,
  start: Pick<Attempt, 'call' | 'number' | 'design' | 'paused'>,
): void {
  const { job, fix, level } = start.design;
  const attempt: Attempt = {
    ...start,
    next: null,
    awaited: null,
    read: null,
    isUpdated: null,
    failure: null,
    result: job === 'sell' ? 'sold' : 'signed off',
  };
  state.attempt = attempt;
  const keys = job === 'sell' ? [COUNTER] : [...ctx.nodes('client')];
  const own = job === 'sell' ? COUNTER : ctx.self;
  const ownLocks = fix === 'lock own' ? [own] : [];
  const locks = fix === 'lock all' ? [...keys] : ownLocks;
  send(ctx, attempt, { kind: 'select', body: { id: getId(attempt), call: start.call, level, keys, locks } });
}

/** Chooses the statement that follows the SELECT. */
function decide(ctx: TransactionContext, attempt: Attempt, rows: readonly RowVersion[]): Statement {
  const { job, fix } = attempt.design;
  const id = getId(attempt);
  const key = job === 'sell' ? COUNTER : ctx.self;
  const own = rows.find((row) => row.key === key) as RowVersion;
  const update = { id, key, ifVersion: fix === 'version' ? own.version : null, ifNotLast: false };
  if (job === 'sell')
    return { kind: 'update', body: { ...update, value: fix === 'atomic' ? 'increment' : own.value + 1 } };
  if (own.value === 0) return { kind: 'commit', body: { id } };
  if (fix === 'atomic' || sumRows(rows) > 1)
    return { kind: 'update', body: { ...update, value: 0, ifNotLast: fix === 'atomic' } };
  attempt.result = 'stays';
  return { kind: 'commit', body: { id } };
}

function stopWaiting(ctx: TransactionContext, attempt: Attempt): void {
  ctx.cancel('timeout');
  for (const step of attempt.paused) ctx.cancel(`pause ${step}`);
  attempt.paused = [];
  attempt.awaited = null;
}

function fail(ctx: TransactionContext, attempt: Attempt, step: SqlCommand, reason: Failure): void {
  stopWaiting(ctx, attempt);
  attempt.failure = { step, reason };
  // Only a serialization failure proves that a COMMIT had no effect.
  const outcome: Outcome = step === 'commit' && reason !== '40001' ? 'unknown' : 'failed';
  if (reason === 'conflict' || reason === 'timeout')
    for (const to of ctx.nodes('database')) ctx.send(to, 'rollback', { id: getId(attempt) });
  const { retry } = attempt.design;
  const mayRetry = retry === 'always' || (retry === 'if rolled back' && outcome === 'failed');
  if (mayRetry && attempt.number < ctx.params.maxAttempts) return ctx.after('backoff', ctx.params.backoffUs);
  const observation: Observation = reason === 'timeout' ? { as: 'timeout' } : { as: 'error', value: reason };
  // After a blind retry, an earlier attempt may have committed.
  ctx.complete(attempt.call, retry === 'always' ? 'unknown' : outcome, observation);
}

/** Reads an operation's argument: the earliest times of its UPDATE and COMMIT, in microseconds after its start. */
function readSchedule(value: Json) {
  return PAUSED_STEPS.flatMap((step, i) => {
    const delayUs = Array.isArray(value) ? value[i] : null;
    return Number.isSafeInteger(delayUs) && delayUs > 0 ? [{ step, delayUs: delayUs as number }] : [];
  });
}

export const client: TransactionRole<ClientState> = {
  init: () => ({ attempt: null }),
  onInvoke(ctx, state, { id, f, value }) {
    if (f === 'report') {
      state.report = startReport(ctx, id, Number.isSafeInteger(value) ? Math.max(0, Number(value)) : 0);
      return;
    }
    const { job, level, fix, retry } = ctx.params;
    const schedule = readSchedule(value);
    for (const { step, delayUs } of schedule) ctx.after(`pause ${step}`, delayUs, step);
    const paused = schedule.map(({ step }) => step);
    begin(ctx, state, { call: id, number: 1, design: { job, level, fix, retry }, paused });
  },
  onMessage(ctx, { attempt, report }, message) {
    const { kind, body } = message;
    if (body.id === report?.id) return onReportMessage(ctx, report, message);
    if (!attempt?.awaited || body.id !== getId(attempt)) {
      if (kind === 'rows') ctx.note('ignores rows that it no longer waits for');
      return;
    }
    const { awaited } = attempt;
    if (kind === 'error') fail(ctx, attempt, awaited, body.error);
    else if (kind === 'rows' && awaited === 'select') {
      attempt.read = sumRows(body.rows);
      send(ctx, attempt, decide(ctx, attempt, body.rows));
    } else if (kind === 'updated' && awaited === 'update') {
      if (body.count === 0 && attempt.design.fix === 'version')
        return fail(ctx, attempt, awaited, 'conflict');
      attempt.isUpdated = body.count > 0;
      if (body.count === 0) attempt.result = 'stays';
      send(ctx, attempt, { kind: 'commit', body: { id: body.id } });
    } else if (kind === 'committed' && awaited === 'commit') {
      stopWaiting(ctx, attempt);
      ctx.complete(attempt.call, 'ok', { as: 'value', value: attempt.result });
    }
  },
  onTimer(ctx, state, { name, data }) {
    const { attempt, report } = state;
    if (report && name === REPORT_TIMER) return countSales(ctx, report);
    if (!attempt) return;
    const { call, number, design, awaited, next } = attempt;
    if (name === 'backoff') begin(ctx, state, { call, number: number + 1, design, paused: [] });
    else if (name === 'timeout') {
      if (awaited) fail(ctx, attempt, awaited, 'timeout');
    } else {
      attempt.paused = attempt.paused.filter((step) => step !== data);
      if (next) send(ctx, attempt, next);
    }
  },
};
