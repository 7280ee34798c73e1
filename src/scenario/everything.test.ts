import { expect, it } from 'vitest';
import { scenarioLoaders } from '#/catalogue/loaders';
import { loadProtocol } from '#/protocols';
import { nodeId, World } from '#/sim';
import { worldConfig } from './build';
import { everything } from './everything';
import { knobValue } from './knobs';
import type { Scenario } from './schema/scenario';
import { scenario as schema } from './schema/scenario';

const [browser, payment] = [nodeId('browser'), nodeId('payment')];
const call: Scenario = {
  name: 'call',
  title: 'A call',
  summary: 'A browser charges once.',
  protocol: 'rpc',
  seed: 1,
  nodes: [
    { id: browser, role: 'client', x: 20, y: 50 },
    { id: payment, role: 'server', x: 80, y: 50 },
  ],
  links: [
    { between: [browser, payment], rules: { latency: { profile: 'constant', us: 50_000 }, loss: 0.25 } },
  ],
  stop: { atUs: 2_000_000 },
  pace: 80_000,
  faults: [],
  knobs: [],
  actions: [],
  kinds: {},
  moments: {},
};

it('offers a knob for every rule of every direction, each where the world has it', async () => {
  const module = await loadProtocol('rpc');
  const all = everything(call, module).scenario;
  expect(schema.safeParse(all).success).toBe(true);
  expect(new Set(all.knobs.map((k) => k.id)).size).toBe(all.knobs.length);
  const start = Object.fromEntries(all.knobs.map((k) => [k.label, k.default]));
  expect(start).toMatchObject({
    Timeout: 200,
    'Retry pause': 0,
    Account: 'open',
    'browser to payment: latency': 50,
    'payment to browser: lost': 25,
    'browser to payment: shape of the latency': 'constant',
  });
});

it('sets each of them for a whole run, and the world has it from its first moment', async () => {
  const module = await loadProtocol('rpc');
  const { scenario, inWorld } = everything(call, module);
  for (const knob of scenario.knobs) {
    const { kind } = knob;
    const value =
      kind === 'switch'
        ? true
        : Array.isArray(kind)
          ? (kind[1]?.value ?? 0)
          : Math.min(7, 'max' in kind ? kind.max : 0);
    const variant = inWorld({ knobs: { [knob.id]: value } });
    const world = new World(worldConfig(call, module, variant), module.protocol);
    expect(knobValue(knob, world.view()), knob.label).toBe(value);
    const opened = everything(call, module, variant).scenario.knobs.find(({ id }) => id === knob.id);
    expect(opened?.default, knob.label).toBe(value);
  }
});

it('sets two rules of one direction side by side, and leaves what the scenario itself can set', async () => {
  const module = await loadProtocol('rpc');
  const { inWorld } = everything(call, module);
  const shaped = inWorld({ seed: 7, knobs: { 'shape-0': 'uniform', 'latency-0': 80 } });
  const latency = { profile: 'uniform', minUs: 40_000, maxUs: 120_000 };
  expect(shaped).toEqual({ seed: 7, knobs: {}, rules: [{ from: browser, to: payment, rules: { latency } }] });
  expect(() => worldConfig(call, module, inWorld({ knobs: { unknown: 1 } }))).toThrow(/no knob called/);
});

/** The first this many events of a run; a knob that stops the engine does so long before. */
const MOST_EVENTS = 12_000;

it('has no knob that stops the engine at one of its ends', async () => {
  const stopped: string[] = [];
  // One of each protocol, and the longest runs left out: what a knob does is the protocol's affair.
  const names = [
    'home',
    'call',
    'register',
    'two-phase-commit',
    'service',
    'clock-store',
    'raft-three',
  ] as const;
  for (const name of names) {
    const scenario: Scenario = schema.parse(await scenarioLoaders[name]());
    const module = await loadProtocol(scenario.protocol);
    const offer = everything(scenario, module);
    for (const knob of offer.scenario.knobs) {
      if (typeof knob.kind !== 'object' || !('min' in knob.kind)) continue;
      for (const value of [knob.kind.min, knob.kind.max]) {
        const config = worldConfig(scenario, module, offer.inWorld({ knobs: { [knob.id]: value } }));
        const world = new World(config, module.protocol, { trace: null });
        try {
          for (let left = MOST_EVENTS; left > 0 && world.next(); left--);
        } catch (error) {
          stopped.push(`${name}: ${knob.label} at ${value}: ${error}`);
        }
      }
    }
  }
  expect(stopped).toEqual([]);
});
