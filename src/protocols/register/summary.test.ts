import { expect, it } from 'vitest';
import type { ProtocolModule } from '../module';
import { type Call, isolateA, ms, runCluster, type TimedCommand } from './cluster.fixture';
import { bank, register } from './index';

/** Runs the calls and returns the result of the protocol's first summarizer. */
function summarizeRun(
  module: ProtocolModule,
  params: Record<string, string | number | boolean>,
  calls: readonly Call[],
  commands: readonly TimedCommand[] = [],
) {
  const { view, operations } = runCluster(module, params, calls, commands);
  const summarizer = Object.values(module.summarizers ?? {})[0];
  const summary = summarizer?.summarize({ view, operations, load: null });
  expect(Object.keys(summarizer?.outcomes ?? {})).toContain(summary?.outcome);
  return summary;
}

const withdraw = (at: number, client: string): Call => [at, client, 'cas', [100, 40]];

it('summarizes payouts and declined withdrawals', () => {
  const withdrawals = [withdraw(0, 'alice'), withdraw(100, 'bob')];
  const available = { policy: 'available' };
  expect(summarizeRun(bank, available, [])).toMatchObject({ outcome: 'no requests' });
  expect(summarizeRun(bank, available, withdrawals)).toMatchObject({
    outcome: 'paid, declined',
    values: { paid: 60, remaining: 40, recipients: 'Alice', declined: 'Bob' },
  });
  expect(summarizeRun(bank, available, withdrawals, [isolateA(5)])).toMatchObject({
    outcome: 'overpaid',
    values: { paid: 120, parts: '60 + 60', balance: 100 },
  });
  expect(summarizeRun(bank, { policy: 'leader' }, withdrawals, [isolateA(5)])).toMatchObject({
    outcome: 'paid, no answer',
    values: { paid: 60, unanswered: 'Bob' },
  });
  // A records the withdrawal, but Bob's client times out before the reply arrives.
  expect(summarizeRun(bank, { policy: 'leader', timeoutUs: ms(25) }, [withdraw(0, 'bob')])).toMatchObject({
    outcome: 'booked, not paid',
    values: { paid: 0, unanswered: 'Bob' },
  });
});

it('summarizes reads and detects stale ones', () => {
  const write: Call = [0, 'alice', 'write', 1];
  const followerReads = { policy: 'leader', followerReads: true };
  expect(summarizeRun(register, followerReads, [write])).toMatchObject({
    outcome: 'written',
    values: { written: '1' },
  });
  expect(summarizeRun(register, followerReads, [write, [100, 'bob', 'read']])).toMatchObject({
    outcome: 'fresh',
    values: { reader: 'Bob', value: '1', stale: 0 },
  });
  const stale = summarizeRun(register, followerReads, [write, [100, 'bob', 'read']], [isolateA(5)]);
  expect(stale).toMatchObject({ outcome: 'stale', values: { value: '0', newer: '1', stale: 1 } });
  // The old value is not stale while the write is in progress.
  expect(summarizeRun(register, followerReads, [write, [5, 'bob', 'read']])).toMatchObject({
    outcome: 'fresh',
  });
  expect(summarizeRun(register, { policy: 'leader' }, [[0, 'bob', 'read']], [isolateA(5)])).toMatchObject({
    outcome: 'no answer',
  });
});
