/** Runs the example systems on real HTTP servers, and compares what becomes of users' requests with the model. */

import assert from 'node:assert/strict';
import { max } from 'd3-array';
import { changeCall, changePart } from '#/course/system/edit';
import { EXAMPLES } from '#/course/system/examples';
import { describeFault, type Fault } from '#/course/system/fault';
import { FAULT_START_S } from '#/course/system/protocol/timing';
import { describeShares } from '#/course/system/report';
import { Recorder } from '#/course/system/run/recorder';
import { measureShares, type Shares } from '#/course/system/run/shares';
import { createPeriod, type UserRequest } from '#/course/system/run/spans';
import { FAILING_SHARE, isWorking } from '#/course/system/symptoms';
import type { RequestKind, System } from '#/course/system/system';
import { ms } from '#/engine/units';
import { startLoopClock, wait } from './loop-clock';
import type { Scope } from './scope';
import { startServers } from './system-servers';

const REPAIR_S = FAULT_START_S + 60;
const PERIODS = {
  'during the fault': createPeriod(REPAIR_S - 33, REPAIR_S - 3),
  'after the repair': createPeriod(REPAIR_S + 10, REPAIR_S + 25),
};
const END_S = REPAIR_S + 28;
const MAX_DIFFERENCE = 0.1;

const { shop, taxi, news } = EXAMPLES;
const rename = (system: System, change: string): System => ({
  ...system,
  name: `${system.name} with ${change}`,
});
const shortQueueShop = rename(changePart(shop, 'app', { queueLimit: 2 }), 'a short queue');
const timeoutShop = rename(changeCall(shop, 'app-recs', { timeoutMs: 200 }), 'a timeout');
const breakerShop = rename(changeCall(shop, 'app-recs', { timeoutMs: 500, hasBreaker: true }), 'a breaker');
const bulkheadShop = rename(changeCall(shop, 'orders-email', { bulkhead: 2 }), 'a bulkhead');
const budgetTaxi = rename(
  { ...taxi, calls: taxi.calls.map((call) => ({ ...call, hasBudget: true })) },
  'budgets',
);
const bulkheadNews = rename(changeCall(news, 'cache-db', { bulkhead: 2 }), 'a bulkhead');

/** None is near a verdict's threshold, where chance would decide. */
const CASES: readonly (readonly [System, Fault])[] = [
  [shop, { type: 'hangs', part: 'recs' }],
  [shop, { type: 'refuses', part: 'recs' }],
  [shop, { type: 'hangs', part: 'email' }],
  [shop, { type: 'refuses', part: 'pay' }],
  [shop, { type: 'slow', part: 'db', factor: 10 }],
  [shortQueueShop, { type: 'hangs', part: 'recs' }],
  [timeoutShop, { type: 'hangs', part: 'recs' }],
  [breakerShop, { type: 'hangs', part: 'recs' }],
  [bulkheadShop, { type: 'hangs', part: 'email' }],
  [taxi, { type: 'hangs', part: 'db' }],
  [taxi, { type: 'hangs', part: 'mailer' }],
  [budgetTaxi, { type: 'hangs', part: 'db' }],
  [news, { type: 'hangs', part: 'cache' }],
  [news, { type: 'hangs', part: 'db' }],
  [bulkheadNews, { type: 'refuses', part: 'cache' }],
];

/** Sends the model's requests at their times, so that both sides have the same luck with arrivals. */
async function replayRequests(scope: Scope, model: Recorder): Promise<UserRequest[]> {
  const { system, fault, requests } = model;
  const servers = await startServers(scope, system);
  void wait(FAULT_START_S * 1000).then(() => servers.setFault(fault));
  void wait(REPAIR_S * 1000).then(() => servers.setFault(null));
  return Promise.all(
    requests.map(async (request) => {
      await wait(request.sentUs / ms);
      const sentMs = Date.now();
      const isAnswered = await servers.sendRequest(system.kinds[request.kind] as RequestKind);
      return { ...request, isAnswered, endedUs: request.sentUs + (Date.now() - sentMs) * ms, missing: [] };
    }),
  );
}

function getTone(shares: Shares): string {
  if (shares.failed >= FAILING_SHARE) return 'harm';
  return isWorking(shares) ? 'fine' : 'warning';
}

async function compareCase(scope: Scope, model: Recorder) {
  const { system, fault } = model;
  const real = { ...model, requests: await replayRequests(scope, model) };
  return Object.entries(PERIODS).flatMap(([when, period]) =>
    system.kinds.map(({ name }, kind) => {
      const expected = { ...(measureShares(model, period)[kind] as Shares), incomplete: 0 };
      const actual = measureShares(real, period)[kind] as Shares;
      const statuses = ['served', 'slow', 'failed'] as const;
      const difference = max(statuses, (status) => Math.abs(expected[status] - actual[status])) ?? 0;
      // A verdict rests on the shares during the fault.
      const isSameVerdict = when === 'after the repair' || getTone(expected) === getTone(actual);
      const title = `${system.name}, ${describeFault(system, fault)}, ${name} ${when}`;
      const text = `${title}: ${describeShares(expected)} in the model, but ${describeShares(actual)}`;
      return { difference, isAgreed: isSameVerdict && difference <= MAX_DIFFERENCE, text };
    }),
  );
}

/**
 * Runs all cases at the same time, which takes about a minute.
 * @throws If a share differs by more than 10 points, or gives another verdict.
 */
export async function compareSystemModel(scope: Scope): Promise<string> {
  const models = CASES.map(([system, fault]) =>
    new Recorder(system, fault, 1).advance(REPAIR_S).repair().advance(END_S),
  );
  startLoopClock(scope);
  const results = (await Promise.all(models.map((model) => compareCase(scope, model)))).flat();
  assert.deepEqual(
    results.flatMap(({ isAgreed, text }) => (isAgreed ? [] : text)),
    [],
  );
  const points = Math.ceil((max(results, ({ difference }) => difference) ?? 0) * 100);
  return `${CASES.length} faults have the same verdict, and their shares are within ${points} points`;
}
