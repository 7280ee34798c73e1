import { expect, it } from 'vitest';
import { buildConfig } from '#/engine/scenario/build-config';
import { createPlaygroundScenario } from '#/engine/scenario/extra-knobs';
import { readKnobValue } from '#/engine/scenario/knobs';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { nodeId, Simulation } from '#/engine/sim';
import { loadProtocol } from '../load-protocol';
import { loadScenario } from '../scenarios.fixture';

const [browser, payment] = [nodeId('browser'), nodeId('payment')];
const call: Scenario = {
  name: 'call',
  title: 'A call',
  summary: 'A browser charges once.',
  protocol: 'rpc',
  seed: 1,
  nodes: [
    { id: browser, role: 'client' },
    { id: payment, role: 'server' },
  ],
  links: [
    { between: [browser, payment], rules: { latency: { profile: 'constant', us: 50_000 }, loss: 0.25 } },
  ],
  stop: { atUs: 2_000_000 },
  playbackUsPerSecond: 80_000,
  knobs: [],
  actions: [],
};

it('adds a knob for every link rule, defaulting to its current value', async () => {
  const module = await loadProtocol('rpc');
  const extended = createPlaygroundScenario(call, module).scenario;
  expect(schema.safeParse(extended).success).toBe(true);
  expect(new Set(extended.knobs.map((k) => k.id)).size).toBe(extended.knobs.length);
  const defaults = Object.fromEntries(extended.knobs.map((k) => [k.label, k.default]));
  expect(defaults).toMatchObject({
    Timeout: 200,
    'Backoff base': 0,
    Account: 'open',
    'browser to payment: latency': 50,
    'payment to browser: lost': 25,
    'browser to payment: shape of the latency': 'constant',
  });
});

it('applies each added knob from the start of the run', async () => {
  const module = await loadProtocol('rpc');
  const { scenario, toBaseVariant } = createPlaygroundScenario(call, module);
  for (const knob of scenario.knobs) {
    const { kind } = knob;
    const pickValue = () => {
      if (kind === 'switch') return true;
      if (Array.isArray(kind)) return kind[1]?.value ?? 0;
      return Math.min(7, 'max' in kind ? kind.max : 0);
    };
    const value = pickValue();
    const variant = toBaseVariant({ knobs: { [knob.id]: value } });
    const simulation = new Simulation(buildConfig(call, module, variant), module.protocol);
    expect(readKnobValue(knob, simulation.view()), knob.label).toBe(value);
    const reopenedKnob = createPlaygroundScenario(call, module, variant).scenario.knobs.find(
      ({ id }) => id === knob.id,
    );
    expect(reopenedKnob?.default, knob.label).toBe(value);
  }
});

it('combines two knobs on one direction and passes other settings through', async () => {
  const module = await loadProtocol('rpc');
  const { toBaseVariant } = createPlaygroundScenario(call, module);
  const variant = toBaseVariant({ seed: 7, knobs: { 'shape-0': 'uniform', 'latency-0': 80 } });
  const latency = { profile: 'uniform', minUs: 40_000, maxUs: 120_000 };
  expect(variant).toEqual({
    seed: 7,
    knobs: {},
    rules: [{ from: browser, to: payment, rules: { latency } }],
  });
  expect(() => buildConfig(call, module, toBaseVariant({ knobs: { unknown: 1 } }))).toThrow(/no knob called/);
});

/** An invalid knob value makes the simulator throw well within this many events. */
const MAX_EVENTS = 12_000;

it('has no knob whose minimum or maximum makes the simulator throw', async () => {
  const failures: string[] = [];
  // One scenario per protocol, without the longest runs.
  const names = [
    'home',
    'call',
    'register',
    'two-phase-commit-tla',
    'service',
    'clock-store',
    'raft-three',
  ] as const;
  for (const name of names) {
    const scenario: Scenario = await loadScenario(name);
    const module = await loadProtocol(scenario.protocol);
    const playground = createPlaygroundScenario(scenario, module);
    for (const knob of playground.scenario.knobs) {
      if (typeof knob.kind !== 'object' || !('min' in knob.kind)) continue;
      for (const value of [knob.kind.min, knob.kind.max]) {
        const config = buildConfig(
          scenario,
          module,
          playground.toBaseVariant({ knobs: { [knob.id]: value } }),
        );
        const simulation = new Simulation(config, module.protocol, { trace: null });
        try {
          for (let remaining = MAX_EVENTS; remaining > 0 && simulation.next(); remaining--);
        } catch (error) {
          failures.push(`${name}: ${knob.label} at ${value}: ${error}`);
        }
      }
    }
  }
  expect(failures).toEqual([]);
});
