import { expect, it } from 'vitest';
import storeData from '#/catalogue/time/scenarios/clock-store';
import ntpData from '#/catalogue/time/scenarios/ntp';
import { runToEnd } from '#/scenario/finished-run';
import { loadProtocol } from '#/scenario/protocol';
import { getResult } from '#/scenario/result';
import { type Scenario, scenario as schema } from '#/scenario/schema/scenario';
import { nodeId } from '#/sim';

const ntpModule = await loadProtocol('ntp');
const ntpScenario = schema.parse(ntpData) as Scenario;

it('names the clock with the largest error, if any', () => {
  const getSummary = (discipline: string, offsetUs: number) => {
    const nodes = ntpScenario.nodes.map((node) => ({
      ...node,
      offsetUs: node.id === 'B' ? offsetUs : 0,
      driftPpm: 0,
    }));
    const modifiedScenario = {
      ...ntpScenario,
      nodes,
      knobs: [],
      params: { discipline },
      stop: { atUs: 10_000 },
    };
    return getResult(modifiedScenario, ntpModule, runToEnd(modifiedScenario, ntpModule))?.text;
  };
  expect(getSummary('off', -120_000)).toBe('B’s clock is the furthest off: 120 ms slow.');
  expect(getSummary('off', 80_000)).toBe('B’s clock is the furthest off: 80 ms fast.');
  expect(getSummary('off', 0)).toBe('Every clock is right to within 1 ms.');
});

const storeModule = await loadProtocol('clock-store');
const storeScenario = schema.parse({ ...storeData, params: { roundRobin: true, gossipUs: 0 } }) as Scenario;
const createWrite = (at: number, value: number) => ({ at, node: 'alice', op: { f: 'write', value } });

/** Returns the summary outcome of a run that stops at `atUs`. */
function getOutcome(atUs: number, skewMs: number, overrides: Partial<Scenario> = {}): string | undefined {
  const nodes = storeScenario.nodes.map((node) =>
    node.id === 'B' ? { ...node, offsetUs: skewMs * 1_000 } : node,
  );
  const workload = [createWrite(1_500_000, 1), createWrite(1_600_000, 2)] as Scenario['workload'];
  const modifiedScenario = { ...storeScenario, nodes, workload, stop: { atUs }, ...overrides };
  return getResult(modifiedScenario, storeModule, {
    ...runToEnd(modifiedScenario, storeModule),
    metrics: null,
  })?.outcome;
}

it('follows a write from invocation to full replication', () => {
  expect([1_400_000, 1_501_000, 1_535_000, 1_590_000].map((at) => getOutcome(at, 0))).toEqual([
    'nothing written',
    'writing',
    'replicating',
    'converged',
  ]);
});

it('reports a lost write only if an older one replaced it', () => {
  expect([getOutcome(1_800_000, 0), getOutcome(1_800_000, -50), getOutcome(1_800_000, -200)]).toEqual([
    'converged',
    'converged',
    'lost',
  ]);
});

it('reports disagreement if the update never arrived', () => {
  const links = [{ from: nodeId('B'), to: nodeId('A') }];
  const script: Scenario['script'] = [{ at: 1_550_000, command: { verb: 'cut', links } }];
  expect(getOutcome(1_900_000, 0, { script })).toBe('diverged');
});
