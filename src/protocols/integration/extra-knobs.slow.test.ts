import { expect, it } from 'vitest';
import { buildConfig } from '#/engine/scenario/build-config';
import { createExtraKnobs } from '#/engine/scenario/extra-knobs';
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
  const extended = { ...call, knobs: createExtraKnobs(call, module).knobs };
  expect(schema.safeParse(extended).success).toBe(true);
  expect(new Set(extended.knobs.map((k) => k.id)).size).toBe(extended.knobs.length);
  const defaults = Object.fromEntries(extended.knobs.map((k) => [k.id, k.default]));
  expect(defaults).toMatchObject({
    'param-timeout-us': 200,
    'param-backoff-base-us': 0,
    'param-account': 'open',
    'latency-0': 50,
    'loss-1': 25,
    'shape-0': 'constant',
  });
});

it('applies each added knob from the start of the run', async () => {
  const module = await loadProtocol('rpc');
  const { knobs, toBaseVariant } = createExtraKnobs(call, module);
  for (const knob of knobs) {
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
    const reopenedKnob = createExtraKnobs(call, module, variant).knobs.find(({ id }) => id === knob.id);
    expect(reopenedKnob?.default, knob.label).toBe(value);
  }
});

it('combines two knobs on one direction and passes other settings through', async () => {
  const module = await loadProtocol('rpc');
  const { toBaseVariant } = createExtraKnobs(call, module);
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
    const extra = createExtraKnobs(scenario, module);
    for (const knob of [...scenario.knobs, ...extra.knobs]) {
      if (typeof knob.kind !== 'object' || !('min' in knob.kind)) continue;
      for (const value of [knob.kind.min, knob.kind.max]) {
        const config = buildConfig(scenario, module, extra.toBaseVariant({ knobs: { [knob.id]: value } }));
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
