/** The simulation state is plain data, so a JSON round trip after every event must not change the run. */

import fc from 'fast-check';
import { expect, it } from 'vitest';
import type { SimulationConfig } from '../config';
import type { Protocol, Role } from '../protocol';
import type { RunInput } from '../replay/recording';
import { applyInterventions, type Intervention } from '../testing/interventions.fixture';
import { ring, ringConfig } from '../testing/ring-protocol.fixture';
import { getCaseCount } from '../testing/sample.fixture';
import { shop, shopConfig } from '../testing/shop-protocol.fixture';
import { Simulation } from './simulation';

// Property tests are slow on a busy machine.
const interventions = fc.array(
  fc.record({ events: fc.nat(10), verb: fc.nat(999), detail: fc.nat(1 << 30) }),
  {
    maxLength: 15,
  },
);

/** Replays a run with a JSON round trip at every position. */
function replayThroughJson(
  config: SimulationConfig,
  protocol: Protocol,
  steps: readonly RunInput[],
  events: number,
): Simulation {
  const simulation = new Simulation(config, protocol);
  const trace = [...simulation.trace];
  let stepIndex = 0;
  while (simulation.index < events) {
    simulation.restore(JSON.parse(JSON.stringify(simulation.checkpoint())), trace);
    const step = steps[stepIndex];
    if (step?.index === simulation.index) {
      simulation.apply(step.command, step.at);
      stepIndex++;
    } else simulation.next();
  }
  return simulation;
}

function roundTripProperty(config: (seed: number) => SimulationConfig, protocol: Protocol) {
  return fc.property(fc.integer(), interventions, (seed, interventionList: Intervention[]) => {
    const original = new Simulation(config(seed), protocol);
    const steps = applyInterventions(original, interventionList);
    const cloned = replayThroughJson(config(seed), protocol, steps, original.index);
    expect(cloned.digest).toBe(original.digest);
    expect(cloned.trace).toEqual(original.trace);
    expect(cloned.view()).toEqual(original.view());
  });
}

it('a ring run is unchanged by JSON round trips', () => {
  fc.assert(roundTripProperty(ringConfig, ring), { numRuns: getCaseCount(150) });
});

it('a shop run is unchanged by JSON round trips', () => {
  fc.assert(roundTripProperty(shopConfig, shop), { numRuns: getCaseCount(150) });
});

const player = ring.roles.player as Role<object>;
const invalidRoles: Record<string, Role> = {
  'a set in memory': {
    ...player,
    init: (ctx) => ({ ...player.init(ctx), senders: new Set() }),
    onMessage(ctx, state: { senders: Set<string> }, message) {
      state.senders.add(message.from);
      if (state.senders.size === 2) ctx.note('heard from both');
      player.onMessage?.(ctx, state, message);
    },
  },
  'an instance of a class': {
    ...player,
    init: (ctx) => ({
      ...player.init(ctx),
      counter: new (class Counter {
        count = 0;
        add() {
          this.count++;
        }
      })(),
    }),
    onMessage(ctx, state: { counter: { add(): void } }, message) {
      state.counter.add();
      player.onMessage?.(ctx, state, message);
    },
  },
  'a sent body changed later': {
    ...player,
    init: (ctx) => ({ ...player.init(ctx), shared: { hops: 1, count: 0 } }),
    onMessage(ctx, state: { shared: { hops: number; count: number } }, message) {
      state.shared.count++;
      if (message.kind === 'ball') ctx.send(message.from, 'gossip', state.shared);
      else ctx.choose(1 + (message.body as { count: number }).count);
    },
  },
};

it.each(Object.entries(invalidRoles))('the round-trip test fails for a protocol with %s', (_, role) => {
  const protocol = { ...ring, roles: { player: role } };
  const result = fc.check(roundTripProperty(ringConfig, protocol), { numRuns: 30 });
  expect(result.failed).toBe(true);
});
