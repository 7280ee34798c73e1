import { describe, expect, it } from 'vitest';
import { validateScenario } from '#/engine/analysis/validate-scenario';
import { buildConfig } from '#/engine/scenario/build-config';
import { createKnobCommand, readKnobValue } from '#/engine/scenario/knobs';
import type { Knob, Scenario, Variant } from '#/engine/scenario/schema/scenario';
import { scenario as schema } from '#/engine/scenario/schema/scenario';
import { nodeId, Simulation } from '#/engine/sim';
import bandwidthIsInfiniteData from '../live-updates/scenarios/bandwidth-is-infinite';
import { loadProtocol } from '../load-protocol';
import circuitBreakerData from '../service/scenarios/circuit-breaker';

const [client, server] = [nodeId('A'), nodeId('time')];
const offsetKnob: Knob = {
  id: 'offset',
  label: 'A’s clock is off by',
  bind: { clock: 'offset', node: client, scale: 1000 },
  kind: { unit: 'ms', min: -500, max: 500, step: 10 },
  default: 80,
};
const driftKnob: Knob = {
  id: 'drift',
  label: 'A’s clock drifts by',
  bind: { clock: 'drift', node: client },
  kind: { unit: 'ppm', min: -500, max: 500, step: 10 },
  default: 0,
};
const serverLagKnob: Knob = {
  id: 'behind',
  label: 'The server is behind',
  bind: { clock: 'offset', node: server, scale: -200_000 },
  kind: 'switch',
  default: false,
};

const clockScenario = {
  name: 'clocks',
  title: 'Two clocks',
  summary: 'A node and a time server.',
  protocol: 'ntp',
  seed: 1,
  nodes: [
    { id: server, role: 'time' },
    { id: client, role: 'client', offsetUs: 7_000, driftPpm: 40 },
  ],
  links: [{ between: [client, server] }],
  params: { discipline: 'off' },
  stop: { atUs: 5_000_000 },
  playbackUsPerSecond: 100_000,
  knobs: [offsetKnob, driftKnob, serverLagKnob],
  actions: [],
} satisfies Scenario;

const ntp = await loadProtocol('ntp');
const createSimulation = (variant: Variant = {}, scenario: Scenario = clockScenario) =>
  new Simulation(buildConfig(scenario, ntp, variant), ntp.protocol);
const readKnobs = (simulation: Simulation) => {
  const view = simulation.view();
  return [offsetKnob, driftKnob, serverLagKnob].map((knob) => readKnobValue(knob, view));
};

describe('clock knobs at the start', () => {
  it('override the node’s clock in the scenario', () => {
    expect(schema.safeParse(clockScenario).success).toBe(true);
    expect(readKnobs(createSimulation())).toEqual([80, 0, false]);
    expect(createSimulation().view().nodes[1]).toMatchObject({ wall: 80_000, monotonic: 0 });
  });
  it('take their values from the variant', () => {
    expect(readKnobs(createSimulation({ knobs: { offset: -120, drift: 200, behind: true } }))).toEqual([
      -120,
      200,
      true,
    ]);
  });
  it('leave other nodes unchanged', () => {
    const simulation = createSimulation({}, { ...clockScenario, knobs: [serverLagKnob] });
    expect(simulation.view().nodes[1]).toMatchObject({ offsetUs: 7_000, driftPpm: 40 });
  });
});

describe('clock knobs during a run', () => {
  const runTwoSeconds = () => {
    const simulation = createSimulation();
    while (simulation.view().at < 2_000_000) simulation.next();
    return simulation;
  };
  it('step the offset and leave the other knobs unchanged', () => {
    const simulation = runTwoSeconds();
    const before = simulation.view().nodes[1];
    expect(simulation.apply(createKnobCommand(offsetKnob, -50, simulation.view()))).toBeNull();
    expect(simulation.view().nodes[1]).toMatchObject({ offsetUs: -50_000, monotonic: before?.monotonic });
    expect(readKnobs(simulation)).toEqual([-50, 0, false]);
  });
  it('change the drift without a jump', () => {
    const simulation = runTwoSeconds();
    const before = simulation.view().nodes[1];
    expect(simulation.apply(createKnobCommand(driftKnob, 300, simulation.view()))).toBeNull();
    expect(simulation.view().nodes[1]).toMatchObject({ wall: before?.wall, driftPpm: 300 });
    expect(readKnobs(simulation)).toEqual([80, 300, false]);
  });
  it('switch between the full offset and zero', () => {
    const simulation = runTwoSeconds();
    simulation.apply(createKnobCommand(serverLagKnob, true));
    expect(simulation.view().nodes[0]?.offsetUs).toBe(-200_000);
    simulation.apply(createKnobCommand(serverLagKnob, false));
    expect([Object.is(simulation.view().nodes[0]?.offsetUs, 0), readKnobs(simulation)[2]]).toEqual([
      true,
      false,
    ]);
  });
  it('reflect changes made by other commands', () => {
    const simulation = runTwoSeconds();
    simulation.apply({ verb: 'clock', node: client, stepUs: -1_000 });
    expect(readKnobs(simulation)[0]).toBe(79);
  });
  it('ends a slew in progress', () => {
    const simulation = runTwoSeconds();
    simulation.apply({ verb: 'clock', node: client, slewUs: 50_000 });
    const view = simulation.view();
    const change = createKnobCommand(offsetKnob, 0, view);
    simulation.apply(change);
    expect(simulation.view().nodes[1]?.slew).toBeUndefined();
  });
});

describe('knob validation', () => {
  const getErrors = (...knobs: unknown[]) =>
    validateScenario({ ...clockScenario, knobs: [offsetKnob, ...(knobs as Knob[])] }, ntp).join('\n');
  it('accepts valid knobs', () => {
    expect(getErrors(driftKnob, serverLagKnob)).toBe('');
  });
  it.each<[string, object, RegExp]>([
    ['an unknown node', { ...driftKnob, bind: { clock: 'drift', node: 'B' } }, /No node is called B/],
    [
      'a drift out of range',
      { ...driftKnob, kind: { ...(driftKnob.kind as object), max: 1e6 } },
      /maximum of drift/,
    ],
    [
      'an offset over 100 years',
      { ...serverLagKnob, id: 'x', default: true, bind: { clock: 'offset', node: server, scale: 4e15 } },
      /100 years/,
    ],
    [
      'a non-numeric value',
      { ...driftKnob, kind: [{ value: 'fast', label: 'fast' }], default: 'fast' },
      /whole parts per million/,
    ],
  ])('%s', (_, knob, reason) => {
    expect(getErrors(knob)).toMatch(reason);
  });
  it('rejects an out-of-range value and an unknown binding', () => {
    expect(() => createSimulation({ knobs: { offset: 501 } })).toThrow(/from -500 to 500 ms/);
    const invalid = { ...clockScenario, knobs: [{ ...driftKnob, bind: { clock: 'colour', node: 'A' } }] };
    expect(schema.safeParse(invalid).success).toBe(false);
  });
});

describe('queue limit knob', async () => {
  const camera = schema.parse(bandwidthIsInfiniteData);
  const liveUpdates = await loadProtocol('live-updates');
  const createCameraSimulation = (knobs: Variant['knobs'] = {}) =>
    new Simulation(buildConfig(camera, liveUpdates, { knobs }), liveUpdates.protocol);
  const [bandwidthKnob, queueKnob] = ['link', 'buffer'].map((id) =>
    camera.knobs.find((knob) => knob.id === id),
  ) as [Knob, Knob];
  const readBoth = (simulation: Simulation) => [
    readKnobValue(bandwidthKnob, simulation.view()),
    readKnobValue(queueKnob, simulation.view()),
  ];

  it('is independent of the bandwidth knob, at the start and during a run', () => {
    expect(readBoth(createCameraSimulation({ buffer: 5, link: 250 }))).toEqual([250, 5]);
    const simulation = createCameraSimulation({ buffer: 5 });
    for (const [knob, value] of [
      [bandwidthKnob, 200] as const,
      [queueKnob, 7] as const,
      [bandwidthKnob, 300] as const,
    ]) {
      expect(simulation.apply(createKnobCommand(knob, value, simulation.view()))).toBeNull();
    }
    expect(readBoth(simulation)).toEqual([300, 7]);
  });
});

it('applies a one-way loss knob to only that direction', async () => {
  const payments = schema.parse(circuitBreakerData);
  const service = await loadProtocol('service');
  const simulation = new Simulation(
    buildConfig(payments, service, { knobs: { lost: 40 } }),
    service.protocol,
  );
  const { links } = simulation.view();
  expect(links.map(({ from, rules }) => [from, rules.loss])).toEqual([
    ['shop', 0.4],
    ['payments', 0],
  ]);
});
