/**
 * A minimal scenario with a stale read. Alice writes 1 to her replica at 100 ms, and Bob reads 0 from his at
 * 300 ms. The replicas never synchronize.
 */

import type { ProtocolModule } from '#/engine/contracts';
import { READ_WRITE_OPERATIONS, reply } from '#/engine/contracts/labels';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Context, NodeId, Operation } from '#/engine/sim';
import { createMinimalModule } from '#/web/player/minimal-module.fixture';

const replicaRole = {
  init: () => ({ value: 0 }),
  onMessage(ctx: Context, state: { value: number }, message: { from: NodeId; kind: string; body: unknown }) {
    const { op, value } = message.body as { op: string; value: number };
    if (message.kind === 'write') state.value = value;
    ctx.send(message.from, 'answer', { op, value: state.value });
  },
};
const clientRole = {
  init: () => ({}),
  onInvoke(ctx: Context, _: object, op: Operation) {
    const [server] = ctx.nodes('copy').filter((id) => id === `${ctx.self}-copy`);
    if (server) ctx.send(server, op.f, { op: op.id, value: op.value });
  },
  onMessage(ctx: Context, _: object, message: { body: unknown }) {
    const { op, value } = message.body as { op: string; value: number };
    ctx.complete(op, 'ok', { as: 'value', value });
  },
};

export const module: ProtocolModule = {
  ...createMinimalModule(
    {
      name: 'copies',
      roles: { client: clientRole, copy: replicaRole } as never,
      assumes: ['pause'],
      params: {},
    },
    {
      messages: { read: 'read', write: 'write', answer: reply('answer') },
      operations: READ_WRITE_OPERATIONS,
      timers: {},
    },
  ),
  history: { object: 'register', initial: 0 },
};

const [alice, bob] = ['alice', 'bob'] as NodeId[] as [NodeId, NodeId];
const [aliceReplica, bobReplica] = ['alice-copy', 'bob-copy'] as NodeId[] as [NodeId, NodeId];
const rules = { latency: { profile: 'constant', us: 30_000 } } as const;

export const twoClients: Scenario = {
  name: 'copies',
  title: 'Two copies',
  summary: 'Alice writes to her copy and Bob reads from his.',
  protocol: 'copies',
  seed: 1,
  nodes: [
    { id: alice, role: 'client' },
    { id: aliceReplica, role: 'copy' },
    { id: bob, role: 'client' },
    { id: bobReplica, role: 'copy' },
  ],
  links: [
    { between: [alice, aliceReplica], rules },
    { between: [bob, bobReplica], rules },
  ],
  workload: [
    { at: 100_000, node: alice, op: { f: 'write', value: 1 } },
    { at: 300_000, node: bob, op: { f: 'read', value: null } },
  ],
  stop: { atUs: 2_000_000 },
  playbackUsPerSecond: 200_000,
  knobs: [],
  actions: [],
};
