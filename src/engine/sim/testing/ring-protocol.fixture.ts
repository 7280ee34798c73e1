/**
 * A test protocol: nodes in a ring pass a token (the ball), persist how often they caught it, and create a
 * new one on timeout. It uses timers, randomness, `persist` and `append`, and never terminates.
 */

import type { SimulationConfig } from '../config';
import type { Context, Protocol } from '../protocol';
import { type Json, type NodeId, nodeId } from '../values';

interface RingState {
  caught: number;
  lastFrom: string;
  timeouts: number;
}

const TIMEOUT_US = 40_000;

function getNeighbour(ctx: Context, steps: number): NodeId {
  const nodes = ctx.nodes();
  return nodes[(nodes.indexOf(ctx.self) + steps) % nodes.length] as NodeId;
}

function passToken(ctx: Context, hops: number): void {
  ctx.send(getNeighbour(ctx, 1 + ctx.choose(2)), 'ball', { hops, by: ctx.self });
  ctx.after('timeout', TIMEOUT_US, { hops });
}

function createState(ctx: Context, caught: number): RingState {
  ctx.after('timeout', TIMEOUT_US, { hops: 0 });
  return { caught, lastFrom: '', timeouts: 0 };
}

export const ring: Protocol = {
  name: 'ring',
  assumes: [],
  params: { keepEvery: 2 },
  roles: {
    player: {
      init: (ctx) => createState(ctx, 0),
      onRecover: (ctx, durable) => createState(ctx, (durable.caught as number | undefined) ?? 0),
      onMessage(ctx, state: RingState, message) {
        state.caught++;
        state.lastFrom = message.from;
        const { hops } = message.body as { hops: number };
        if (state.caught % (ctx.params.keepEvery as number) === 0) ctx.persist('caught', state.caught);
        passToken(ctx, hops + 1);
        if (hops % 5 === 0) ctx.append('fives', { hops, at: ctx.now() });
      },
      onTimer(ctx, state: RingState, timer) {
        state.timeouts++;
        passToken(ctx, ((timer.data as { hops: number }).hops ?? 0) + 1);
        ctx.note('threw a new ball');
      },
      onInvoke(ctx, state: RingState, op) {
        ctx.complete(op.id, state.caught % 3 === 0 ? 'unknown' : 'ok', { as: 'value', value: state.caught });
      },
      describe: (state: RingState) => ({
        label: `${state.caught} caught`,
        facts: [{ name: 'last from', value: state.lastFrom }],
      }),
    },
  },
};

export const ringConfig = (seed: number, events = 400, size = 3): SimulationConfig => {
  const names = ['ann', 'bob', 'cy', 'dee', 'eve'].slice(0, size).map(nodeId);
  const call = { f: 'count', value: null as Json };
  return {
    seed,
    nodes: names.map((id, i) => ({ id, role: 'player', driftPpm: i * 200, offsetUs: i * -300 })),
    links: names.flatMap((from, i) =>
      names.slice(i + 1).map((to) => ({
        between: [from, to] as const,
        rules: { latency: { profile: 'uniform', minUs: 2_000, maxUs: 12_000 }, loss: 0.05, duplicate: 0.05 },
        back: { latency: { profile: 'exponential', minUs: 1_000, meanUs: 4_000 } },
      })),
    ),
    workload: names.map((node, i) => ({ at: 50_000 * (i + 1), node, op: call })),
    stop: { events },
  };
};
