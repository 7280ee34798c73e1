/** Two proposers book one seat for different people. Ann's crashes, and Bob's finishes her booking. */

import {
  adapt,
  bothWays,
  crash,
  cut,
  delay,
  drop,
  inFlight,
  lose,
  message,
  ms,
  range,
  type ScriptItem,
  second,
  type Variant,
} from '#/course/author';
import paxos from '#/protocols/paxos/scenarios/paxos-crash';

const scenario = adapt(paxos, { name: 'paxos', title: 'One seat, two customers' });
export default scenario;

export const workload = [
  { id: 'ann-books', at: 0, node: 'ann', op: { f: 'book', value: 'Ann' } },
  { id: 'bob-books', at: 0, node: 'bob', op: { f: 'book', value: 'Bob' } },
];

/** Bob starts just as Ann finishes, and disks take no time. */
export const backToBack = adapt(scenario, {
  summary:
    'Ann and then Bob try to book one seat. Each asks three acceptors what they have, and then sends them a name.',
  workload: workload.map((call, i) => ({ ...call, at: i * 200 * ms })),
  script: [],
  params: { diskWriteUs: 0 },
  knobs: scenario.knobs
    .filter(({ id }) => id === 'latency')
    .map((knob) => ({ ...knob, kind: range(50, 150, 20, 'ms') })),
  primaryKnobs: ['latency'],
  stop: { atUs: 2 * second },
  playbackUsPerSecond: 60 * ms,
  faultDefaults: { atUs: 120 * ms, downtimeUs: 200 * ms, delayUs: 50 * ms },
});

/** Cuts the link in both directions from the start. */
const disconnect = (server: string, acceptor: string): ScriptItem => ({
  at: 0,
  command: cut(bothWays(server, acceptor)),
});
/** Drops the accept messages from Ann's server to the given acceptors. */
const dropAccepts = (...acceptors: string[]): ScriptItem[] =>
  acceptors.map((to) => ({ at: 170 * ms, command: drop(message('ann', to, 'accept')) }));
const crashNode = (node: string): ScriptItem => ({ at: 300 * ms, command: crash(node) });

/** Real Paxos, in which Ann's server crashes just before it learns that its value is chosen. */
const withCrash = (...script: ScriptItem[]): Variant => ({ script });

export const crashed: Variant = {};
export const faultFree: Variant = { knobs: { crashes: false } };
export const withoutPrepare: Variant = { knobs: { prepare: 'skips-prepare', crashes: false } };
export const withoutMajority: Variant = { ...withoutPrepare, script: [crashNode('S1'), crashNode('S2')] };

/** Only S1 accepts “Ann”, and it misses Bob's prepare but gets his accept. */
export const unseenValue = withCrash(...dropAccepts('S2', 'S3'), lose(message('bob', 'S1', 'prepare')));

/** Bob's server reaches only S1 and S2, so it can't know what S3 has accepted. */
const withS3Unreachable = (...serversMissingAccept: string[]): Variant =>
  withCrash(disconnect('bob', 'S3'), ...dropAccepts(...serversMissingAccept));
export const twoStored = withS3Unreachable('S1');
export const oneStored = withS3Unreachable('S1', 'S3');
export const annAcknowledged: Variant = { ...withS3Unreachable('S1'), ...faultFree };

/** Bob's prepare reaches the acceptors just before Ann's accept, and neither waits before a retry. */
export const duel: Variant = { knobs: { crashes: false, latency: 100, 'bob-starts': 220 } };
export const duelWithCrash = (node: string): Variant => ({
  ...duel,
  script: [{ at: 400 * ms, command: crash(node) }],
});

/** Ann's accept reaches S1 at 250 ms, S2 at 450 ms and S3 at 650 ms. Bob can't reach S2. */
export const withBobsPrepare = (atMs: number): Variant => ({
  knobs: { 'bob-starts': atMs - 50 },
  params: { diskWriteUs: 0 },
  script: [
    disconnect('bob', 'S2'),
    ...['S1', 'S2', 'S3'].map((to, i) => inFlight(delay(message('ann', to, 'accept'), (100 + 200 * i) * ms))),
  ],
});
