import { expect, it } from 'vitest';
import cascading from '#/catalogue/cascade/scenarios/cascading';
import { runToEnd } from '#/scenario/finished-run';
import { loadProtocol } from '#/scenario/protocol';
import { getResult } from '#/scenario/result';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';

const module = await loadProtocol('cascade');
const setSlowdown = (at: number, value: number) => ({
  at,
  command: { verb: 'set', param: 'slowdown', value },
});
const smallCapacity = {
  callsPerSecond: 50,
  userTimeoutUs: 3_000_000,
  workers: 40,
  databaseWorkers: 1,
  queueCapacity: 50,
};
const slowTiming = { databaseWorkUs: 12_000, timeoutUs: 400_000, timeoutStepUs: 0, backoffBaseUs: 80_000 };
const baseScenario = schema.parse({
  ...cascading,
  knobs: [],
  params: { ...smallCapacity, ...slowTiming },
  script: [setSlowdown(3_000_000, 3), setSlowdown(8_000_000, 1)],
}) as Scenario;

function getResultText(atS: number, retries: number, changes: Partial<Scenario> = {}): string | undefined {
  const params = { ...baseScenario.params, retries, ...changes.params };
  const run = { ...baseScenario, ...changes, params, stop: { atUs: atS * 1_000_000 } };
  return getResult(run, module, runToEnd(run, module))?.text;
}

it('reports whether users get answers, and the time since the database recovered', () => {
  expect([getResultText(2.9, 2), getResultText(7.9, 2), getResultText(13, 2)]).toEqual([
    'Everybody gets an answer.',
    'The database is slow. Nobody gets an answer.',
    'The database has been fast for 5 s. Nobody gets an answer.',
  ]);
});

it('reports recovery if there are no retries', () => {
  expect(getResultText(13, 0)).toBe('The database is fast again. Everybody gets an answer.');
});

it('reports utilization together with the share of answered calls', () => {
  const getUtilizationText = (atS: number, params: Scenario['params'] = {}) =>
    getResultText(atS, 0, {
      summarizer: 'utilization',
      params: { userTimeoutUs: 300_000, queueCapacity: 100, ...params },
    });
  expect(getUtilizationText(2.9)).toMatch(/^Last 3 s: database [4-7]\d % busy, every user got an answer.$/);
  expect(getUtilizationText(7.9, { timeoutUs: 5_000_000 })).toBe(
    'Last 3 s: database 100 % busy, no user got an answer.',
  );
  const withShedding = { propagatesDeadline: true, shedsExpired: true, minRemainingUs: 100_000 };
  expect(getUtilizationText(7.9, withShedding)).toMatch(/busy, [4-7]\d % of users got answers.$/);
});
