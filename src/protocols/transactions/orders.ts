/** Every order of two transactions' statements, and its outcome in a form that a real database can give too. */

import { getEffects } from '#/engine/contracts/spec';
import { ms, type Variant } from '#/engine/scenario/builders';
import type { Micros, RunHistory } from '#/engine/sim';
import {
  COUNTER,
  type Commit,
  FIXES,
  JOBS,
  LEVELS,
  readRow,
  type StatementResult,
  sumRows,
  type TransactionSetup,
} from './types';

/** The client that each letter of an order stands for. */
export const CLIENTS = { A: 'ann', B: 'ben' } as const;

/** Long enough for a blocked transaction to finish, or for a retry, before the next step. */
export const STEP_US = 500 * ms;

export interface OrderOutcome {
  /** What the database did with each of the client's statements: "select 0, update waits, update 40001". */
  readonly ann: string;
  readonly ben: string;
  /** The counter, or the number of cooks on duty, at the end. */
  readonly value: number;
  /** Serialization failures. */
  readonly aborts: number;
}

/** Outcomes by setup name, and then by the orders that share them, with spaces between the orders. */
export interface OrderRecording {
  readonly version: string;
  readonly designs: Readonly<Record<string, Readonly<Record<string, OrderOutcome>>>>;
}

/** Lists the interleavings of `a` steps of Ann with `b` steps of Ben, such as "AABABB". */
export function listOrders(a = 3, b = a): string[] {
  if (a === 0 || b === 0) return ['A'.repeat(a) + 'B'.repeat(b)];
  return [
    ...listOrders(a - 1, b).map((rest) => `A${rest}`),
    ...listOrders(a, b - 1).map((rest) => `B${rest}`),
  ];
}

/** Every job, level and fix, with and without retries. The counter is one row, so it has only one way to lock. */
export const SETUPS: readonly TransactionSetup[] = JOBS.flatMap((job) =>
  LEVELS.flatMap((level) =>
    FIXES.filter((fix) => job !== 'sell' || fix !== 'lock own').flatMap((fix) =>
      (['never', 'if rolled back'] as const).map((retry) => ({ job, level, fix, retry })),
    ),
  ),
);

export const formatSetup = ({ job, level, fix, retry }: TransactionSetup): string =>
  `${job} | ${level} | fix: ${fix} | retry: ${retry}`;

/**
 * Returns the run in which the steps take their turns every `STEP_US`. A client's letter occurs three times, for
 * SELECT, UPDATE and COMMIT, or twice if it commits right after its UPDATE.
 */
export function createOrderVariant(setup: TransactionSetup, order: string): Variant {
  const workload = Object.entries(CLIENTS).map(([letter, node]) => {
    const times = [...order].flatMap((other, i) => (other === letter ? [(i + 1) * STEP_US] : []));
    const [at, ...later] = times as [Micros, ...Micros[]];
    return { at, node, op: { f: 'run', value: later.map((time) => time - at) } };
  });
  return { knobs: { ...setup }, workload };
}

export function toOutcome(statements: readonly StatementResult[], value: number): OrderOutcome {
  const format = (client: string) =>
    statements
      .filter((statement) => statement.client === client)
      .map(({ step, result }) => `${step} ${result}`)
      .join(', ');
  const aborts = statements.filter(({ result }) => result === '40001').length;
  return { ann: format(CLIENTS.A), ben: format(CLIENTS.B), value, aborts };
}

/** Reads the outcome of a simulated run. */
export function readOutcome({ job }: TransactionSetup, history: RunHistory): OrderOutcome {
  const commits = getEffects<Commit>(history, 'commits').map(({ value }) => value);
  const keys = job === 'sell' ? [COUNTER] : Object.values(CLIENTS);
  return toOutcome(
    getEffects<StatementResult>(history, 'statement').map(({ value }) => value),
    sumRows(keys.map((key) => readRow(commits, key))),
  );
}
