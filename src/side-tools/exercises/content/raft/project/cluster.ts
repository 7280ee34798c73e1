/** The nodes, calls and outputs that the stages of the Raft project share. */

import { between, type Exercise, type PlannedCall, range } from '../../../model/author';

export const SERVERS = ['a', 'b', 'c'];
export const CLIENTS = ['x', 'y'];

export type Win = { term: number };
export type Applied = { index: number; client: string; seq: number };
export type Operands = { key: string; value?: string };

export const getPeers = (id: string) => SERVERS.filter((other) => other !== id);
/** Returns the links between a server and the other servers. */
export const isolate = (id: string) => between([id], getPeers(id));

/** Heartbeats make every run long. The work limit is about three times what the chatty `right-async.js` needs. */
const LIMITS = {
  workLimit: 10_000_000,
  shrinkLimits: { events: 50_000, recoveryMs: 6000 },
} satisfies Partial<Exercise>;

/** The three servers alone. */
export const ELECTION_CLUSTER = {
  nodes: SERVERS.map((id) => ({ id, label: id.toUpperCase(), icon: 'server' })),
  handlers: [],
  ...LIMITS,
  outputs: {
    leaders: {
      nodes: SERVERS,
      label: 'Elections won',
      format: ({ term }: Win) => `term ${term}`,
      writer: {
        method: 'add',
        shape: { term: 'number' },
        description: 'Call it once when this server wins an election.',
      },
    },
  },
} satisfies Partial<Exercise>;

/** The servers with Faultline's two clients. */
export const STORE_CLUSTER = {
  ...LIMITS,
  nodes: [
    ...ELECTION_CLUSTER.nodes,
    ...CLIENTS.map((id) => ({
      id,
      label: id.toUpperCase(),
      icon: 'browser' as const,
      service: {},
      isClient: true,
    })),
  ],
  links: SERVERS.flatMap((id, i) => [...SERVERS.slice(i + 1), ...CLIENTS].map((to) => [id, to] as const)),
  handlers: [
    {
      usage: "node.on('request', ({ client, seq, op, key, value }) => …)",
      description:
        'Sent by a client. Return `{ ok: true, value }`, or a promise of it, once the command is done. Return `{ ok: false, leader }` to send the client to another server.',
    },
  ],
  outputs: {
    ...ELECTION_CLUSTER.outputs,
    applied: {
      nodes: SERVERS,
      label: 'Applied',
      format: ({ index, client, seq }: Applied) => `${index}: ${client} seq ${seq}`,
      writer: {
        method: 'add',
        shape: { index: 'number', client: 'string', seq: 'number' },
        description:
          'Call it on every server for each committed entry that holds a command, in log order. `index` is the entry’s place in the log.',
      },
    },
  },
  history: { object: 'kv', initial: '' },
} satisfies Partial<Exercise>;

const getClient = (i: number) => CLIENTS[i % CLIENTS.length] as string;
/** Each write has a letter of its own, so a value shows which writes made it. */
const getLetter = (i: number) => String.fromCharCode('C'.charCodeAt(0) + i);

/** Each key is written once, so a retry that is applied twice does no harm. */
export const WRITE_ONCE_CALLS = {
  calls: [
    [800, 'x', 'put', { key: 'k1', value: 'A' }],
    [1100, 'y', 'get', { key: 'k1' }],
    [1400, 'x', 'put', { key: 'k2', value: 'B' }],
    [1400, 'y', 'put', { key: 'k3', value: 'C' }],
    [1900, 'x', 'get', { key: 'k3' }],
    [2200, 'y', 'get', { key: 'k2' }],
  ],
  extraCalls: range(8).flatMap((i) => [
    [getClient(i), 'put', { key: `k${3 + i}`, value: getLetter(i) }] as const,
    [getClient(i + 1), 'get', { key: `k${3 + i}` }] as const,
  ]),
} satisfies Partial<Exercise>;

/** Both clients change the same key again and again. */
export const SHARED_KEY_CALLS = {
  calls: [
    [800, 'x', 'put', { key: 'k', value: 'A' }],
    [1100, 'y', 'get', { key: 'k' }],
    [1400, 'x', 'append', { key: 'k', value: 'B' }],
    [1400, 'y', 'append', { key: 'k', value: 'C' }],
    [1900, 'x', 'get', { key: 'k' }],
    [2200, 'y', 'get', { key: 'm' }],
  ],
  extraCalls: range(10).flatMap((i) => {
    const key = i === 7 ? 'm' : 'k';
    return [
      [getClient(i), i % 5 === 0 ? 'put' : 'append', { key, value: getLetter(i) }] as const,
      [getClient(i + 1), 'get', { key }] as const,
    ];
  }),
} satisfies Partial<Exercise>;

/** One write, and then a stretch in which nothing but reads happens. */
export const READ_ONLY_STRETCH: readonly PlannedCall[] = [
  [800, 'x', 'put', { key: 'k', value: 'A' }],
  ...range(6).map((i): PlannedCall => [1500 + 300 * i, 'y', 'get', { key: 'k' }]),
];
