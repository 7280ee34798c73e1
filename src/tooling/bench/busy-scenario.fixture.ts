/** Five nodes that forward messages forever, keeping a fixed number in flight. For measuring rendering cost. */

import type { ProtocolModule } from '#/engine/contracts';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { NodeId } from '#/engine/sim';
import { createMinimalModule } from '#/web/player/minimal-module.fixture';

const nodeIds = ['a', 'b', 'c', 'd', 'e'] as NodeId[];

export const createBusyModule = (messagesPerNode: number): ProtocolModule =>
  createMinimalModule(
    {
      name: 'busy',
      assumes: [],
      params: {},
      roles: {
        peer: {
          init(ctx) {
            const next = nodeIds[(nodeIds.indexOf(ctx.self) + 1) % nodeIds.length] as NodeId;
            for (let i = 0; i < messagesPerNode; i++) ctx.send(next, 'ping', { hops: 0 });
            return { received: 0 };
          },
          onMessage(ctx, state: { received: number }, message) {
            state.received++;
            const { hops } = message.body as { hops: number };
            const others = nodeIds.filter((name) => name !== ctx.self);
            ctx.send(others[(state.received + hops) % others.length] as NodeId, 'ping', { hops: hops + 1 });
          },
        },
      },
    },
    { messages: { ping: 'ping' }, operations: {}, timers: {} },
  );

/** Messages take 10 ms on average, which at this pace is two seconds of playback, as in a lesson. */
export const busyScenario: Scenario = {
  name: 'busy',
  title: 'Five busy nodes',
  summary: 'Five nodes that pass messages on and on.',
  protocol: 'busy',
  seed: 1,
  nodes: nodeIds.map((id) => ({ id, role: 'peer' })),
  links: nodeIds.flatMap((from, i) =>
    nodeIds.slice(i + 1).map((to) => ({
      between: [from, to],
      rules: { latency: { profile: 'uniform', minUs: 5_000, maxUs: 15_000 } },
    })),
  ),
  stop: { atUs: 600_000_000 },
  playbackUsPerSecond: 5_000,
  knobs: [],
  actions: [],
  opening: { atUs: 4_000 },
};
