/** Alice's pizza order on three Raft servers, for puzzles that play in time. */

import {
  adapt,
  bothWays,
  constantLatency,
  cut,
  durationOf,
  link,
  ms,
  range,
  slider,
  timedFault,
} from '#/engine/scenario/builders';
import { createDisk } from '../../scenario-builders';
import fiveServers from '../raft-log';

const nodes = fiveServers.nodes.filter(({ id }) => id !== 'S4' && id !== 'S5');
const connect = (node: string, ...others: string[]) =>
  others.map((other) => link(node, other, constantLatency(30 * ms)));
const orderAt = (at: number) => ({
  id: 'alice-writes',
  at,
  node: 'alice',
  op: { f: 'write', value: 'pizza' },
});

export const shop = adapt(fiveServers, {
  nodes: nodes.filter(({ id }) => id !== 'bob'),
  durable: { alice: { home: 'S1' } },
  title: 'Three servers, one log',
  summary:
    'Alice orders a pizza. The leader adds it to its log, and says “saved” once two of three servers have it.',
  scene: 'compact entry',
  // S1 has the shortest timeout, and S2 the longest.
  seed: 1447,
  links: [...connect('S1', 'S2', 'S3'), ...connect('S2', 'S3'), ...connect('alice', 'S1', 'S2', 'S3')],
  params: {
    electionMinUs: 150 * ms,
    electionMaxUs: 250 * ms,
    heartbeatUs: 60 * ms,
    retryUs: 0,
    timeoutUs: 0,
  },
  workload: [orderAt(320 * ms)],
  script: [timedFault('cut', 310 * ms, 300 * ms, cut(bothWays('S1', 'S3')))],
  knobs: [slider('cut', 'Add a short S1–S3 cut', durationOf('cut'), range(0, 300, 30, 'ms'), { default: 0 })],
  primaryKnobs: ['cut'],
  tryStartUs: 310 * ms,
  stop: { atUs: 700 * ms },
  playbackUsPerSecond: 45 * ms,
  faultDefaults: { atUs: 310 * ms, downtimeUs: 200 * ms, delayUs: 150 * ms },
});

/** S3 led term 1, and no other server got its three entries. S1 leads term 2. */
export const shopInSecondTerm = adapt(shop, {
  // S3 is the last to time out at first, and the first after its restart.
  seed: 441,
  params: { ...shop.params, electionMaxUs: 300 * ms },
  durable: {
    S1: createDisk(1, 'S3'),
    S2: createDisk(1, 'S3'),
    S3: createDisk(1, 'S3', 1, 1, 1),
    alice: { home: 'S1' },
  },
  tryStartUs: 443 * ms,
  stop: { atUs: 880 * ms },
});

/** Alice orders late enough for an election to end first. */
export const shopWithCook = adapt(shop, {
  // S2 times out before S3.
  seed: 431,
  nodes,
  links: [...shop.links, ...connect('bob', 'S1')],
  durable: { alice: { home: 'S2' }, bob: { home: 'S1', pinned: true } },
  workload: [orderAt(540 * ms), { id: 'bob-reads', at: 730 * ms, node: 'bob', op: { f: 'read' } }],
  stop: { atUs: 810 * ms },
  playbackUsPerSecond: 50 * ms,
});

/** Alice and Bob both ask S1 first, and try the next server if they get no answer. */
export const shopWithRetries = adapt(shop, {
  nodes,
  links: [...shop.links, ...connect('bob', 'S1', 'S2', 'S3')],
  params: { ...shop.params, retryUs: 250 * ms },
  durable: { alice: { home: 'S1' }, bob: { home: 'S1' } },
  workload: [orderAt(320 * ms), { id: 'bob-reads', at: 850 * ms, node: 'bob', op: { f: 'read' } }],
  stop: { atUs: 1600 * ms },
  playbackUsPerSecond: 50 * ms,
});
