import { expect, it } from 'vitest';
import { getResult } from '#/engine/results/result';
import { runToEnd } from '#/engine/runs/finished-run';
import { adapt, bothWays, crash, restart, rule } from '#/engine/scenario/builders';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { testSpecCases } from '../spec-cases.fixture';
import { runWithFaults } from '../time/run-faults.fixture';
import { uniqueIds } from '.';
import twoTills from './scenarios/unique-ids';

const tills = adapt(twoTills, { name: 'tills', title: 'Tills', summary: 'Two tills.' });
const snowflake = { scheme: 'snowflake' };
const steppedBack = { ...snowflake, orders: 100, 'clock-step': 300 };

await testSpecCases(tills, [
  [
    'names the orders that collide',
    {},
    [],
    'violated: wrong: Ben’s order overwrote Nora’s. Both got the ID 408.',
  ],
  ['remembers an overwrite on a lost disk', {}, [[600, 'wipe', 'database']], 'violated: wrong: Ben’s order'],
  ['reports a rejected ID', { unique: true }, [], 'degraded: Ben’s order was rejected'],
  ['accepts random IDs', { scheme: 'random' }, [], 'ok: 40 orders stored, each under its own ID.'],
  ['reports IDs that are out of order', { ...snowflake, 'b-clock': 200 }, [], 'ok: 40 unique IDs, but'],
  [
    'reports a shared machine ID',
    { ...snowflake, 'same-machine': true },
    [],
    'violated: wrong: Ben’s order overwrote Nora’s. Both got the ID 408-1-0.',
  ],
  [
    'reports orders without an ID',
    steppedBack,
    [],
    'degraded: 10 orders got no ID, because a clock went back.',
  ],
  [
    'blames a restart after the clock went back',
    steppedBack,
    [
      [520, crash('A')],
      [530, restart('A')],
    ],
    'violated: wrong: 2 orders were overwritten, and 8 got no confirmation. A checkout that restarts forgets the timestamp of its last ID.',
  ],
  [
    'doesn’t take a duplicated message for a collision',
    { ...snowflake, unique: true },
    [[0, rule(bothWays('database', 'A', 'B'), { duplicate: 1 })]],
    'ok: 40 orders stored',
  ],
  ['counts the customers of a crashed till', snowflake, [[0, 'crash', 'A']], 'degraded: 20 of 40 customers'],
  [
    'adds up refused and unanswered orders',
    { ...snowflake, 'clock-step': 300 },
    [[418, 'crash', 'database']],
    'degraded: 25 of 40 customers got no confirmation.',
  ],
  ['keeps the customers of a till that loses its disk', snowflake, [[1, 'wipe', 'A']], 'ok: 40 orders'],
  [
    'reports a lost disk',
    snowflake,
    [[2000, 'wipe', 'database']],
    'violated: wrong: The database lost 40 confirmed',
  ],
]);

it.each([
  ['Two customers ordered in the same millisecond.', {}],
  ['Snowflake refuses orders rather than use a millisecond again.', steppedBack],
  ['4 random bits give only 16 different IDs.', { scheme: 'random', bits: 4 }],
  ['Nothing prevents a collision, but none happened this time.', { orders: 10 }],
])('explains: %s', async (why, knobs) => {
  expect((await runWithFaults(twoTills, knobs, [])).why).toBe(why);
});

it('overwrites 4.8 of 100 orders with timestamp IDs on average', () => {
  const scenario = schema.parse(tills);
  const runCount = 60;
  let total = 0;
  for (let seed = 1; seed <= runCount; seed++) {
    const run = runToEnd(scenario, uniqueIds, { seed, knobs: { orders: 100 } });
    total += getResult(scenario, uniqueIds, run).numbers.overwritten ?? 0;
  }
  // The mean is 100 − 1000 (1 − 0.999^100) = 4.79, and one run's standard deviation is 2.04. Allow three
  // standard errors.
  expect(Math.abs(total / runCount - 4.79)).toBeLessThan((3 * 2.04) / Math.sqrt(runCount));
});

it('has a collision in about half of all seconds with 38 orders, as in the birthday problem', () => {
  const scenario = schema.parse(twoTills);
  const runCount = 300;
  let collisionCount = 0;
  for (let seed = 1; seed <= runCount; seed++) {
    const run = runToEnd(scenario, uniqueIds, { seed, knobs: { orders: 38 } });
    if (getResult(scenario, uniqueIds, run).numbers.overwritten) collisionCount++;
  }
  // The probability is 1 − (1 − 1/1000)(1 − 2/1000)…(1 − 37/1000) = 0.509. Allow its 99 % confidence interval.
  expect(Math.abs(collisionCount / runCount - 0.509)).toBeLessThan((2.576 * 0.5) / Math.sqrt(runCount));
});
