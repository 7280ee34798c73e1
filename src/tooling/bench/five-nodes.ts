// The workload of baseline-loop.ts, as simulator protocols.
import { type NodeId, nodeId, type Protocol, type SimulationConfig } from '#/sim';

const names = ['a', 'b', 'c', 'd', 'e'].map(nodeId);
const nodeAt = (i: number): NodeId => names[i % 5] as NodeId;

interface Peer {
  id: number;
  received: number;
  last: string;
}

/** Each node starts `tokens` messages, and forwards every message that it receives. */
export const fiveNodes = (tokens: number): Protocol => ({
  name: 'five nodes',
  assumes: [],
  params: {},
  roles: {
    peer: {
      init(ctx): Peer {
        const id = names.indexOf(ctx.self);
        for (let i = 0; i < tokens; i++) ctx.send(nodeAt(id + 1), 'ping', { n: 0 });
        return { id, received: 0, last: '' };
      },
      onMessage(ctx, state: Peer, message) {
        state.received++;
        state.last = message.from;
        const n = (message.body as { n: number }).n + 1;
        // Vary the peer without `ctx.choose`, which would add a trace entry that the baseline lacks.
        ctx.send(nodeAt(state.id + 1 + ((state.received * 7 + n) & 3)), 'ping', { n });
      },
    },
  },
});

/** Each node sends a message every 2 ms, and answers every second one. */
export const busyNodes: Protocol = {
  name: 'busy nodes',
  assumes: [],
  params: {},
  roles: {
    peer: {
      init(ctx): Peer {
        ctx.after('tick', 2_000);
        return { id: names.indexOf(ctx.self), received: 0, last: '' };
      },
      onTimer(ctx, state: Peer) {
        ctx.send(nodeAt(state.id + 1 + (state.received & 3)), 'ping', { n: state.received });
        ctx.after('tick', 2_000);
      },
      onMessage(ctx, state: Peer, message) {
        state.received++;
        if (message.kind === 'ping' && state.received % 2 === 0) ctx.send(message.from, 'pong', message.body);
      },
    },
  },
};

export const fiveNodesConfig = (events: number, loss = 0): SimulationConfig => ({
  seed: 1,
  nodes: names.map((id) => ({ id, role: 'peer' })),
  links: names.flatMap((from, i) =>
    names.slice(i + 1).map((to) => ({
      between: [from, to] as const,
      rules: { latency: { profile: 'uniform', minUs: 5_000, maxUs: 15_000 }, loss, duplicate: loss },
    })),
  ),
  stop: { events },
});
