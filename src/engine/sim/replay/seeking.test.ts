/** Seeking to any position on any branch must give the same result as replaying from the start. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { SimulationConfig } from '../config';
import type { Protocol, Role } from '../protocol';
import { Simulation } from '../runtime/simulation';
import { type Intervention, selectCommand, selectTime } from '../testing/interventions';
import { ring, ringConfig } from '../testing/ring-protocol';
import { getCaseCount } from '../testing/sample.fixture';
import { shop, shopConfig } from '../testing/shop-protocol';
import { Recording } from './recording';

// Property tests are slow on a busy machine.
const interventions = fc.array(
  fc.record({ events: fc.nat(900), verb: fc.nat(999), detail: fc.nat(1 << 30), rewindEvents: fc.nat(1200) }),
  { maxLength: 12 },
);
const seeks = fc.array(
  fc.record({ branch: fc.nat(99), fraction: fc.double({ min: 0, max: 1, noNaN: true }) }),
  {
    minLength: 3,
    maxLength: 8,
  },
);

/** Builds a recording by advancing, and sometimes seeking back and applying a command. */
function buildRecording(
  config: SimulationConfig,
  protocol: Protocol,
  interventionList: readonly (Intervention & { rewindEvents: number })[],
): Recording {
  const recording = new Recording(config, protocol);
  let id = 0;
  for (const intervention of interventionList) {
    recording.advance(id, undefined, intervention.events);
    const index = Math.max(
      0,
      recording.frontier(id) - (intervention.rewindEvents < 600 ? 0 : intervention.rewindEvents),
    );
    const now = recording.timeAt(id, index);
    const next = index < recording.frontier(id) ? recording.timeAt(id, index + 1) : recording.nextAt(id);
    const command = selectCommand(recording.viewAt(id, index), protocol, intervention);
    const result = recording.applyCommand(id, index, selectTime(now, next, intervention), command);
    if (result.rejection === null) id = result.branch;
  }
  recording.advance(id, undefined, 50);
  return recording;
}

/** Reference implementation: replays from the start. */
function replayFromStart(recording: Recording, id: number, index: number): Simulation {
  const simulation = new Simulation(recording.config, recording.protocol);
  const { steps } = recording.branch(id);
  let stepIndex = 0;
  while (simulation.index < index) {
    const step = steps[stepIndex];
    if (step && 'command' in step && step.index === simulation.index) {
      simulation.apply(step.command, step.at);
      stepIndex++;
    } else simulation.next();
  }
  return simulation;
}

function seekProperty(config: (seed: number) => SimulationConfig, protocol: Protocol) {
  return fc.property(fc.integer(), interventions, seeks, (seed, interventionList, targets) => {
    const recording = buildRecording(config(seed), protocol, interventionList);
    for (const { branch, fraction } of targets) {
      const id = branch % recording.branches.length;
      const index = Math.floor(fraction * recording.frontier(id));
      const simulation = replayFromStart(recording, id, index);
      expect(recording.viewAt(id, index)).toEqual(simulation.view());
      const { trace, entryCounts, times } = recording.branch(id);
      expect(trace.slice(0, entryCounts.at(index))).toEqual(simulation.trace);
      expect(times.at(index)).toBe(simulation.now);
    }
  });
}

it('seeking matches a full replay on every branch of a ring run', () => {
  fc.assert(
    seekProperty((seed) => ringConfig(seed, 4_000), ring),
    { numRuns: getCaseCount(40) },
  );
});

it('seeking matches a full replay on every branch of a shop run', () => {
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
