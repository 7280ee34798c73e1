/** The words for the messages, operations, disk writes and timers of transactions. */

import { BACKOFF, defineLabels, refusal, reply, TIMEOUT } from '#/engine/contracts/labels';
import type { Failure } from './client';
import { COUNTER, sumRows, type TransactionDisk, type TransactionMessages } from './types';

export const FAILURES: Readonly<Record<Failure, string>> = {
  '40001': 'aborted',
  closed: 'closed',
  conflict: 'no match',
  timeout: 'no answer',
};

export const formatRows = ({ rows }: TransactionMessages['rows']) =>
  `${sumRows(rows)} ${rows[0]?.key === COUNTER ? 'sold' : 'on duty'}`;

function formatUpdate({ key, value }: TransactionMessages['update']): string {
  if (key !== COUNTER) return 'set “off”';
  return value === 'increment' ? 'add 1' : `set to ${value}`;
}

export const transactionLabels = defineLabels<TransactionMessages, TransactionDisk>({
  title: 'Transaction isolation',
  icons: { client: 'user', database: 'database' },
  messages: {
    select: { noun: 'SELECT', text: 'read' },
    update: { noun: 'UPDATE', text: formatUpdate },
    commit: { noun: 'COMMIT', text: 'commit' },
    rollback: { noun: 'ROLLBACK', text: 'rollback' },
    count: { noun: 'SELECT count(*)', text: 'count' },
    counted: reply('count', 'counted'),
    rows: reply('result', formatRows),
    updated: reply('reply to an UPDATE', ({ count }) => (count === 0 ? 'no match' : 'updated')),
    committed: reply('“committed”', 'committed'),
    error: refusal('error', ({ error }) => FAILURES[error]),
  },
  operations: { run: 'transaction', report: 'report' },
  writes: {
    commits: {
      append: ({ key, value }) =>
        key === COUNTER ? `sets the counter to ${value}` : 'takes a cook off duty',
    },
  },
  timers: {
    timeout: TIMEOUT,
    backoff: BACKOFF,
    pause: { noun: 'pause before a statement', firedVerb: 'ends' },
    count: { noun: 'pause before the second query', firedVerb: 'ends' },
    idle: { noun: 'timeout for an idle transaction', firedVerb: 'runs out' },
  },
});
