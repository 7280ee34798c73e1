/**
 * Five nodes that pass messages on and on, so that as many as one likes are always on their way: for what a busy figure
 * costs. Not a lesson.
 */

import type { ProtocolModule } from '#/protocols';
import type { Scenario } from '#/scenario/schema/scenario';
import type { NodeId } from '#/sim';

const PLACES = { a: [50, 12], b: [88, 42], c: [74, 88], d: [26, 88], e: [12, 42] } as const;
const names = Object.keys(PLACES) as NodeId[];

/** `each`: how many messages each node puts about at the start. */
export const busyModule = (each: number): ProtocolModule => ({
  protocol: {
    name: 'busy',
    assumes: [],
    params: {},
    roles: {
      peer: {
        init(ctx) {
          const next = names[(names.indexOf(ctx.self) + 1) % names.length] as NodeId;
          for (let i = 0; i < each; i++) ctx.send(next, 'ping', { n: 0 });
          return { received: 0 };
        },
        onMessage(ctx, state, message) {
          state.received++;
          const { n } = message.body as { n: number };
          const others = names.filter((name) => name !== ctx.self);
          ctx.send(others[(state.received + n) % others.length] as NodeId, 'ping', { n: n + 1 });
        },
      },
    },
  },
  observers: {},
  properties: {},
  leavesOut: [],
  choices: {},
});

/** Messages take 10 ms on average, so that at this pace one is two seconds on its way, as in a lesson. */
export const busy = {
  name: 'busy',
  title: 'Five busy nodes',
  summary: 'Five nodes that pass messages on and on.',
  protocol: 'busy',
  seed: 1,
  nodes: names.map((id) => ({ id, role: 'peer', x: PLACES[id as 'a'][0], y: PLACES[id as 'a'][1] })),
  links: names.flatMap((from, i) =>
    names.slice(i + 1).map((to) => ({
      between: [from, to],
      rules: { latency: { profile: 'uniform', minUs: 5_000, maxUs: 15_000 } },
    })),
  ),
  stop: { atUs: 600_000_000 },
  pace: 5_000,
  faults: ['drop', 'hold', 'release', 'delay', 'duplicate', 'cut', 'mend', 'crash', 'restart'],
  knobs: [],
  actions: [],
  kinds: { ping: { short: 'PING', shape: 'square', words: 'ping' } },
  moments: {},
  opening: { atUs: 4_000 },
} as unknown as Scenario;
