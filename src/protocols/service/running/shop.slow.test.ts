import { describe, expect, it } from 'vitest';
import {
  checkOutcomes,
  crash,
  playRuns,
  playScript,
  replayRun,
  restart,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import { checkLimit } from '#/engine/running/trace-oracle.fixture';
import { second } from '#/engine/units';
import { callsSpec } from '../spec';
import { LONG_TIMEOUT_US, SHORT_TIMEOUT_US, shop } from './shop';
import type { ShopFacts } from './shop-judge';
import { readVisits } from './trace-oracle.fixture';

const DESIGNS = [
  { params: { lookupTimeoutUs: LONG_TIMEOUT_US, breaker: true } },
  { params: { lookupTimeoutUs: LONG_TIMEOUT_US, breaker: false } },
  { params: { lookupTimeoutUs: SHORT_TIMEOUT_US, breaker: false } },
];

// Random play seldom restarts the shop in a long outage.
const runs = playRuns(shop, DESIGNS, 80, [
  [crash('payments'), 10, crash('shop'), 1, restart('shop'), 12, restart('payments'), 20],
]);

describe('the judge of a shop', () => {
  it('ends exactly the visits that the spec finds ended in the whole history, and in the same way', () => {
    for (const run of runs) {
      const spec = { ...callsSpec, requests: { ...callsSpec.requests, ignoredOps: ['call'] } };
      const { requests, shortfall } = replayRun(shop, spec, run);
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
    checkOutcomes(runs, ['slow', 'spared'], ({ trace, params }) => {
      const oracle = readVisits(trace, params as (typeof DESIGNS)[number]['params']);
      return (outcome) => {
        const { tags, claims, endEntry } = oracle.getVisit(outcome.id);
        const facts = outcome.moment.facts as ShopFacts;
        expect([
          facts.threads.filter(Boolean).length,
          shop.gauges.unconfirmed?.read(facts, outcome.endUs).value,
        ]).toEqual([oracle.listBlocking(endEntry).length, oracle.countUnconfirmed(endEntry)]);
        return { tags, claims };
      };
    });
  });

  it('has counted every unconfirmed charge at the end of a run', () => {
    for (const { trace, params } of runs) {
      const judge = shop.createJudge(params, () => {});
      for (const entry of trace) judge.onEntry(entry);
      const oracle = readVisits(trace, params as (typeof DESIGNS)[number]['params']);
      expect(judge.getFacts().unconfirmedCount).toBe(oracle.countUnconfirmed(Infinity));
    }
  });

  it('calls a payment that timed out unknown, not failed, and counts its charge', () => {
    const { session, runs: recorded } = playScript(shop, DESIGNS.slice(2), [set('time', 2900), 10]);
    const payments = recorded.flatMap(listFinalOutcomes).filter(({ node }) => node === 'buyers');
    expect(new Set(payments.map(({ status }) => status))).toEqual(new Set(['unknown']));
    expect(payments[0]?.explain().text).toContain('In fact, the card was charged.');
    expect(session.runs[0]?.getMoment().facts).toMatchObject({ unconfirmedCount: payments.length });
  });

  it('finds no answer at a dead shop, and so no wait', () => {
    const { runs: recorded } = playScript(shop, DESIGNS, [crash('shop'), 10]);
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
