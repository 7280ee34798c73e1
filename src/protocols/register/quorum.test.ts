import { expect, it } from 'vitest';
import { price } from '.';
import { type Call, ms, runCluster } from './cluster.fixture';

const write: Call = [0, 'alice', 'write', '$12'];

// Every link takes 10 ms: a reply takes 20 ms, plus 20 ms if another replica is involved.
it.each([
  [1, 1, 20, 20],
  [2, 1, 40, 20],
  [1, 3, 20, 40],
  [3, 3, 40, 40],
])('replies once a quorum is reached, with W = %i and R = %i', (writeQuorum, readQuorum, writeMs, readMs) => {
  const params = { writeQuorum, readQuorum, peerTimeoutUs: ms(1000), resendUs: 0 };
  const { operations, results } = runCluster(price, params, [write, [writeMs + 1, 'bob', 'read']]);
  expect(operations.map((call) => Number(call.completedAt) - call.invokedAt)).toEqual([
    ms(writeMs),
    ms(readMs),
  ]);
  expect(results[1]).toBe('ok value "$12"');
});

it.each([
  [2, 2, 60],
  [3, 1, 40],
  [1, 3, 40],
  [1, 1, 20],
])('writes a read back before it replies, with W = %i and R = %i', (writeQuorum, readQuorum, readMs) => {
  const params = { writeQuorum, readQuorum, writeBack: true, peerTimeoutUs: ms(1000) };
  const { operations, results } = runCluster(price, params, [[0, 'bob', 'read']]);
  expect(operations[0]?.completedAt).toBe(ms(readMs));
  expect(results).toEqual(['ok value "$10"']);
});

it('gives up on a quorum that it cannot reach', () => {
  const { results } = runCluster(price, { readQuorum: 4, peerTimeoutUs: ms(100) }, [[0, 'bob', 'read']]);
  expect(results).toEqual(['failed error "unavailable"']);
});
