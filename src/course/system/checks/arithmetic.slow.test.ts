/** Compares the model with what queueing theory says. */

import { mean } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { ms } from '#/engine/units';
import { createSystem, runCase } from '../cases.fixture';
import type { Fault } from '../fault';
import { measureLoad } from '../run/load';
import { Recorder } from '../run/recorder';
import { createPeriod, listAttempts } from '../run/spans';
import { type Call, createCall, createPart, type Part } from '../system';
import { createPicker, listSeeds } from './random-system.fixture';

// Users are as patient as they can be, so that only the arithmetic can spoil the verdict.
const PATIENT = { slowMs: 30_000, patienceMs: 30_000 };

it.each(listSeeds(50))('is not green where rate × time exceeds a pool: %i', (seed) => {
  const pick = createPicker(seed);
  const perSecond = pick(0.5, 2, 5, 20);
  const pool = { workers: pick(1, 3, 5), replicas: pick(1, 1, 2), queueLimit: pick(10, 1000, 100_000) };
  const holdMs = Math.ceil((pick(1.01, 1.05, 1.2, 2) * pool.workers * pool.replicas * 1000) / perSecond);
  const front = createPart('app', 'App', { type: 'loop', workMs: 1 });
  const back = createPart('api', 'API', { ...pool, workMs: Math.ceil(holdMs / 10) });
  const queue = createPart('queue', 'Queue', { type: 'queue' });
  const slow = { type: 'slow', part: 'api', factor: 10 } as const;
  const timeoutMs = 120_000;
  const [parts, calls, fault] = pick<[Part[], Call[], Fault]>(
    // The pool waits for an optional call that hangs.
    [
      [{ ...front, ...pool, type: 'threads' }, back],
      [createCall('app', 'api', { isOptional: true, timeoutMs: holdMs })],
      { type: 'hangs', part: 'api' },
    ],
    // Its own work is slow, and a service or a queue waits for it.
    [[front, back], [createCall('app', 'api', { timeoutMs })], slow],
    [[front, queue, back], [createCall('app', 'queue'), createCall('queue', 'api', { timeoutMs })], slow],
  );
  expect(runCase(createSystem(perSecond, parts, calls, PATIENT), fault).verdict.tone).not.toBe('fine');
});

/** The chance that an arrival has to wait in an M/M/c queue (Erlang's C formula). */
function getWaitChance(workers: number, load: number): number {
  let blocking = 1;
  for (let count = 1; count <= workers; count++) blocking = (load * blocking) / (count + load * blocking);
  return blocking / (1 - (load / workers) * (1 - blocking));
}

describe.each([1, 4])('a service with %i workers, which are 70 % busy', (workers) => {
  const perSecond = 35;
  const workMs = 20 * workers;
  const busy = (perSecond * workMs) / 1000;
  const period = createPeriod(10, 890);
  const run = new Recorder(
    createSystem(perSecond, [createPart('app', 'App', { workers, workMs })], []),
    null,
    1,
  ).advance(900);
  const load = measureLoad(run, 'app', period);

  it('has the rate, work time and utilisation that were set', () => {
    expect(load.perSecond / perSecond).toBeCloseTo(1, 1);
    expect((load.work?.meanUs ?? 0) / (workMs * ms)).toBeCloseTo(1, 1);
    expect(load.busy / busy).toBeCloseTo(1, 1);
  });

  it('obeys Little’s law', () => {
    const length = mean(run.queueLengths.get('app') ?? []) ?? 0;
    expect(Math.abs(length / ((load.perSecond * (load.queuedUs ?? 0)) / 1e6) - 1)).toBeLessThan(0.15);
  });

  it('waits as long as an M/G/c queue', () => {
    // Half of the mean is fixed. The rest is exponential, with 0.4 of the mean, or 1 time in 20 with 2.4.
    const variance = 2 * (0.95 * 0.4 ** 2 + 0.05 * 2.4 ** 2) - 0.5 ** 2;
    // Exact for one worker (Pollaczek and Khinchine), and the approximation of Allen and Cunneen for more.
    const waitMs = ((getWaitChance(workers, busy) * workMs) / (workers - busy)) * ((1 + variance) / 2);
    expect(Math.abs((load.queuedUs ?? 0) / (waitMs * ms) - 1)).toBeLessThan(0.15);
  });
});

it.each([
  [50, 10_000],
  [80, 60_000],
  [95, 10_000],
  [95, 86_400_000],
])('hits a healthy cache %i % of the time, with entries that live for %i ms', (hitPercent, ttlMs) => {
  const system = createSystem(
    20,
    [
      createPart('app', 'App'),
      createPart('cache', 'Cache', { type: 'cache', hitPercent, ttlMs }),
      createPart('db', 'Database'),
    ],
    [createCall('app', 'cache'), createCall('cache', 'db')],
  );
  const reads = listAttempts(new Recorder(system, null, 1).advance(150), 'cache');
  const hitRate = mean(reads, ({ reply }) => Number(reply === 'answer')) ?? 0;
  expect(Math.abs(hitRate * 100 - hitPercent)).toBeLessThan((100 - hitPercent) / 8);
});
