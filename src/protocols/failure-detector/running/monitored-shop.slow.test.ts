import { cross, max, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import {
  checkOutcomes,
  crash,
  type PlayedRun,
  playRuns,
  playScript,
  REPAIR,
  replayRun,
  set,
} from '#/engine/running/conformance.fixture';
import { listFinalOutcomes } from '#/engine/running/random-play.fixture';
import { second } from '#/engine/units';
import { listStuckOrders, measureVerdicts, verdictSpec } from '../spec';
import { LONG_LIMIT, SHORT_LIMIT, monitoredShop as shop } from './monitored-shop';
import type { ShopFacts } from './shop-judge';
import { readShop } from './trace-oracle.fixture';

const DESIGNS = [
  { params: { limit: SHORT_LIMIT, readinessLimit: SHORT_LIMIT } },
  { params: { limit: LONG_LIMIT, readinessLimit: LONG_LIMIT } },
  { params: { limit: LONG_LIMIT, readinessLimit: SHORT_LIMIT } },
];

const WARM_UP_GAPS = 9.3;

// Random play seldom has a long fault, or a crash during a pause.
const runs = playRuns(shop, DESIGNS, 80, [
  [WARM_UP_GAPS, set('pause', 6000), 24, crash('B'), 12, REPAIR, 12],
  [WARM_UP_GAPS, set('loss', 50), 60, set('delay', 280), 12, REPAIR, 12],
]);

/** Reads a gauge at the end of a run. */
function readGauge(id: string, { params, trace, nowUs }: PlayedRun) {
  const judge = shop.createJudge(params, () => {});
  for (const entry of trace) judge.onEntry(entry);
  return shop.gauges[id]?.read(judge.getFacts(), nowUs).value;
}

describe('the judge of a monitored shop', () => {
  it('finds exactly the false alarms and stuck orders that the spec finds in the whole history', () => {
    for (const run of runs) {
      const snapshot = replayRun(shop, verdictSpec, run);
      const { falseVerdicts } = measureVerdicts(snapshot);
      const outcomes = listFinalOutcomes(run);
      const listStarts = (status: string) =>
        outcomes.flatMap((outcome) => (outcome.status === status ? outcome.startUs : []));
      expect(readGauge('falseAlarms', run)).toBe(falseVerdicts.length);
      expect(listStarts('wrong')).toEqual(expect.arrayContaining(falseVerdicts.map(({ at }) => at)));
      expect(listStarts('unknown')).toEqual(listStuckOrders(snapshot).map(({ id }) => id * shop.gapUs));
      expect(listStarts('error')).toEqual(
        snapshot.operations.flatMap(({ outcome, invokedAt }) => (outcome === 'failed' ? invokedAt : [])),
      );
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    checkOutcomes(runs, ['taken-late', 'taken-while-dead', 'crash-reported'], (run) => {
      const oracle = readShop(run.trace, run.params as (typeof DESIGNS)[number]['params']);
      expect(readGauge('unreported', run)).toBe(Math.round(oracle.sumUnreportedUs() / (second / 10)) / 10);
      return ({ id, node }) => {
        const { status = '', tags, claims } = oracle.readOutcome(id, node ?? '');
        return { tags: [status, ...tags], claims };
      };
    });
  });
});

it('names the limit that each pause and delay crosses', () => {
  for (const [pause, delay] of cross(range(0, 6001, 1500), range(80, 381, 100))) {
    const script = [WARM_UP_GAPS, set('delay', delay), set('pause', pause), 30];
    const { session, runs: recorded } = playScript(shop, DESIGNS, script);
    const longest = max(
      recorded.flatMap(listFinalOutcomes).flatMap(({ moment }) => (moment.facts as ShopFacts).servers),
      ({ misses }) => misses,
    ) as number;
    const { text, isCrossed } = shop.sliders.pause?.describeLimit?.(session.settings.values) ?? {};
    expect(isCrossed).toBe(longest > 0);
    if (text?.startsWith('Each pause'))
      expect(text).toContain(`causes ${[LONG_LIMIT, SHORT_LIMIT].find((limit) => longest >= limit)} misses`);
  }
});

it('keeps the monitor’s log of verdicts short while a server flaps', () => {
  const { session } = playScript(shop, DESIGNS, [WARM_UP_GAPS, set('loss', 50), 600]);
  const { view, facts } = session.runs[0]?.getMoment() ?? expect.unreachable();
  expect((facts as ShopFacts).falseAlarmCount).toBeGreaterThan(30);
  expect(JSON.stringify(view.nodes[0]?.durable).length).toBeLessThan(400);
});
