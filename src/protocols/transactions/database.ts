/**
 * A database with PostgreSQL's three isolation levels: snapshots for reads, and row locks for writes.
 * Source: https://www.postgresql.org/docs/current/transaction-iso.html
 */

import type { NodeId } from '#/engine/sim';
import {
  COUNTER,
  type Level,
  readRow,
  SQL_COMMANDS,
  type SqlCommand,
  type SqlError,
  type Statement,
  type StatementResult,
  sumRows,
  type TransactionContext,
  type TransactionMessages,
  type TransactionRole,
} from './types';

interface Transaction {
  readonly id: string;
  readonly call: string;
  readonly client: NodeId;
  readonly level: Level;
  /** The number of commits before its first statement. */
  readonly snapshot: number;
  readonly reads: readonly string[];
  locks: string[];
  write: { readonly key: string; readonly value: number } | null;
  /** The last statement that has arrived. */
  step: SqlCommand;
  /** The statement that waits for a lock. */
  blocked: Statement | null;
}

export interface DatabaseState {
  /** Oldest first. A crash rolls them all back. */
  open: Transaction[];
  /** Keeps a late or repeated SELECT from beginning a transaction again. */
  ended: string[];
}

const getIdleTimerName = (id: string) => `idle ${id}`;
const getCommits = (ctx: TransactionContext) => ctx.durable('commits') ?? [];

function report(ctx: TransactionContext, { client, step }: Transaction, result: StatementResult['result']) {
  ctx.record({ kind: 'effect', name: 'statement', value: { client, step, result } });
}

/** Read Committed sees every commit so far. The other levels see only their snapshot. */
function readVisible(ctx: TransactionContext, { level, snapshot }: Transaction, key: string) {
  return readRow(level === 'read committed' ? getCommits(ctx) : getCommits(ctx).slice(0, snapshot), key);
}

const hasChanged = (ctx: TransactionContext, transaction: Transaction, keys: readonly string[]) =>
  keys.some((key) => readVisible(ctx, transaction, key).version !== readRow(getCommits(ctx), key).version);

/**
 * Whether a writer at Serializable must abort. PostgreSQL looks for two read-write dependencies in a row. Here
 * every writer reads its whole table, so one outdated read already implies the second dependency.
 */
const hasDependencyCycle = (ctx: TransactionContext, transaction: Transaction) =>
  transaction.level === 'serializable' && hasChanged(ctx, transaction, transaction.reads);

function getNeededLocks(statement: Statement): readonly string[] {
  switch (statement.kind) {
    case 'select':
      return statement.body.locks;
    case 'update':
      return [statement.body.key];
    case 'commit':
      return [];
  }
}

const mustWait = (state: DatabaseState, transaction: Transaction, statement: Statement) =>
  state.open.some(
    (other) => other !== transaction && getNeededLocks(statement).some((key) => other.locks.includes(key)),
  );

/** Ends a transaction, and runs the statements that waited for its locks. */
function end(ctx: TransactionContext, state: DatabaseState, id: string): void {
  state.open = state.open.filter((other) => other.id !== id);
  if (!state.ended.includes(id)) state.ended.push(id);
  ctx.cancel(getIdleTimerName(id));
  for (const other of [...state.open])
    if (other.blocked && !mustWait(state, other, other.blocked)) execute(ctx, state, other, other.blocked);
}

function abort(ctx: TransactionContext, state: DatabaseState, transaction: Transaction, error: SqlError) {
  report(ctx, transaction, error);
  ctx.send(transaction.client, 'error', { id: transaction.id, error });
  end(ctx, state, transaction.id);
}

function update(
  ctx: TransactionContext,
  state: DatabaseState,
  transaction: Transaction,
  { id, key, value, ifVersion, ifNotLast }: TransactionMessages['update'],
): void {
  const row = readVisible(ctx, transaction, key);
  const isLast = sumRows(transaction.reads.map((other) => readVisible(ctx, transaction, other))) <= 1;
  const count = (ifVersion !== null && ifVersion !== row.version) || (ifNotLast && isLast) ? 0 : 1;
  if (count > 0) {
    if (hasDependencyCycle(ctx, transaction)) return abort(ctx, state, transaction, '40001');
    transaction.write = { key, value: value === 'increment' ? row.value + 1 : value };
  }
  report(ctx, transaction, count);
  ctx.send(transaction.client, 'updated', { id, count });
}

function commit(ctx: TransactionContext, state: DatabaseState, transaction: Transaction): void {
  const { id, call, client, write } = transaction;
  if (write) {
    if (hasDependencyCycle(ctx, transaction)) return abort(ctx, state, transaction, '40001');
    ctx.append('commits', { call, client, ...write });
  }
  report(ctx, transaction, 'ok');
  ctx.send(client, 'committed', { id });
  end(ctx, state, id);
}

/** Runs a statement whose locks are free. */
function execute(
  ctx: TransactionContext,
  state: DatabaseState,
  transaction: Transaction,
  statement: Statement,
): void {
  const { id, client } = transaction;
  const locks = getNeededLocks(statement);
  transaction.blocked = null;
  // The first updater wins: a snapshot can't lock or write a row that has changed since.
  if (hasChanged(ctx, transaction, locks)) return abort(ctx, state, transaction, '40001');
  transaction.locks.push(...locks);
  if (statement.kind === 'commit') return commit(ctx, state, transaction);
  ctx.after(getIdleTimerName(id), ctx.params.idleTimeoutUs, id);
  if (statement.kind === 'update') return update(ctx, state, transaction, statement.body);
  const rows = transaction.reads.map((key) => readVisible(ctx, transaction, key));
  report(ctx, transaction, sumRows(rows));
  ctx.send(client, 'rows', { id, rows });
}

function receive(ctx: TransactionContext, state: DatabaseState, client: NodeId, statement: Statement): void {
  const { id } = statement.body;
  if (state.ended.includes(id) && statement.kind === 'select') return;
  let transaction = state.open.find((other) => other.id === id);
  if (transaction) {
    // A connection delivers each statement once.
    if (SQL_COMMANDS.indexOf(statement.kind) <= SQL_COMMANDS.indexOf(transaction.step)) return;
    transaction.step = statement.kind;
  } else if (statement.kind === 'select') {
    const { call, level, keys } = statement.body;
    transaction = {
      id,
      call,
      client,
      level,
      snapshot: getCommits(ctx).length,
      reads: [...keys],
      locks: [],
      write: null,
      step: statement.kind,
      blocked: null,
    };
    state.open.push(transaction);
  } else return ctx.send(client, 'error', { id, error: 'closed' });

  if (!mustWait(state, transaction, statement)) return execute(ctx, state, transaction, statement);
  transaction.blocked = statement;
  ctx.cancel(getIdleTimerName(id));
  report(ctx, transaction, 'waits');
}

function countSales(ctx: TransactionContext, state: DatabaseState, id: string): void {
  const transaction = state.open.find((other) => other.id === id);
  if (!transaction) return;
  // Each sale writes the counter once, so its version is the number of sales.
  ctx.send(transaction.client, 'counted', { id, count: readVisible(ctx, transaction, COUNTER).version });
  end(ctx, state, id);
}

export const database: TransactionRole<DatabaseState> = {
  init: () => ({ open: [], ended: [] }),
  onMessage(ctx, state, { from, kind, body }) {
    if (kind === 'rollback') end(ctx, state, body.id);
    else if (kind === 'count') countSales(ctx, state, body.id);
    else if (kind === 'select' || kind === 'update' || kind === 'commit')
      receive(ctx, state, from, { kind, body } as Statement);
  },
  onTimer: (ctx, state, { data }) => end(ctx, state, String(data)),
};
