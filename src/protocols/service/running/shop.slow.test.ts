import { range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { createSnapshot } from '#/engine/results/snapshot';
import { listFinalOutcomes, playRandomly, recordSession } from '#/engine/running/random-play.fixture';
import { checkClaims, checkLimit } from '#/engine/running/trace-oracle.fixture';
import { second } from '#/engine/units';
import { callsSpec } from '../spec';
import { replayHistory } from './replay-history.fixture';
import { LONG_TIMEOUT_US, SHORT_TIMEOUT_US, shop } from './shop';
import type { ShopFacts } from './shop-judge';
import { readVisits } from './trace-oracle.fixture';

const DESIGNS = [
  { params: { lookupTimeoutUs: LONG_TIMEOUT_US, breaker: true } },
  { params: { lookupTimeoutUs: LONG_TIMEOUT_US, breaker: false } },
  { params: { lookupTimeoutUs: SHORT_TIMEOUT_US, breaker: false } },
];

/** Random play seldom restarts the shop in a long outage. */
function playRestartInOutage() {
  const recording = recordSession(shop, DESIGNS);
  for (const [type, node, gaps] of [
    ['crash', 'payments', 10],
    ['crash', 'shop', 1],
    ['restart', 'shop', 12],
    ['restart', 'payments', 20],
  ] as const) {
    recording.session.apply({ type, node });
    recording.waitGaps(gaps);
  }
  return recording;
}

const plays = [...range(100).map((seed) => playRandomly(shop, DESIGNS, seed)), playRestartInOutage()];
const runs = plays.flatMap(({ session, runs: recorded }) =>
  recorded.map((run, row) => ({
    ...run,
    params: DESIGNS[row]?.params as (typeof DESIGNS)[number]['params'],
    facts: session.runs[row]?.getMoment().facts as ShopFacts,
    nowUs: session.nowUs,
  })),
);

describe('the judge of a shop', () => {
  it('ends exactly the visits that the spec finds ended in the whole history, and in the same way', () => {
    for (const run of runs) {
      const state = replayHistory(shop, run.params, run.trace, run.nowUs);
      const spec = { ...callsSpec, requests: { ...callsSpec.requests, ignoredOps: ['call'] } };
      const { requests, shortfall } = createSnapshot(shop.scenario, shop.module, spec, state, false);
      const expected = requests
        .filter(({ endedAt }) => endedAt !== null)
        .map((request) => {
          // A request for the menu surely had no effect.
          const failure = request.outcome === 'unknown' && request.value === 'heavy' ? 'unknown' : 'error';
          const status = shortfall.includes(request) ? failure : 'right';
          return [request.id, request.node, request.startedAt, request.endedAt, status].join();
        });
      const judged = listFinalOutcomes(run).map(({ id, node, startUs, endUs, status }) =>
        [id, node, startUs, endUs, status].join(),
      );
      expect(judged.sort()).toEqual(expected.sort());
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    const seen = new Set<string>();
    const known = new Set<string>(['slow', 'reset', 'payments-up']);
    for (const run of runs) {
      const oracle = readVisits(run.trace, run.params);
      expect(shop.gauges.unconfirmed?.read(run.facts, run.nowUs).value).toBe(
        oracle.countUnconfirmed(Infinity),
      );
      for (const [outcome, firstText] of run.outcomes) {
        const { status, causes, claims, endEntry } = oracle.getVisit(outcome.id);
        const facts = outcome.moment.facts as ShopFacts;
        expect([
          outcome.status,
          outcome.listTags().slice(2),
          facts.threads.filter(Boolean).length,
          facts.unconfirmedCount,
        ]).toEqual([status, causes, oracle.listBlocking(endEntry).length, oracle.countUnconfirmed(endEntry)]);
        for (const text of new Set([firstText, outcome.explain().text])) checkClaims(text, claims, seen);
        for (const cause of causes) seen.add(cause);
        for (const [pattern] of claims) known.add(pattern.source);
      }
    }
    expect([...known].filter((source) => !seen.has(source))).toEqual([]);
  });

  it('calls a payment that timed out unknown, not failed, and counts its charge', () => {
    const { session, runs: recorded, waitGaps } = recordSession(shop, DESIGNS.slice(2));
    session.apply({ type: 'set', slider: 'time', value: 2900 });
    waitGaps(10);
    const payments = recorded.flatMap(listFinalOutcomes).filter(({ node }) => node === 'buyers');
    expect(new Set(payments.map(({ status }) => status))).toEqual(new Set(['unknown']));
    expect(payments[0]?.explain().text).toContain('In fact, the card was charged.');
    expect(session.runs[0]?.getMoment().facts).toMatchObject({ unconfirmedCount: payments.length });
  });

  it('finds no answer at a dead shop, and so no wait', () => {
    const { session, runs: recorded, waitGaps } = recordSession(shop, DESIGNS);
    session.apply({ type: 'crash', node: 'shop' });
    waitGaps(10);
    const ends = recorded
      .flatMap(listFinalOutcomes)
      .map(({ status, startUs, endUs }) => `${status} after ${(endUs - startUs) / second} s`);
    expect(new Set(ends)).toEqual(new Set(['error after 6 s', 'unknown after 6 s']));
  });
});

it.each([2, 4, 6])(
  'says that a limit is crossed exactly where one of %i visitors per second isn’t served',
  (defaultValue) => {
    const sliders = { ...shop.sliders, visitors: { ...shop.sliders.visitors, defaultValue } };
    checkLimit({ ...shop, sliders } as typeof shop, DESIGNS, 'time');
  },
);
