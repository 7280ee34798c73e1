import { sum } from 'd3-array';
import { expect, it } from 'vitest';
import { runCase } from './cases.fixture';
import { STARTER } from './examples';
import { createReplay, type FaultReplay } from './replay';

const row = runCase(STARTER, { type: 'hangs', part: 'p2' });
const replay = createReplay(STARTER, row) as FaultReplay;

it('plays the run from which the row has its numbers', () => {
  const period = row.reasons.find(({ phase }) => phase === 'settled')?.period ?? { fromUs: 0, toUs: 0 };
  const counted = replay.requests[0]?.slice(period.fromUs / 1e6, period.toUs / 1e6) ?? [];
  const { count = 0, failed = 0 } = row.measures.shares[0] ?? {};
  expect(count).toBeGreaterThan(200);
  expect(sum(counted, (counts) => counts.failed)).toBe(count * failed);
});

it('shows held workers, a queue and failing calls only during the fault', () => {
  const [fromS, toS] = replay.faultSpan ?? [0, 0];
  const getFrame = (s: number) => ({ ...replay.parts.p1?.[s], ...replay.traffic.c1?.[s] });
  expect(getFrame(fromS - 2)).toMatchObject({ queued: 0, failures: 0 });
  const last = getFrame(toS - 1);
  expect(last.blocked).toBeGreaterThan(7.5);
  expect(last.queued).toBeGreaterThan(100);
  expect(getFrame(replay.seconds - 1)).toMatchObject({ queued: 0, failures: 0 });
});
