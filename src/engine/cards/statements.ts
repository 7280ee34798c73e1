/**
 * Reads, writes and row locks, as PostgreSQL has them at Read Committed. `npm run test:real designs` compares them
 * with a server.
 */

import { getSlot, type Program, type Statement } from './program';
import type { StoreCard } from './schema';
import {
  type Execution,
  evaluate,
  getAmount,
  getStep,
  type State,
  type StoredRow,
  toNumber,
  type Value,
} from './state';

/** What a statement does if it runs now. */
interface StatementPlan {
  readonly slot: number;
  /** The value that it sees: its own transaction's, or else the committed one. */
  readonly found: Value;
  readonly isRefused: boolean;
  readonly needsLock: boolean;
  /** Undefined if it changes nothing. */
  readonly written: StoredRow | undefined;
}

function getWrittenRow(
  card: Exclude<StoreCard, { read: string }>,
  execution: Execution,
  row: StoredRow,
): StoredRow {
  if ('delete' in card) return null;
  if ('change' in card)
    return {
      value: toNumber(row?.value ?? null) + getAmount(card, execution),
      expires: row?.expires ?? false,
    };
  const value = evaluate(card.value ?? 1, execution);
  return value === null ? null : { value, expires: card.expires ?? false };
}

/** A row that was read as missing is unchanged only while it is absent. */
function getCondition({ card, item }: Statement, { reads }: Execution) {
  const only = 'only' in card ? card.only : undefined;
  return only === 'unchanged' && (reads.get(item.name) ?? null) === null ? 'absent' : only;
}

function meetsCondition(
  statement: Statement,
  execution: Execution,
  found: Value,
  written: StoredRow,
): boolean {
  switch (getCondition(statement, execution)) {
    case undefined:
      return true;
    case 'absent':
      return found === null;
    case 'present':
      return found !== null;
    case 'unchanged':
      return found === execution.reads.get(statement.item.name);
    case 'higher':
      return found === null || (written !== null && written.value > found);
  }
}

export function planStatement(state: State, execution: Execution, statement: Statement): StatementPlan {
  const { card, item } = statement;
  const slot = getSlot(item, execution);
  const { pending: row = state.rows[slot] ?? null } =
    execution.locks.find((lock) => lock.slot === slot) ?? {};
  const found = row?.value ?? null;
  if ('read' in card)
    return {
      slot,
      found,
      isRefused: false,
      needsLock: card.lock === true && row !== null,
      written: undefined,
    };
  const written = getWrittenRow(card, execution, row);
  const isRefused =
    !meetsCondition(statement, execution, found, written) || ('delete' in card && row === null);
  const needsLock = !isRefused && (row !== null || written !== null);
  return { slot, found, isRefused, needsLock, written: needsLock ? written : undefined };
}

/** Returns the execution whose transaction must end before this one can take its next step. */
export function findBlocker(program: Program, state: State, execution: Execution): Execution | undefined {
  const step = getStep(program, execution);
  if (step.kind !== 'statement' || execution.unreachable.includes(step.part)) return undefined;
  const slot = getSlot(step.item, execution);
  return state.executions.find((other) => {
    const lock = other !== execution && other.locks.find((held) => held.slot === slot);
    if (!lock) return false;
    // An insert waits for a change of the row to commit, but not for a mere lock.
    const isInsert = !('delete' in step.card) && getCondition(step, execution) === 'absent';
    if (isInsert) return lock.pending !== undefined;
    return planStatement(state, execution, step).needsLock;
  });
}

/** Whether an execution waits for itself, through the locks of others. */
export function isDeadlocked(program: Program, state: State, execution: Execution): boolean {
  let blocker = findBlocker(program, state, execution);
  for (let hops = 0; blocker && blocker !== execution && hops < state.executions.length; hops++)
    blocker = findBlocker(program, state, blocker);
  return blocker === execution;
}
