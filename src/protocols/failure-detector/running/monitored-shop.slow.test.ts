import { cross, max, range } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { createSnapshot } from '#/engine/results/snapshot';
import { createEndlessSimulation } from '#/engine/running/endless-run';
import { listFinalOutcomes, playRandomly, recordSession } from '#/engine/running/random-play.fixture';
import type { Change } from '#/engine/running/session';
import { checkClaims } from '#/engine/running/trace-oracle.fixture';
import type { HistoryEvent } from '#/engine/sim';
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

/** Applies each change, and waits for some gaps after it. */
function play(...steps: (readonly [Change, number])[]) {
  const recording = recordSession(shop, DESIGNS);
  recording.waitGaps(9.3);
  for (const [change, gaps] of steps) {
    recording.session.apply(change);
    recording.waitGaps(gaps);
  }
  return recording;
}

const set = (slider: string, value: number): Change => ({ type: 'set', slider, value });
const REPAIR = [{ type: 'repair' }, 12] as const;

const plays = [
  ...range(80).map((seed) => playRandomly(shop, DESIGNS, seed)),
  // Random play seldom has a long fault, or a crash during a pause.
  play([set('pause', 6000), 24], [{ type: 'crash', node: 'B' }, 12], REPAIR),
  play([set('loss', 50), 60], [set('delay', 280), 12], REPAIR),
];
const runs = plays.flatMap(({ session, runs: recorded }) =>
  recorded.map((run, row) => {
    const facts = session.runs[row]?.getMoment().facts as ShopFacts;
    const { params } = DESIGNS[row] as (typeof DESIGNS)[number];
    const readGauge = (id: string) => shop.gauges[id]?.read(facts, session.nowUs).value;
    return { ...run, params, nowUs: session.nowUs, readGauge };
  }),
);

describe('the judge of a monitored shop', () => {
  it('finds exactly the false alarms and stuck orders that the spec finds in the whole history', () => {
    for (const run of runs) {
      const history: HistoryEvent[] = [];
      const simulation = createEndlessSimulation(shop, run.params, { trace: null, history });
      for (const entry of run.trace) {
        if (entry.type !== 'command') continue;
        while (simulation.index < entry.event - 1) simulation.next();
        expect(simulation.apply(entry.command, entry.at)).toBeNull();
      }
      while ((simulation.nextAt() ?? Infinity) <= run.nowUs) simulation.next();
      const state = { view: simulation.view(), history, metrics: null };
      const snapshot = createSnapshot(shop.scenario, shop.module, verdictSpec, state, false);
      const { falseVerdicts } = measureVerdicts(snapshot);
      const outcomes = listFinalOutcomes(run);
      const listStarts = (status: string) =>
        outcomes.flatMap((outcome) => (outcome.status === status ? outcome.startUs : []));
      expect(run.readGauge('falseAlarms')).toBe(falseVerdicts.length);
      expect(listStarts('wrong')).toEqual(expect.arrayContaining(falseVerdicts.map(({ at }) => at)));
      expect(listStarts('unknown')).toEqual(listStuckOrders(snapshot).map(({ id }) => id * shop.gapUs));
      expect(listStarts('error')).toEqual(
        snapshot.operations.flatMap(({ outcome, invokedAt }) => (outcome === 'failed' ? invokedAt : [])),
      );
    }
  });

  it('says only what the raw trace shows, in its outcomes, tags, numbers and sentences', () => {
    const seen = new Set<string>();
    const known = new Set(['taken-while-dead', 'flap', 'rejected-without-verdict']);
    for (const run of runs) {
      const oracle = readShop(run.trace, run.params);
      let heldUpCount = 0;
      for (const [outcome, firstText] of run.outcomes) {
        const { status, tags, claims } = oracle.readOutcome(outcome.id, outcome.node ?? '');
        expect(outcome.listTags()).toEqual([status, ...tags]);
        for (const text of new Set([firstText, outcome.explain().text])) checkClaims(text, claims, seen);
        for (const tag of tags) seen.add(tag);
        for (const [pattern] of claims) known.add(pattern.source);
      }
      for (const { status } of listFinalOutcomes(run))
        if (status === 'unknown' || status === 'error') heldUpCount++;
      expect(run.readGauge('heldUp')).toBe(heldUpCount);
      expect(run.readGauge('unreported')).toBe(Math.round(oracle.sumUnreportedUs() / (second / 10)) / 10);
    }
    expect([...known].filter((source) => !seen.has(source))).toEqual([]);
  });
});

it('names the limit that each pause and delay crosses', () => {
  for (const [pause, delay] of cross(range(0, 6001, 1500), range(80, 381, 100))) {
    const { session, runs: recorded } = play([set('delay', delay), 0], [set('pause', pause), 30]);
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
  const { session } = play([set('loss', 50), 600]);
  const { view, facts } = session.runs[0]?.getMoment() ?? expect.unreachable();
  expect((facts as ShopFacts).falseAlarmCount).toBeGreaterThan(30);
  expect(JSON.stringify(view.nodes[0]?.durable).length).toBeLessThan(400);
});
