/** Raising the loss rate must only add losses, and must not change the timing of other messages. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { SimulationConfig } from '../config';
import { ring, ringConfig } from '../testing/ring-protocol.fixture';
import { getCaseCount } from '../testing/sample.fixture';
import { scriptedProtocol } from '../testing/scripted-protocol.fixture';
import { type ScriptedCall, scriptedConfig } from '../testing/scripted-run.fixture';
import { shop, shopConfig } from '../testing/shop-protocol.fixture';
import type { Entry } from '../trace/entry';
import { Simulation } from './simulation';

// Property tests are slow on a busy machine.
/** Whole percentages, because arbitrary doubles are almost all too small to cause any loss. */
const lossRates = fc
  .tuple(fc.nat(100), fc.nat(100))
  .map(([p, q]) => ({ low: Math.min(p, q) / 100, high: Math.max(p, q) / 100 }));

const withLoss = (config: SimulationConfig, loss: number): SimulationConfig => ({
  ...config,
  links: config.links.map((link) => ({ ...link, rules: { ...link.rules, loss } })),
});

/** Nodes send on a fixed schedule and never reply, so both runs send the same messages. */
function fixedWorkload(seed: number): SimulationConfig {
  const calls: ScriptedCall[] = [];
  for (let i = 0; i < 60; i++) {
    const [from, to] = [
      ['a', 'b'],
      ['b', 'c'],
      ['c', 'a'],
    ][i % 3] as [string, string];
    calls.push([i * 1_000, from, ['send', to, i % 2 === 0 ? 'even' : 'odd']]);
  }
  const rules = { latency: { profile: 'exponential', minUs: 100, meanUs: 9_000 }, reorder: 0.2 } as const;
  return scriptedConfig(calls, { nodes: 'abc', rules, seed });
}

const getMessageName = (e: Entry) => ('from' in e ? `${e.kind} ${e.nth} ${e.from}>${e.to}` : '');
const getDeliveriesAndDrops = (simulation: Simulation) =>
  simulation.trace.filter((e) => e.type === 'delivered' || e.type === 'dropped');
const getLostNames = (simulation: Simulation) =>
  new Set(
    getDeliveriesAndDrops(simulation)
      .filter((e) => e.type === 'dropped')
      .map(getMessageName),
  );
const getSentNames = (simulation: Simulation) =>
  new Set(simulation.trace.filter((e) => e.type === 'sent').map(getMessageName));

type ConfigFactory = (
  config: (seed: number) => SimulationConfig,
  seed: number,
  loss: number,
) => SimulationConfig;
const withSameSeed: ConfigFactory = (config, seed, loss) => withLoss(config(seed), loss);
/** Mimics a sequential RNG, where any change affects all later draws. */
const withLossDependentSeed: ConfigFactory = (config, seed, loss) =>
  withLoss(config(seed + Math.floor(loss * 1000)), loss);

function monotonicLossProperty(createConfig: ConfigFactory) {
  return fc.property(fc.integer(), lossRates, (seed, { low, high }) => {
    const lowLoss = new Simulation(createConfig(fixedWorkload, seed, low), scriptedProtocol).run();
    const highLoss = new Simulation(createConfig(fixedWorkload, seed, high), scriptedProtocol).run();
    const lostAtHighRate = getLostNames(highLoss);
    for (const message of getLostNames(lowLoss)) expect(lostAtHighRate).toContain(message);
    const arrived = new Map(getDeliveriesAndDrops(lowLoss).map((e) => [getMessageName(e), e.at]));
    for (const e of getDeliveriesAndDrops(highLoss))
      if (e.type === 'delivered') expect(e.at).toBe(arrived.get(getMessageName(e)));
  });
}

it('with a fixed workload, lost messages stay lost and the others keep their arrival times', () => {
  fc.assert(monotonicLossProperty(withSameSeed), { numRuns: getCaseCount(300) });
});

it('the test fails for a sequential RNG', () => {
  expect(fc.check(monotonicLossProperty(withLossDependentSeed), { numRuns: 100 }).failed).toBe(true);
});

it.each([
  ['ring', ring, ringConfig],
  ['shop', shop, shopConfig],
] as const)(
  'in a %s run, a message lost at a low rate is not delivered at a higher rate',
  (_, protocol, config) => {
    fc.assert(
      fc.property(fc.integer(), lossRates, (seed, { low, high }) => {
        const lowLoss = new Simulation(withSameSeed(config, seed, low), protocol).run();
        const highLoss = new Simulation(withSameSeed(config, seed, high), protocol).run();
        // Messages still in flight at the end are neither lost nor delivered.
        const arrived = new Set(
          getDeliveriesAndDrops(highLoss)
            .filter((e) => e.type === 'delivered' && e.copy === 0)
            .map(getMessageName),
        );
        const sentAtHighRate = getSentNames(highLoss);
        for (const e of getDeliveriesAndDrops(lowLoss)) {
          if (
            e.type !== 'dropped' ||
            e.reason !== 'lost' ||
            e.copy > 0 ||
            !sentAtHighRate.has(getMessageName(e))
          )
            continue;
          expect(arrived).not.toContain(getMessageName(e));
        }
      }),
      { numRuns: getCaseCount(200) },
    );
  },
);
