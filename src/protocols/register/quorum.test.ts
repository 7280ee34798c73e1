import { expect, it } from 'vitest';
import { price } from '.';
import { type Call, isolateA, ms, runCluster, type TimedCommand } from './cluster.fixture';

const write: Call = [0, 'alice', 'write', '$12'];

/** Returns what bob reads at B just after alice's write completes, with both latencies. */
function readAfterWrite(writeQuorum: number, readQuorum: number) {
  const params = { writeQuorum, readQuorum, peerTimeoutUs: ms(1000), resendUs: 0 };
  const writtenAtUs = runCluster(price, params, [write]).operations[0]?.completedAt ?? 0;
  const { view, operations } = runCluster(price, params, [write, [writtenAtUs / 1000 + 1, 'bob', 'read']]);
  const summary = price.summarizers?.latency?.summarize({ view, operations, load: null });
  return { value: operations[1]?.observation?.value, ...summary };
}

it('replies once the write or read quorum is reached', () => {
  // Every link takes 10 ms: a reply takes 20 ms, plus 20 ms if another replica is involved.
  expect(readAfterWrite(1, 1)).toMatchObject({ values: { writeMs: 20, readMs: 20 } });
  expect(readAfterWrite(2, 1)).toMatchObject({ outcome: 'fresh', values: { writeMs: 40, readMs: 20 } });
  expect(readAfterWrite(1, 3)).toMatchObject({
    outcome: 'fresh',
    value: '$12',
    values: { writeMs: 20, readMs: 40 },
  });
  expect(readAfterWrite(3, 3)).toMatchObject({
    outcome: 'fresh',
    value: '$12',
    values: { writeMs: 40, readMs: 40 },
  });
});

it('summarizes stale reads and pending calls', () => {
  const summarizeRun = (calls: readonly Call[], params = {}, commands: readonly TimedCommand[] = []) => {
    const { view, operations } = runCluster(
      price,
      { resendUs: 0, peerTimeoutUs: 0, timeoutUs: 0, ...params },
      calls,
      commands,
    );
    return price.summarizers?.latency?.summarize({ view, operations, load: null });
  };
  expect(summarizeRun([])).toMatchObject({ outcome: 'unchanged' });
  expect(summarizeRun([write])).toMatchObject({ outcome: 'saved' });
  expect(summarizeRun([write, [21, 'bob', 'read']])).toMatchObject({ outcome: 'fresh' });
  expect(summarizeRun([write, [21, 'bob', 'read']], {}, [isolateA(5)])).toMatchObject({
    outcome: 'stale',
    values: { stale: 1, reads: 1 },
  });
  // A read concurrent with the write may return the old price without being stale.
  expect(summarizeRun([write, [2, 'bob', 'read']], { writeQuorum: 3 })).toMatchObject({
    outcome: 'early',
    values: { early: 1, stale: 0, reads: 1 },
  });
  expect(summarizeRun([write, [21, 'bob', 'read']], { readQuorum: 4, peerTimeoutUs: ms(100) })).toMatchObject(
    {
      outcome: 'no answer',
      values: { unanswered: 1 },
    },
  );
  // There are only three replicas.
  expect(summarizeRun([write], { writeQuorum: 4 })).toMatchObject({ outcome: 'saving' });
  expect(summarizeRun([write, [21, 'bob', 'read']], { readQuorum: 4 })).toMatchObject({ outcome: 'reading' });
});
