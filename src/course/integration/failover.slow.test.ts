import { expect, it } from 'vitest';
import { getNodeDisk, getRoleNodes } from '#/engine/contracts/selectors';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { failover } from '#/protocols/failover';
import type { FailoverDisk } from '#/protocols/failover/types';
import { testSpecCases } from '#/protocols/spec-cases.fixture';
import { LearnerTrials } from '../results/learner-trials.fixture';

const [data] = Object.values(
  import.meta.glob('/lessons/failover/scenario.ts', { eager: true, import: 'default' }),
);
const scenario = schema.parse(data);

await testSpecCases(data, [
  [
    'reports lost orders',
    {},
    [],
    'violated: wrong: 3 confirmed orders lost, 3 order numbers reused. The primary said “saved” without waiting for a replica.',
  ],
  [
    'loses nothing if it waits for a replica',
    { wait: 1 },
    [],
    'ok: Database B took over. All 10 orders confirmed',
  ],
  ['needs no failover for a short outage', { downtime: 0.2 }, [], 'ok: All 10 orders confirmed'],
  [
    'replaces a primary that is only cut off',
    { downtime: 0 },
    [[700, 'partition', 'A']],
    'violated: wrong: 3 confirmed orders lost',
  ],
  [
    'replaces a primary that has lost its disk',
    { downtime: 0, wait: 1 },
    [[700, 'wipe', 'A']],
    'ok: Database B took over.',
  ],
  [
    'reports orders that were only on a lost disk',
    { downtime: 0 },
    [[1000, 'wipe', 'A']],
    'violated: lost: 3 confirmed orders lost: no disk has a copy.',
  ],
  [
    'reports orders that are only on a crashed primary',
    { downtime: 0 },
    [[1000, 'crash', 'A']],
    'degraded: The running databases lack 3 confirmed orders.',
  ],
  [
    'fails over twice',
    { lag: 0, wait: 1, downtime: 1.5 },
    [[1300, 'crash', 'B']],
    'ok: Database C took over. All 10 orders confirmed, none lost.',
  ],
  [
    'says why an order is missing while a failover is blocked',
    { wait: 1, 'needs-both': true },
    [[800, 'crash', 'B']],
    'degraded: The running databases lack 1 confirmed order. Every database with a copy is down. Restart A and B and see.',
  ],
  [
    'counts the orders that a crashed shop never placed',
    { downtime: 0 },
    [[300, 'crash', 'shop']],
    'degraded: 7 customers couldn’t place an order,',
  ],
]);

it('gives a replaced primary the log of the new one, with each order once', () => {
  const { view } = simulateFullRun(scenario, failover, { knobs: { wait: 1, downtime: 1 } }, []);
  const logs = getRoleNodes(view, 'database').map((node) =>
    getNodeDisk<FailoverDisk>(node).log?.map(({ id }) => id),
  );
  const ids = Array.from({ length: 10 }, (_, i) => i + 1);
  expect(logs).toEqual([ids, ids, ids]);
});

it.each([
  [{ wait: 1 }, true],
  [{ wait: 1, 'needs-both': true }, false],
  [{ wait: 2, promote: 'last listed' }, false],
])('with %o, random faults that spare the disks can lose an order: %s', (knobs, canLose) => {
  const generator = new LearnerTrials(scenario, failover);
  const hasLoss = Array.from({ length: 100 }, (_, seed) => generator.randomTrial(seed).commands)
    .filter(
      (commands) => !commands.some(({ command }) => command.verb === 'crash' && command.disk === 'lost'),
    )
    .map((commands) => simulateFullRun(scenario, failover, { knobs }, commands))
    .some((run) => getResult(scenario, failover, run).status === 'violated');
  expect(hasLoss).toBe(canLose);
});
