/** The parameters, messages and rows that the clients and the database share. */

import type { Context, Micros, Role } from '#/engine/sim';

/** `sell` adds one to a counter. `sign off` takes the client's own cook off duty, unless it is the last. */
export const JOBS = ['sell', 'sign off'] as const;
export const LEVELS = ['read committed', 'repeatable read', 'serializable'] as const;
/** `lock all` selects every row that it reads FOR UPDATE, and `lock own` only the row that it will write. */
export const FIXES = ['none', 'atomic', 'version', 'lock own', 'lock all'] as const;
/** `always` also retries after a COMMIT that got no answer. */
export const RETRIES = ['never', 'if rolled back', 'always'] as const;
export const SQL_COMMANDS = ['select', 'update', 'commit'] as const;

export type Job = (typeof JOBS)[number];
export type Level = (typeof LEVELS)[number];
export type Fix = (typeof FIXES)[number];
export type SqlCommand = (typeof SQL_COMMANDS)[number];

export type TransactionSetup = {
  readonly job: Job;
  readonly level: Level;
  readonly fix: Fix;
  readonly retry: (typeof RETRIES)[number];
};

export type TransactionParams = TransactionSetup & {
  readonly maxAttempts: number;
  readonly backoffUs: Micros;
  /** How long a client waits for the answer to a statement. */
  readonly timeoutUs: Micros;
  /** How long the database waits for a transaction's next statement before it rolls back. */
  readonly idleTimeoutUs: Micros;
};

/** The key of the counter's row. Each cook's row has the id of a client as its key, and is 1 while on duty. */
export const COUNTER = 'sold';

export type RowVersion = { readonly key: string; readonly value: number; readonly version: number };

/** A committed write. `call` is the id of the operation, which all its attempts share. */
export type Commit = {
  readonly call: string;
  readonly client: string;
  readonly key: string;
  readonly value: number;
};

/** `40001` is the SQLSTATE of a serialization failure. `closed` means that the transaction is no longer open. */
export type SqlError = '40001' | 'closed';

/** `id` names one attempt. */
export interface TransactionMessages {
  /** Also begins the transaction. */
  select: { id: string; call: string; level: Level; keys: readonly string[]; locks: readonly string[] };
  update: {
    id: string;
    key: string;
    value: number | 'increment';
    /** Matches the row only at this version. */
    ifVersion: number | null;
    /** Matches the row only if the selected rows add up to more than 1. */
    ifNotLast: boolean;
  };
  commit: { id: string };
  rollback: { id: string };
  /** Counts the sales, which commit together with the counter, and ends a read-only transaction. */
  count: { id: string };
  counted: { id: string; count: number };
  rows: { id: string; rows: readonly RowVersion[] };
  updated: { id: string; count: number };
  committed: { id: string };
  error: { id: string; error: SqlError };
}

export type Statement = {
  [Kind in SqlCommand]: { readonly kind: Kind; readonly body: TransactionMessages[Kind] };
}[SqlCommand];

/** The effect `statement`. A number is the sum of the selected values, or the count of updated rows. */
export type StatementResult = {
  readonly client: string;
  readonly step: SqlCommand;
  readonly result: number | 'waits' | 'ok' | SqlError;
};

export interface TransactionDisk {
  commits: readonly Commit[];
}

export type TransactionContext = Context<TransactionMessages, TransactionParams, TransactionDisk>;
export type TransactionRole<State> = Role<State, TransactionMessages, TransactionParams, TransactionDisk>;

/** Returns a row as these commits leave it. */
export function readRow(commits: readonly Commit[], key: string): RowVersion {
  const writes = commits.filter((commit) => commit.key === key);
  return { key, value: writes.at(-1)?.value ?? (key === COUNTER ? 0 : 1), version: writes.length };
}

export const sumRows = (rows: readonly RowVersion[]): number =>
  rows.reduce((sum, { value }) => sum + value, 0);
