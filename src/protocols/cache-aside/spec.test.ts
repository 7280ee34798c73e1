import { expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { simulateFullRun } from '#/engine/runs/full-run';
import { bothWays, crash, cut, heal, restart, rule } from '#/engine/scenario/builders';
import type { Variant } from '#/engine/scenario/builders/authored';
import { scenario as schema, variant as variantSchema } from '#/engine/scenario/schema/scenario';
import { testSpecCases } from '../spec-cases.fixture';
import { cacheAside } from '.';
import caches from './scenarios/caches';
import { createRace, createStampede, STEP_US } from './variants';

const leases = { design: 'leases' };
const crowd = { pause: 0, visitors: 20 };
const deleteLinks = bothWays('admin', 'cache');

await testSpecCases(caches, [
  ['reports a stale set', {}, [], 'violated: stuck: The price is $12, but the cache keeps $10 forever.'],
  ['accepts a set before the delete', { pause: 0 }, [], 'ok: No stale reads. 6 visitors caused 6 queries.'],
  ['lets a TTL end a stale entry', { ttl: 2 }, [], 'degraded: 5 visitors saw an old price.'],
  ['refuses a set whose lease was cancelled', leases, [], 'ok: No stale reads. 6 visitors caused 2 queries.'],
  ['reports a stampede', crowd, [], 'degraded: The database was overloaded, and rejected 12 queries.'],
  [
    'coalesces a crowd',
    { ...crowd, coalesces: true },
    [],
    'ok: No stale reads. 21 visitors caused 2 queries.',
  ],
  [
    'repeats a lost delete',
    { ...leases, pause: 0 },
    [
      [0, cut(deleteLinks)],
      [1500, heal(deleteLinks)],
    ],
    'ok: No stale reads.',
  ],
  ['takes a delete that is still being repeated for no harm', leases, [[0, cut(deleteLinks)]], 'degraded'],
  [
    'says whose request got no answer',
    leases,
    [[625, crash('admin')]],
    'degraded: 1 of 7 requests got no answer: the admin’s write.',
  ],
  [
    'stays stale despite leases if the writer crashes before its delete',
    leases,
    [
      [575, crash('admin')],
      [900, restart('admin')],
    ],
    'violated: stuck: The price is $12, but the cache keeps $10 forever.',
  ],
  [
    'serves a crowd after the holder of the lease has crashed',
    { ...leases, pause: 0 },
    [
      [2260, crash('web')],
      [2400, restart('web')],
      [2500, { verb: 'invoke', node: 'web', op: { f: 'read' } }],
    ],
    'degraded: 5 of 8 requests got no answer: visitors’ reads.',
  ],
  [
    'loses the protection of leases while the cache is down',
    { ...crowd, ...leases },
    [[2000, 'crash', 'cache']],
    'degraded: The database was overloaded',
  ],
  [
    'tolerates duplicates',
    leases,
    [[0, rule([...bothWays('web', 'cache', 'database'), ...deleteLinks], { duplicate: 1 })]],
    'ok: No stale reads.',
  ],
  [
    'counts the whole crowd of a crashed web server',
    {},
    [[625, crash('web')]],
    'degraded: 6 of 7 requests got no answer.',
  ],
  [
    'reports old prices before a late delete',
    {},
    [
      [0, cut(deleteLinks)],
      [3000, heal(deleteLinks)],
    ],
    'ok: 5 visitors saw the old price during the change.',
  ],
  ['reports a lost disk', leases, [[5000, 'wipe', 'database']], 'violated: wrong: The database lost'],
]);

const scenario = schema.parse(caches);
const judge = (variant: Variant) =>
  getResult(scenario, cacheAside, simulateFullRun(scenario, cacheAside, variantSchema.parse(variant), []));

it.each([
  ['write first', 1],
  ['delete first', 4],
  ['leases', 0],
] as const)('with %s, leaves a stale entry in %i of the 6 orders', (design, count) => {
  const slots = [1, 2, 3, 4].map((slot) => slot * STEP_US);
  const statuses = slots.flatMap((read) =>
    slots
      .filter((set) => set > read)
      .map((set) => {
        const [first = 0, last = 0] = slots.filter((slot) => slot !== read && slot !== set);
        const change =
          design === 'delete first' ? { delete: first, write: last } : { write: first, delete: last };
        return judge(createRace({ read, set, ...change }, design)).status;
      }),
  );
  expect(statuses.toSorted()).toEqual([...Array(6 - count).fill('ok'), ...Array(count).fill('violated')]);
});

it.each([
  ['none', 200],
  ['coalescing', 1],
  ['leases', 1],
] as const)('with the defence %s, 1,000 reads per second cause %i queries', (defence, queries) => {
  expect(judge(createStampede(1000, defence, 200))).toMatchObject({
    status: 'ok',
    numbers: { queries, answeredReads: 300 },
  });
});

it.each([
  ['write first', true],
  ['leases', false],
] as const)(
  'with %s, a network that loses, repeats and reorders leaves stale entries: %s',
  (design, isStale) => {
    const rules = {
      loss: 0.1,
      duplicate: 0.3,
      latency: { profile: 'exponential', minUs: 0, meanUs: 200_000 },
    } as const;
    const links = [...bothWays('web', 'cache', 'database'), ...bothWays('admin', 'cache', 'database')];
    const statuses = Array.from({ length: 100 }, (_, seed) => {
      const knobs = { design, coalesces: seed % 2 === 0 };
      return judge({ seed, knobs, rules: links.map((link) => ({ ...link, rules })) }).status;
    });
    expect(statuses.includes('violated')).toBe(isStale);
  },
);
