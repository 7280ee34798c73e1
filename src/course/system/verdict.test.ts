/** Small systems whose verdicts or reasons could easily come out too kind. */

import { expect, it } from 'vitest';
import { createSystem, runCase } from './cases.fixture';
import { getDamageShare } from './run/damage';
import type { Measures } from './run/measure';
import { createCall, createPart, type System } from './system';
import type { FaultRow } from './table';
import { judge } from './verdict';

const app = createPart('app', 'App', { type: 'loop', workMs: 1 });
const db = createPart('db', 'Database', { type: 'database' });
const queue = createPart('queue', 'Queue', { type: 'queue' });
const worker = createPart('worker', 'Worker');
const queueCalls = [createCall('app', 'queue'), createCall('queue', 'worker')];

const listFacts = ({ reasons }: FaultRow) => reasons.flatMap(({ facts }) => facts);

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

it('gives runs the same symptoms if only a time differs, but not if another kind fails', () => {
  const system: System = {
    ...createSystem(1, [app], []),
    kinds: ['v1', 'v2'].map((id) => ({ id, name: id, perSecond: 5, entry: 'app' })),
  };
  const measures = runCase(system, null).measures as Measures;
  const judgeOnset = (failingKind: number, seconds: number) => {
    const shares = measures.shares.map((own, kind) =>
      kind === failingKind ? { ...own, served: 0, failed: 1 } : own,
    );
    return judge(system, null, { ...measures, onset: { seconds, shares } });
  };
  expect(judgeOnset(0, 10).label).not.toBe(judgeOnset(0, 200).label);
  expect(judgeOnset(0, 10).symptoms).toEqual(judgeOnset(0, 200).symptoms);
  expect(judgeOnset(0, 10).symptoms).not.toEqual(judgeOnset(1, 10).symptoms);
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
  expect(recovery?.type).toMatch(/^recover(ed|ing)$/);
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

it('runs on until a queue that is about to be full has rejected messages', () => {
  const system = createSystem(10, [app, { ...queue, queueLimit: 590 }, worker], queueCalls);
  const { verdict, measures } = runCase(system, { type: 'refuses', part: 'worker' });
  expect(verdict.tone).toBe('harm');
  expect(measures.shares[0]?.failed).toBe(1);
});

it('repeats every message whose consumer fails after making its change', () => {
  const system = createSystem(
    4,
    [app, queue, worker, createPart('mail', 'Mail'), db],
    [
      createCall('app', 'queue'),
      createCall('queue', 'worker', { timeoutMs: 30_000 }),
      createCall('worker', 'mail', { effect: 'changes' }),
      createCall('worker', 'db'),
    ],
  );
  const { verdict, measures } = runCase(system, { type: 'refuses', part: 'db' });
  expect(getDamageShare(measures.damage, 'done twice')).toBeGreaterThan(0.9);
  expect(verdict.label).toMatch(/^a backlog.*done twice$/);
});

it('gives a consumer’s dead replica no more messages', () => {
  const system = createSystem(
    10,
    [app, queue, { ...worker, replicas: 2, workers: 2, workMs: 100, failoverMs: 60_000 }],
    queueCalls.with(1, createCall('queue', 'worker', { timeoutMs: 30_000 })),
  );
  expect(runCase(system, { type: 'replica', part: 'worker' }).verdict.tone).toBe('fine');
});

it('names a failover’s outage before the repeats that it causes', () => {
  const system = createSystem(
    10,
    [app, createPart('pay', 'Payments'), { ...db, replicas: 2 }],
    [createCall('app', 'pay', { effect: 'changes' }), createCall('app', 'db')],
    { retries: 1 },
  );
  expect(runCase(system, { type: 'replica', part: 'db' }).verdict.label).toMatch(
    /fail for \d+ s; some done twice$/,
  );
});

it('counts a failed request only for the parts that it changed', () => {
  const system = createSystem(
    10,
    [app, db, createPart('stock', 'Stock'), createPart('pay', 'Payments')],
    ['db', 'stock', 'pay'].map((to) => createCall('app', to, { effect: 'changes' })),
  );
  const { damage } = runCase(system, { type: 'refuses', part: 'stock' }).measures;
  const { count = 0, parts } = damage.find(({ type }) => type === 'failed but done') ?? {};
  expect(count).toBeGreaterThan(500);
  expect(parts).toEqual([{ id: 'db', count }]);
});

it('doesn’t take the trough between two waves of long waits for a steady state', () => {
  const system: System = {
    ...createSystem(
      5,
      [createPart('app', 'App', { workers: 96 }), createPart('pdf', 'PDF')],
      [createCall('app', 'pdf', { skips: ['page'], timeoutMs: 120_000 })],
      { patienceMs: 10_000 },
    ),
    kinds: [
      { id: 'page', name: 'Page', perSecond: 5, entry: 'app' },
      { id: 'export', name: 'Export', perSecond: 1, entry: 'app' },
    ],
  };
  expect(runCase(system, { type: 'hangs', part: 'pdf' }).measures.trend).not.toBeNull();
});

it('counts the repeats that a backlog causes after the repair', () => {
  const system = createSystem(
    4,
    [app, queue, { ...worker, workers: 20 }, { ...db, workers: 1, workMs: 40 }],
    [...queueCalls, createCall('worker', 'db'), createCall('app', 'db', { effect: 'changes' })],
    { patienceMs: 600, retries: 1 },
  );
  const { damage } = runCase(system, { type: 'refuses', part: 'worker' }).measures;
  expect(damage.find(({ type }) => type === 'done twice')?.laterCount).toBeGreaterThan(20);
});

it('names lost changes beside slow answers', () => {
  const system = createSystem(
    4,
    [app, db],
    [createCall('app', 'db', { isOptional: true, effect: 'changes' })],
  );
  expect(runCase(system, { type: 'hangs', part: 'db' }).verdict.label).toBe('all slow; changes are lost');
});

it('says that an optional call is skipped until its dead replica is dropped', () => {
  const fraud = createPart('fraud', 'Fraud', { replicas: 3 });
  const system = createSystem(
    20,
    [app, fraud],
    [createCall('app', 'fraud', { isOptional: true, timeoutMs: 300 })],
  );
  expect(runCase(system, { type: 'replica', part: 'fraud' }).verdict.label).toMatch(
    /^served, in part for (9|10) s$/,
  );
});

it('doesn’t blame a harmless fault for the slow requests that come anyway', () => {
  const system = createSystem(
    3,
    [app, createPart('pay', 'Payments', { workers: 3, workMs: 300 }), queue, worker],
    [createCall('app', 'pay', { timeoutMs: 10_000 }), ...queueCalls],
    { patienceMs: 10_000 },
  );
  for (const part of ['app', 'queue', 'worker'])
    expect(runCase(system, { type: 'slow', part, factor: 10 }).measures).toMatchObject({
      onset: null,
      laterHarmS: 0,
    });
});

it('runs on while a queue grows too slowly to show in one minute', () => {
  const system = createSystem(
    40,
    [createPart('app', 'App', { workers: 32, workMs: 30, queueLimit: 100_000 }), createPart('ads', 'Ads')],
    [createCall('app', 'ads', { isOptional: true, timeoutMs: 820 })],
    { patienceMs: 10_000 },
  );
  expect(runCase(system, { type: 'hangs', part: 'ads' }).verdict.label).toMatch(/fail|getting worse/);
});
