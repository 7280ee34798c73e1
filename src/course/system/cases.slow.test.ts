/** Cases whose right answer is known from arithmetic. */

import { describe, expect, it } from 'vitest';
import { CHECKOUT, createSystem, runCase } from './cases.fixture';
import { changeCall, changePart } from './edit';
import { EXAMPLES } from './examples';
import { createReport } from './report';
import { getDamageShare } from './run/damage';
import { createCall, createPart, type System } from './system';
import type { FaultRow } from './table';

const listFacts = ({ reasons }: FaultRow) => reasons.flatMap(({ facts }) => facts);

describe('the shop without Recommendations', () => {
  const { shop } = EXAMPLES;
  const hangs = { type: 'hangs', part: 'recs' } as const;

  it('fails most check-outs while it hangs, although they never call it', () => {
    const row = runCase(shop, hangs);
    expect(row.measures.shares[1]?.failed).toBeGreaterThan(0.5);
    expect(listFacts(row)).toContainEqual({ type: 'shared', kind: 'buy', part: 'app', avoided: 'recs' });
  });

  it('serves nearly all with a timeout of 200 ms', () => {
    const row = runCase(changeCall(shop, 'app-recs', { timeoutMs: 200 }), hangs);
    for (const { served } of row.measures.shares) expect(served).toBeGreaterThan(0.95);
  });

  it('serves all if it refuses connections', () => {
    const { shares } = runCase(shop, { ...hangs, type: 'refuses' }).measures;
    expect(shares).toMatchObject([{ served: 1, incomplete: 1 }, { served: 1 }]);
  });

  it('only slows Browse if the services have event loops', () => {
    const parts = shop.parts.map((part) =>
      part.type === 'threads' ? { ...part, type: 'loop' as const } : part,
    );
    expect(runCase({ ...shop, parts }, hangs).measures.shares).toMatchObject([{ slow: 1 }, { served: 1 }]);
  });
});

describe('200 check-outs per second', () => {
  it('fails only the rare payment that outlasts its timeout, with no fault', () => {
    const row = runCase(CHECKOUT, null);
    expect(row.verdict.label).toBe('a few fail');
    expect(row.tally?.failedCount).toBeLessThan(5);
    expect(createReport(CHECKOUT, row).findings[0]).toContain('the work of Payments took too long');
  });

  it('runs out of threads when the optional fraud check hangs, and needs 466', () => {
    const row = runCase(CHECKOUT, { type: 'hangs', part: 'fraud' });
    expect(row.verdict.tone).toBe('harm');
    const held = listFacts(row).find((fact) => fact.type === 'held');
    expect(held).toMatchObject({ part: 'app', call: 'app-fraud', workers: 200 });
    expect(Math.abs((held?.needed ?? 0) - 466)).toBeLessThan(20);
  });

  it.each([
    ['changes', true],
    ['keyed', false],
  ] as const)('repeats a slow payment that is retried and %s: %s', (effect, isRepeated) => {
    const system = changeCall(CHECKOUT, 'app-pay', { effect, retries: 2, timeoutMs: 1500 });
    const { damage } = runCase(system, { type: 'slow', part: 'pay', factor: 5 }).measures;
    expect(getDamageShare(damage, 'done twice') > 0).toBe(isRepeated);
  });

  it('hides a dead mail worker from users, while 12,000 messages wait and drain in 240 s', () => {
    const row = runCase(CHECKOUT, { type: 'hangs', part: 'mailer' });
    const { shares, backlogs, faultS } = row.measures;
    expect(faultS).toBe(60);
    expect(shares[0]?.served).toBeGreaterThan(0.99);
    expect(Math.abs((backlogs[0]?.length ?? 0) - 12_000)).toBeLessThan(400);
    expect(Math.abs((backlogs[0]?.drainS ?? 0) - 240)).toBeLessThan(40);
    expect(row.verdict).toMatchObject({ tone: 'warning', label: 'a backlog, full in 7 min' });
    expect(createReport(CHECKOUT, row).findings.join()).toContain('extrapolated');
  });

  it('serves nothing until the database has failed over, and says so', () => {
    const row = runCase(CHECKOUT, { type: 'replica', part: 'db' });
    const { onset } = row.measures;
    expect(onset?.seconds).toBeGreaterThanOrEqual(30);
    expect(onset?.shares[0]?.served).toBeLessThan(0.05);
    expect(row.verdict.tone).toBe('harm');
    expect(row.verdict.label).toMatch(/fail for \d+ s/);
    expect(createReport(CHECKOUT, row).assumptions.join()).toContain('takes over after 30 s');
  });
});

it.each([10, 1000, 100_000])(
  'is not green with 21 threads where 23 are needed, with a queue limit of %i',
  (queueLimit) => {
    const system = createSystem(
      200,
      [
        createPart('app', 'App', { workers: 21, workMs: 15, queueLimit }),
        createPart('ads', 'Ads', { workMs: 5 }),
      ],
      [createCall('app', 'ads', { isOptional: true, timeoutMs: 100 })],
    );
    expect(runCase(system, { type: 'hangs', part: 'ads' }).verdict.tone).toBe('harm');
  },
);

it('waits for threads that a long timeout uses up only after the first minute', () => {
  const system: System = {
    ...createSystem(
      10,
      [createPart('app', 'App', { workers: 80 }), createPart('pdf', 'PDF')],
      [createCall('app', 'pdf', { skips: ['buy'], timeoutMs: 120_000 })],
    ),
    kinds: [
      { id: 'buy', name: 'Check out', perSecond: 10, entry: 'app' },
      { id: 'print', name: 'Print', perSecond: 1, entry: 'app' },
    ],
  };
  expect(runCase(system, { type: 'hangs', part: 'pdf' }).measures.shares[0]?.failed).toBeGreaterThan(0.5);
});

describe('a cache with 95 % hits', () => {
  const cached = createSystem(
    100,
    [
      createPart('app', 'App', { type: 'loop', workMs: 1 }),
      createPart('cache', 'Cache', { type: 'cache', hitPercent: 95, ttlMs: 3_600_000 }),
      createPart('db', 'Database', { type: 'database', workers: 1, workMs: 40 }),
    ],
    [createCall('app', 'cache', { isOptional: true, timeoutMs: 50 }), createCall('cache', 'db')],
    { retries: 3 },
  );

  it.each([20, 500, 10_000])(
    'fails 5 % or more without its database, with a timeout of %i ms',
    (timeoutMs) => {
      const system = changeCall(changePart(cached, 'db', { workMs: 2 }), 'cache-db', { timeoutMs });
      const { measures, verdict } = runCase(system, { type: 'hangs', part: 'db' });
      expect(measures.shares[0]?.failed).toBeGreaterThanOrEqual(0.05);
      expect(verdict.label).toContain('getting worse');
    },
  );

  it('fails everything once its entries have expired', () => {
    const system = changePart(cached, 'cache', { ttlMs: 90_000 });
    expect(runCase(system, { type: 'refuses', part: 'db' }).measures.shares[0]?.failed).toBe(1);
  });

  it.each(['hangs', 'refuses'] as const)(
    'fails most when it %s, and its database can handle a quarter',
    (type) => {
      expect(runCase(cached, { type, part: 'cache' }).measures.shares[0]?.failed).toBeGreaterThan(0.5);
    },
  );
});

it('says that a short queue protects the caller of a slow optional service', () => {
  const system = createSystem(
    50,
    [
      createPart('app', 'App', { workers: 20 }),
      createPart('ads', 'Ads', { workers: 2, workMs: 15, queueLimit: 2 }),
    ],
    [createCall('app', 'ads', { isOptional: true })],
  );
  const fault = { type: 'slow', part: 'ads', factor: 10 } as const;
  const row = runCase(system, fault);
  expect(row.measures.shares[0]?.served).toBeGreaterThan(0.95);
  expect(createReport(system, row).assumptions.join()).toContain(
    'Ads rejects requests at once when 2 are waiting',
  );
  expect(runCase(changePart(system, 'ads', { queueLimit: 1000 }), fault).verdict.tone).toBe('harm');
});
