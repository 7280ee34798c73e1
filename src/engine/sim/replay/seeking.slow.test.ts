/** Seeking to any position must give the same result as replaying from the start. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { SimulationConfig } from '../config';
import type { Protocol, Role } from '../protocol';
import { Simulation } from '../runtime/simulation';
import { type Intervention, selectCommand, selectTime } from '../testing/interventions.fixture';
import { ring, ringConfig } from '../testing/ring-protocol.fixture';
import { getCaseCount } from '../testing/sample.fixture';
import { shop, shopConfig } from '../testing/shop-protocol.fixture';
import { Checkpoints } from './checkpoints';
import { Recording } from './recording';

// Property tests are slow on a busy machine.
const interventions = fc.array(
  fc.record({ events: fc.nat(900), verb: fc.nat(999), detail: fc.nat(1 << 30) }),
  { maxLength: 12 },
);
const seeks = fc.array(fc.double({ min: 0, max: 1, noNaN: true }), { minLength: 3, maxLength: 8 });

/** Builds a recording by advancing and applying commands in turn. */
function buildRecording(
  config: SimulationConfig,
  protocol: Protocol,
  interventionList: readonly Intervention[],
): Recording {
  const recording = new Recording(config, protocol);
  for (const intervention of interventionList) {
    const index = recording.advance(undefined, intervention.events);
    const now = recording.timeAt(index);
    const next = recording.nextAt();
    const command = selectCommand(recording.viewAt(index), protocol, intervention);
    recording.applyCommand(selectTime(now, next, intervention), command);
  }
  recording.advance(undefined, 50);
  return recording;
}

/** Reference implementation: replays from the start. */
function replayFromStart(recording: Recording, index: number): Simulation {
  const simulation = new Simulation(recording.config, recording.protocol);
  const { steps } = recording;
  let stepIndex = 0;
  while (simulation.index < index) {
    const step = steps[stepIndex];
    if (step?.index === simulation.index) {
      simulation.apply(step.command, step.at);
      stepIndex++;
    } else simulation.next();
  }
  return simulation;
}

function seekProperty(config: (seed: number) => SimulationConfig, protocol: Protocol) {
  return fc.property(fc.integer(), interventions, seeks, (seed, interventionList, targets) => {
    const recording = buildRecording(config(seed), protocol, interventionList);
    for (const fraction of targets) {
      const index = Math.floor(fraction * recording.frontier());
      const simulation = replayFromStart(recording, index);
      expect(recording.viewAt(index)).toEqual(simulation.view());
      const { trace, entryCounts } = recording;
      expect(trace.slice(0, entryCounts.at(index))).toEqual(simulation.trace);
      expect(recording.timeAt(index)).toBe(simulation.now);
    }
  });
}

it('seeking matches a full replay of a ring run', () => {
  fc.assert(
    seekProperty((seed) => ringConfig(seed, 4_000), ring),
    { numRuns: getCaseCount(40) },
  );
});

it('seeking matches a full replay of a shop run', () => {
  fc.assert(
    seekProperty((seed) => shopConfig(seed, 3), shop),
    { numRuns: getCaseCount(80) },
  );
});

it('the seek test fails for a protocol with hidden state', () => {
  let hiddenCounter = 0;
  const player = ring.roles.player as Role;
  const role: Role = {
    ...player,
    onMessage(ctx, state: { caught: number }, message) {
      player.onMessage?.(ctx, state, message);
      state.caught += ++hiddenCounter % 7 === 0 ? 1 : 0;
    },
  };
  const result = fc.check(seekProperty(ringConfig, { ...ring, roles: { player: role } }), { numRuns: 30 });
  expect(result.failed).toBe(true);
});

it('a long run keeps a bounded number of checkpoints, spread over its length', () => {
  const simulation = new Simulation(ringConfig(5, 205_000), ring, { trace: null });
  const checkpoints = new Checkpoints();
  do checkpoints.saveIfDue(simulation);
  while (simulation.next());
  const positions = Array.from({ length: simulation.index / 250 }, (_, i) => i * 250);
  const retained = [...new Set(positions.map((index) => checkpoints.find(index)))];
  expect(retained.length).toBeLessThanOrEqual(200);
  expect(retained.reduce((sum, { size }) => sum + size, 0)).toBeLessThanOrEqual(4_000_000);
  for (const position of positions) {
    const { index, size } = checkpoints.find(position);
    // The ring's state keeps growing, so checkpoints become less frequent.
    expect(position - index).toBeLessThanOrEqual(size * 0.25 + 16_000);
  }
});
