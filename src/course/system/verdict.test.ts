/** Small systems whose verdicts or reasons could easily come out too kind. */

import { expect, it } from 'vitest';
import { createSystem, runCase } from './cases.fixture';
import { createCall, createPart, type System } from './system';
import type { Row } from './table';

const app = createPart('app', 'App', { type: 'loop', workMs: 1 });
const db = createPart('db', 'Database', { type: 'database' });
const queue = createPart('queue', 'Queue', { type: 'queue' });
const worker = createPart('worker', 'Worker');
const queueCalls = [createCall('app', 'queue'), createCall('queue', 'worker')];

const listFacts = ({ reasons }: Row) => reasons.flatMap(({ facts }) => facts);

it('doesn’t hide a rare kind that always fails behind a frequent one', () => {
  const system: System = {
    ...createSystem(
      1,
      [app, createPart('cache', 'Cache', { type: 'cache', hitPercent: 80, ttlMs: 86_400_000 }), db],
      [
        createCall('app', 'cache', { skips: ['buy'] }),
        createCall('cache', 'db'),
        createCall('app', 'db', { skips: ['read'] }),
      ],
    ),
    kinds: [
      { id: 'read', name: 'Read', perSecond: 10, entry: 'app' },
      { id: 'buy', name: 'Check out', perSecond: 1, entry: 'app' },
    ],
  };
  expect(runCase(system, { type: 'refuses', part: 'db' }).verdict.label).toMatch(
    /^Check out: all fail; Read: some/,
  );
});

it('is not green just because no request met the fault', () => {
  const cache = createPart('cache', 'Cache', { type: 'cache', hitPercent: 99 });
  const system = createSystem(0.5, [app, cache, db], [createCall('app', 'cache'), createCall('cache', 'db')]);
  expect(runCase(system, { type: 'hangs', part: 'db' }).verdict.tone).toBe('harm');
});

it('notices a failover that only a request or two meet', () => {
  const system = createSystem(
    0.5,
    [app, { ...db, replicas: 2, failoverMs: 2000 }],
    [createCall('app', 'db')],
  );
  expect(runCase(system, { type: 'replica', part: 'db' }).verdict.label).toMatch(/fail for \d s/);
});

it('warns of optional calls that fail without any fault', () => {
  const system = createSystem(
    2,
    [app, { ...db, workMs: 50 }],
    [createCall('app', 'db', { isOptional: true, timeoutMs: 10 })],
  );
  expect(runCase(system, null).verdict).toMatchObject({ tone: 'warning', label: 'optional calls fail' });
});

it('counts the changes that a queue’s consumer skips', () => {
  const calls = [...queueCalls, createCall('worker', 'db', { isOptional: true, effect: 'changes' })];
  const row = runCase(createSystem(2, [app, queue, worker, db], calls), { type: 'refuses', part: 'db' });
  expect(row.verdict.label).toBe('changes are lost');
});

it('compares what a slow consumer confirms with what its queue gets', () => {
  const system = createSystem(4, [app, queue, { ...worker, workers: 1, workMs: 100 }], queueCalls);
  const facts = listFacts(runCase(system, { type: 'slow', part: 'worker', factor: 10 }));
  expect(facts.map(({ type }) => type)).not.toContain('load');
  expect(facts.find(({ type }) => type === 'lag')).toMatchObject({
    perSecond: expect.closeTo(4, 0),
    confirmedPerSecond: expect.closeTo(1, 0),
    limit: 1,
  });
});

it('is red if draining a backlog makes users fail', () => {
  const system = createSystem(
    4,
    [app, queue, { ...worker, workers: 50 }, { ...db, workers: 1, workMs: 60 }],
    [
      ...queueCalls.with(1, createCall('queue', 'worker', { timeoutMs: 10_000 })),
      createCall('worker', 'db', { timeoutMs: 10_000 }),
      createCall('app', 'db', { timeoutMs: 1000 }),
    ],
  );
  const { verdict } = runCase(system, { type: 'refuses', part: 'worker' });
  expect(verdict).toMatchObject({ tone: 'harm', label: expect.stringContaining('fail after the repair') });
});

it('doesn’t say that an outage goes on while the backlog behind it drains', () => {
  const system = createSystem(
    4,
    [app, queue, worker, { ...db, workers: 1, workMs: 100 }],
    [...queueCalls, createCall('worker', 'db'), createCall('app', 'db', { timeoutMs: 600 })],
  );
  const { recovery, laterHarmS } = runCase(system, { type: 'refuses', part: 'worker' }).measures;
  expect(laterHarmS).toBeGreaterThan(60);
  expect(recovery?.type).toBe('recovered');
});

it('counts the long waits for a dead replica, although they end after the failover', () => {
  const system = createSystem(
    5,
    [app, { ...worker, replicas: 2 }],
    [createCall('app', 'worker', { timeoutMs: 20_000 })],
  );
  const wait = listFacts(runCase(system, { type: 'replica', part: 'worker' })).find(
    ({ type }) => type === 'wait',
  );
  expect(wait).toMatchObject({ failedShare: expect.closeTo(0.5, 1) });
});

it('tells the fault’s part in a delay that is mostly the usual work', () => {
  const system = createSystem(3, [{ ...worker, workMs: 600 }, db], [createCall('worker', 'db')], {
    slowMs: 700,
  });
  const facts = listFacts(runCase(system, { type: 'slow', part: 'db', factor: 10 }));
  expect(facts).toContainEqual(expect.objectContaining({ type: 'work', part: 'db' }));
});

it('tells of a full queue, even if its callers lose more time elsewhere', () => {
  const ads = createPart('ads', 'Ads', { workers: 1, workMs: 100, queueLimit: 0 });
  const system = createSystem(5, [app, ads], [createCall('app', 'ads', { isOptional: true })]);
  const facts = listFacts(runCase(system, null));
  expect(facts).toContainEqual(expect.objectContaining({ type: 'queue', part: 'ads', waitUs: null }));
});
