/** What green needs: no overload, enough requests without a failure, and a return from a shock. */

import { describe, expect, it } from 'vitest';
import { createSystem, runCase } from './cases.fixture';
import { getMisjudgedSystem } from './checks/misjudged-systems.fixture';
import { changeCall, changeKind, changePart } from './edit';
import { estimateRareHarm } from './estimate-rare-harm';
import type { Fault } from './fault';
import { createReport } from './report';
import { getDamageShare } from './run/damage';
import { createCall, createPart, getTotalPerSecond, MAX_SIMULATED_PER_SECOND, type System } from './system';
import { computeHealthy, computeTable, computeTableRow, type FaultRow } from './table';
import { judge } from './verdict';

const app = createPart('app', 'App', { type: 'loop', workMs: 1 });
const db = createPart('db', 'Database', { type: 'database' });
const cache = createPart('cache', 'Cache', { type: 'cache' });
const queue = createPart('queue', 'Queue', { type: 'queue' });

const computeListed = (system: System, fault: Fault) =>
  computeTableRow(system, fault, computeHealthy(system).baseline);
const readReport = (system: System, row: FaultRow) => JSON.stringify(createReport(system, row));

describe('loads', () => {
  it('show an event loop over its capacity with no fault', () => {
    const system = getMisjudgedSystem('event-loop-over-capacity');
    expect(computeHealthy(system).row.verdict).toMatchObject({
      tone: 'harm',
      label: expect.stringContaining('2,400 of 2,000 per second'),
    });
  });

  it('are all that a table has above the limit, where no row is green', () => {
    const system = createSystem(5000, [{ ...app, workers: 8 }], []);
    const rows = [...computeTable(system)];
    expect(rows.map(({ measures }) => measures)).toEqual(rows.map(() => null));
    expect(rows.map(({ verdict }) => verdict.label)).toEqual([
      'not simulated',
      'overloaded: 10,000 of 8,000 per second',
      'not simulated',
      'overloaded: 5,000 of 800 per second',
      'not simulated',
    ]);
  });

  it('take green from a row whose overloaded part users can do without', () => {
    const system = createSystem(
      20,
      [app, { ...db, workers: 1 }],
      [createCall('app', 'db', { isOptional: true, timeoutMs: 200 })],
    );
    const { verdict, tally } = runCase(system, { type: 'slow', part: 'db', factor: 10 });
    expect(tally?.failedCount).toBe(0);
    expect(verdict).toMatchObject({ tone: 'warning', label: 'served, but overloaded: 20 of 10 per second' });
  });

  it.each([cache, queue])('hold a $type to its capacity', (part) => {
    const createCapped = (capacity: number) =>
      createSystem(
        20,
        [app, { ...part, capacity }, db],
        [createCall('app', part.id), createCall(part.id, 'db')],
      );
    expect(runCase(createCapped(40), null).verdict.tone).toBe('fine');
    const row = runCase(createCapped(10), null);
    expect(row.measures.shares[0]?.failed).toBeCloseTo(0.5, 1);
    expect(readReport(createCapped(10), row)).toContain('because they exceed its capacity');
  });
});

describe('counts', () => {
  const createPair = (perSecond: number, settings = {}) =>
    createSystem(
      perSecond,
      [app, { ...db, ...settings }],
      [createCall('app', 'db', { retries: 1, timeoutMs: 300 })],
    );

  it('stand in a green row, which runs longer for rare requests', () => {
    const row = runCase(createPair(0.5), null);
    expect(row.verdict.tone).toBe('fine');
    expect(row.tally?.endedCount).toBeGreaterThanOrEqual(300);
    expect(readReport(createPair(0.5), row)).toContain(`${row.tally?.endedCount} requests ran in`);
  });

  it('are too few if hardly a request meets a short failover', () => {
    const system = createPair(1, { replicas: 2, failoverMs: 100 });
    const row = runCase(system, { type: 'replica', part: 'db' });
    expect(row.verdict).toMatchObject({ tone: 'unknown', label: 'too few requests' });
    expect(readReport(system, row)).toContain('before the failover, and green needs 20');
  });

  it('take green from a row in which under 1 in 100 requests fails, and from each fault of that system', () => {
    const system = createSystem(
      100,
      [app, db, createPart('ads', 'Ads')],
      [createCall('app', 'db', { timeoutMs: 90 }), createCall('app', 'ads', { isOptional: true })],
    );
    const row = runCase(system, null);
    expect(row.measures.shares[0]?.failed).toBeLessThan(0.01);
    expect(row.verdict.label).toBe('a few fail');
    expect(readReport(system, row)).toMatch(
      /and \d+ failed. The main cause: the work of Database took too long/,
    );
    expect([...computeTable(system)].map(({ verdict }) => verdict.tone)).not.toContain('fine');
  });
});

it('says that a few requests keep failing after a spell of more', () => {
  const system = createSystem(
    6,
    [createPart('app', 'App'), { ...db, workers: 4, workMs: 105, queueLimit: 0 }],
    [createCall('app', 'db')],
  );
  const { measures } = runCase(system, null);
  const shares = measures.shares.map((settled) => ({ ...settled, served: 0.98, slow: 0, failed: 0.02 }));
  const onset = { seconds: 10, shares: shares.map((early) => ({ ...early, served: 0.7, failed: 0.3 })) };
  expect(judge(system, null, { ...measures, shares, onset }).label).toMatch(
    /fail for 10 s, then a few keep failing$/,
  );
});

describe('harm that a run can miss', () => {
  const createJobs = (perSecond: number, workMs: number, timeoutMs: number) =>
    createSystem(
      perSecond,
      [app, queue, createPart('worker', 'Worker', { workers: 1000, workMs })],
      [createCall('app', 'queue'), createCall('queue', 'worker', { effect: 'changes', timeoutMs })],
    );

  it.each([1, 10])('includes long jobs that outlast a long timeout, at %i per second', (perSecond) => {
    expect(runCase(createJobs(perSecond, 10_000, 60_000), null).verdict.label).toContain('done twice');
  });

  it('doesn’t include jobs that are only running', () => {
    const { verdict, measures } = runCase(createJobs(30, 5000, 120_000), null);
    expect(measures.backlogs).toEqual([]);
    expect(verdict.tone).toBe('fine');
  });

  it('includes the 1 in 450 requests whose work outlasts its timeout', () => {
    const system = createSystem(
      2,
      [app, { ...db, workMs: 100 }],
      [createCall('app', 'db', { timeoutMs: 800 })],
    );
    expect(runCase(system, null).verdict.label).toBe('a few fail');
    expect(1 / (estimateRareHarm(system, null)?.share ?? 1)).toBeCloseTo(455, -1);
  });

  it.each([
    [12, 1, 50, 600],
    [6, 1, 100, 1200],
    [30, 2, 50, 600],
  ])('includes long waits for a worker, at %i per second', (perSecond, workers, workMs, timeoutMs) => {
    const createBusy = (speed: number) =>
      createSystem(
        perSecond * speed,
        [app, { ...db, workers, workMs: workMs / speed }],
        [createCall('app', 'db', { timeoutMs: timeoutMs / speed })],
      );
    expect(runCase(createBusy(1), null).verdict.tone).not.toBe('fine');
    // The same system at a higher speed has enough requests to show the share.
    const { failedCount = 0, endedCount = 1 } = runCase(createBusy(10), null).tally ?? {};
    const ratio = (estimateRareHarm(createBusy(10), null)?.share ?? 0) / (failedCount / endedCount);
    expect(Math.abs(Math.log(ratio))).toBeLessThan(Math.log(3));
  });

  it('includes an optional call that a consumer goes without', () => {
    const calls = [
      createCall('app', 'queue'),
      createCall('queue', 'worker'),
      createCall('worker', 'db', { isOptional: true }),
    ];
    const system = createSystem(10, [app, queue, createPart('worker', 'Worker'), db], calls);
    expect(runCase(system, { type: 'refuses', part: 'db' }).verdict.label).toBe('served without it');
  });

  it('includes the rest of a cache’s entries, although its first miss fails early', () => {
    const calls = [createCall('app', 'cache'), createCall('cache', 'db')];
    const system = createSystem(0.5, [app, { ...cache, hitPercent: 99 }, db], calls);
    expect(runCase(system, { type: 'refuses', part: 'db' }).verdict.tone).toBe('harm');
  });
});

describe('a shock', () => {
  it('finds that a slow database behind a cache collapses', () => {
    const system = getMisjudgedSystem('slow-database-behind-cache');
    expect(runCase(system, null).verdict.tone).toBe('fine');
    const row = runCase(system, { type: 'slow', part: 'db', factor: 10 });
    expect(row.verdict.tone).not.toBe('fine');
    expect(row.shock?.type).toBe('stuck');
  });

  it('finds that retries keep an overload going, unless they have a budget', () => {
    const auth = createPart('auth', 'Auth', { workers: 40, workMs: 200 });
    const system = createSystem(
      90,
      [app, auth],
      [createCall('app', 'auth', { timeoutMs: 2000, retries: 3 })],
      {
        slowMs: 5000,
        patienceMs: 10_000,
      },
    );
    const tight = changePart(system, 'auth', { workers: 24 });
    const row = runCase(tight, null);
    expect(row.tally?.failedCount).toBe(0);
    expect(row.verdict.label).toBe('doesn’t recover from a burst');
    expect(readReport(tight, row)).toContain('Retries make up');
    expect(runCase(changeCall(tight, 'app-auth', { hasBudget: true }), null).shock?.type).toBe('recovered');
  });

  it('leaves an optional call without retries green', () => {
    expect(runCase(getMisjudgedSystem('optional-call-cannot-tip'), null).verdict.tone).toBe('fine');
  });

  it('shows that busy consumers are stable, and a stopped one has its drain time', () => {
    const system = getMisjudgedSystem('busy-but-stable');
    const { row, baseline } = computeHealthy(system);
    expect(row.verdict.tone).toBe('fine');
    expect(readReport(system, row)).toMatch(/It is stable.*150 of 167 per second, 90 % busy/);
    const part = system.parts.find(({ name }) => name === 'Sender')?.id ?? '';
    const [backlog] = computeTableRow(system, { type: 'hangs', part }, baseline).measures?.backlogs ?? [];
    // 60 s of 150 messages per second drain at 167 − 150 per second.
    expect(Math.abs((backlog?.drainS ?? 0) / 540 - 1)).toBeLessThan(0.3);
  });
});

describe('changes and messages', () => {
  it('are lost when a cache’s hit skips them', () => {
    const { verdict, measures } = runCase(getMisjudgedSystem('write-behind-cache'), null);
    expect(verdict.label).toBe('changes are lost');
    expect(getDamageShare(measures.damage, 'lost')).toBeCloseTo(0.9, 1);
  });

  it('are lost when a failed optional read would have led to them', () => {
    const calls = [
      createCall('app', 'audit', { isOptional: true }),
      createCall('audit', 'db', { effect: 'changes' }),
    ];
    const system = createSystem(10, [app, createPart('audit', 'Audit'), db], calls);
    expect(runCase(system, { type: 'refuses', part: 'audit' }).verdict.label).toBe('changes are lost');
  });

  it('fill a queue without a consumer', () => {
    const system = getMisjudgedSystem('queue-without-consumer');
    expect(runCase(system, null).verdict.label).toBe('all fail; a queue is full after 5 s');
  });

  it('fill a queue whose consumer skips their kind, however large it is', () => {
    const calls = [createCall('app', 'queue'), createCall('queue', 'db', { skips: ['buy'] })];
    const system = createSystem(1, [app, { ...queue, queueLimit: 36_000 }, db], calls);
    expect(runCase(system, null).verdict).toMatchObject({
      tone: 'warning',
      label: expect.stringContaining('full after 10 h'),
    });
  });
});

describe('the slow row', () => {
  const system = getMisjudgedSystem('just-under-the-timeout');
  const slow = { type: 'slow', part: system.parts[1]?.id ?? '', factor: 10 } as const;

  it('is the slowdown just under the timeout, where the breaker stays closed', () => {
    const row = computeListed(system, slow);
    expect(createReport(system, row).title).toBe('Recs is 50× slower');
    expect(row.measures?.shares[0]?.failed).toBeGreaterThan(0.15);
    for (const factor of [10, 150]) expect(runCase(system, { ...slow, factor }).verdict.tone).toBe('fine');
  });

  it('is green once a bulkhead limits the waiting threads', () => {
    const limited = changeCall(system, system.calls[0]?.id ?? '', { bulkhead: 3 });
    expect(computeListed(limited, slow).verdict.tone).toBe('fine');
  });
});

describe('twice the traffic', () => {
  const traffic = { type: 'traffic' } as const;

  it('doubles the load behind a cache too', () => {
    const system = createSystem(
      50,
      [app, cache, { ...db, workers: 1, workMs: 20 }],
      [createCall('app', 'cache'), createCall('cache', 'db')],
    );
    const facts = runCase(system, traffic).reasons.flatMap((reason) => reason.facts);
    const load = facts.find((fact) => fact.type === 'load');
    expect(load).toMatchObject({ part: 'db' });
    expect(Math.abs((load?.perSecond ?? 0) - 10)).toBeLessThan(1.5);
  });

  it('is simulated for a system at the limit', () => {
    const pair = createSystem(
      1,
      [
        { ...app, workers: 1, workMs: 0.75 },
        { ...db, workers: 27 },
      ],
      [createCall('app', 'db')],
    );
    const system = changeKind(pair, 'buy', { perSecond: MAX_SIMULATED_PER_SECOND / getTotalPerSecond(pair) });
    const row = runCase(system, traffic);
    expect(row.measures.shares[0]?.count).toBeGreaterThan(30 * MAX_SIMULATED_PER_SECOND * 0.98);
    expect(row.verdict.tone).toBe('harm');
    expect(row.measures.recovery?.type).toBe('recovered');
  });
});
