/** The sentence about the users' answers: before, while and after the database is slow. */

import { expect, it } from 'vitest';
import cascading from '#/catalogue/cascade/scenarios/cascading';
import { finish } from '#/scenario/finish';
import { loadProtocol } from '#/scenario/protocol';
import { resultAt } from '#/scenario/result';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';

const module = await loadProtocol('cascade');
const set = (at: number, value: number) => ({ at, command: { verb: 'set', param: 'slowdown', value } });
const small = { callsPerSecond: 50, userTimeoutUs: 3_000_000, workers: 40, databaseWorkers: 1, room: 50 };
const paced = { databaseWorkUs: 12_000, timeoutUs: 400_000, timeoutStepUs: 0, retryPauseUs: 80_000 };
const world = schema.parse({
  ...cascading,
  knobs: [],
  params: { ...small, ...paced },
  script: [set(3_000_000, 3), set(8_000_000, 1)],
}) as Scenario;

function said(atS: number, retries: number, changes: Partial<Scenario> = {}): string | undefined {
  const params = { ...world.params, retries, ...changes.params };
  const run = { ...world, ...changes, params, stop: { atUs: atS * 1_000_000 } };
  return resultAt(run, module, finish(run, module))?.says;
}

it('says whether users get answers, and how long the database has been fast again', () => {
  expect([said(2.9, 2), said(7.9, 2), said(13, 2)]).toEqual([
    'Everybody gets an answer.',
    'The database is slow. Nobody gets an answer.',
    'The database has been fast for 5 s. Nobody gets an answer.',
  ]);
});

it('says that all is well again where nobody retries', () => {
  expect(said(13, 0)).toBe('The database is fast again. Everybody gets an answer.');
});

it('says how busy the database is, and whether that helps anybody', () => {
  const busy = (atS: number, params: Scenario['params'] = {}) =>
    said(atS, 0, { teller: 'busyFor', params: { userTimeoutUs: 300_000, room: 100, ...params } });
  expect(busy(2.9)).toMatch(/^Last 3 s: database [4-7]\d % busy, every user got an answer.$/);
  expect(busy(7.9, { timeoutUs: 5_000_000 })).toBe('Last 3 s: database 100 % busy, no user got an answer.');
  const heeds = { deadlineTravels: true, shedsLate: true, leastLeftUs: 100_000 };
  expect(busy(7.9, heeds)).toMatch(/busy, [4-7]\d % of users got answers.$/);
});
