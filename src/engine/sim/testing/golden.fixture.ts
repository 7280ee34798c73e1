/**
 * Fixed runs that together exercise the whole simulator, with their digests. Node and all browsers must agree
 * on them, which detects differences in arithmetic. Imports only the simulator, so it can run in an empty
 * page.
 */

import type { SimulationConfig } from '../config';
import type { Protocol } from '../protocol';
import { Simulation } from '../runtime/simulation';
import { formatDigest } from '../trace/digest';
import { UntimedSimulation } from '../untimed/untimed-simulation';
import { applyInterventions, type Intervention } from './interventions.fixture';
import { ring, ringConfig } from './ring-protocol.fixture';
import { scriptedProtocol } from './scripted-protocol.fixture';
import { type ScriptedCall, scriptedConfig } from './scripted-run.fixture';
import { shop, shopConfig } from './shop-protocol.fixture';

/** The expected digests. Changing one means that share links and lessons replay differently. */
export const GOLDEN: Readonly<Record<string, string>> = {
  'a ring of three': 'd24d3d13',
  'a ring of five, long': '97e4fb5e',
  'a ring with interventions': '18cfd813',
  'a ring of five with interventions': '55f66658',
  'a shop': 'f43e40bb',
  'a shop with interventions': '42290032',
  'links of every kind': '4ccf537a',
  'an untimed shop': '04219b52',
};

/** Generates interventions with a linear congruential generator. */
function generateInterventions(seed: number, count: number): Intervention[] {
  let state = seed;
  const nextInt = (n: number): number => {
    state = (Math.imul(state, 1664525) + 1013904223) >>> 0;
    return Math.floor((state / 4294967296) * n);
  };
  return Array.from({ length: count }, () => ({
    events: nextInt(12),
    verb: nextInt(999),
    detail: nextInt(1 << 30),
  }));
}

const runWithInterventions = (config: SimulationConfig, protocol: Protocol, seed: number): Simulation => {
  const simulation = new Simulation(config, protocol);
  applyInterventions(simulation, generateInterventions(seed, 60));
  return simulation.run();
};

/** Exercises the random latency profiles and every link rule. */
function createLinkRulesConfig(): SimulationConfig {
  const calls: ScriptedCall[] = [];
  for (let i = 0; i < 80; i++) {
    calls.push([i * 700, 'abc'[i % 3] as string, ['send', 'bca'[i % 3] as string, 'm', [['choose', 1 + i]]]]);
  }
  const config = scriptedConfig(calls, {
    nodes: 'abc',
    seed: 20_261_122,
    clocks: { b: { driftPpm: 313, offsetUs: -9 } },
  });
  const baseRules = { loss: 0.1, duplicate: 0.1, reorder: 0.1, fifo: false, bandwidth: null } as const;
  const profiles = [
    { profile: 'exponential', minUs: 777, meanUs: 12_345 },
    { profile: 'long-tailed', minUs: 2_222 },
    { profile: 'uniform', minUs: 1, maxUs: 33_333 },
  ] as const;
  const bandwidth = { bytesPerSecond: 123_457, queueLimit: 4 };
  return {
    ...config,
    links: config.links.map((link, i) => {
      const latency = profiles[i % 3] as (typeof profiles)[number];
      return { ...link, rules: { ...baseRules, latency }, back: { bandwidth, fifo: i === 0 } };
    }),
  };
}

/** Takes a fixed pseudo-random walk through an untimed simulation, including alternative handler paths. */
function walkUntimed(): Simulation {
  const budgets = { maxLost: 2, maxDuplicated: 2, maxCrashes: 2 };
  const simulation = new UntimedSimulation(shopConfig(5), shop, budgets);
  for (let i = 0; i < 60; i++) {
    const choices = simulation.choices();
    const choice = choices[(i * 7) % Math.max(1, choices.length)];
    if (!choice) break;
    const before = simulation.checkpoint();
    const alternatives = simulation.alternatives(choice, simulation.take(choice));
    const alternative = alternatives[i % 11];
    if (alternative) simulation.restore(before, null).take(alternative);
  }
  return simulation;
}

const RUNS: Readonly<Record<string, () => Simulation>> = {
  'a ring of three': () => new Simulation(ringConfig(1), ring).run(),
  'a ring of five, long': () => new Simulation(ringConfig(-77, 5_000, 5), ring).run(),
  'a ring with interventions': () => runWithInterventions(ringConfig(3), ring, 3),
  'a ring of five with interventions': () => runWithInterventions(ringConfig(4, 900, 5), ring, 4),
  'a shop': () => new Simulation(shopConfig(2, 3), shop).run(),
  'a shop with interventions': () => runWithInterventions(shopConfig(6), shop, 6),
  'links of every kind': () => new Simulation(createLinkRulesConfig(), scriptedProtocol).run(),
  'an untimed shop': walkUntimed,
};

/** Computes the digest of every golden run on the current JavaScript engine. */
export function goldenDigests(): Record<string, string> {
  const digests: Record<string, string> = {};
  for (const name of Object.keys(RUNS)) digests[name] = formatDigest(RUNS[name]?.().digest ?? 0);
  return digests;
}
