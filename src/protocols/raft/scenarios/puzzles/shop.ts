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

const sushiAt = (at: number, node: string) => ({ id: 'sushi', at, node, op: { f: 'write', value: 'sushi' } });
const createOrder = (index: number, term: number, value: string, call = '') => ({
  index,
  term,
  f: 'write',
  value,
  call,
});
const createDisk = (currentTerm: number, ...log: ReturnType<typeof createOrder>[]) => ({
  'term and vote': { currentTerm, votedFor: '' },
  log,
});
const tacoAt = (index: number) => createOrder(index, 1, 'taco');

const shop = adapt(fiveServers, {
  nodes: nodes.filter(({ id }) => id !== 'bob'),
  durable: { alice: { home: 'S1' } },
  title: 'Three servers, one log',
  summary:
    'Alice orders a pizza. The leader adds it to its log, and says “saved” once two of three servers have it.',
  scene: 'long logs',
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
  knobs: [slider('cut', 'Cut S1–S3 for', durationOf('cut'), range(0, 300, 30, 'ms'), { default: 0 })],
  primaryKnobs: ['cut'],
  tryStartUs: 310 * ms,
  stop: { atUs: 700 * ms },
  playbackUsPerSecond: 45 * ms,
  faultDefaults: { atUs: 310 * ms, downtimeUs: 200 * ms, delayUs: 150 * ms },
});

/** Raj orders sushi after Alice, and asks S3 first. The logs hold nothing but orders. */
export const shopWithRaj = adapt(shop, {
  scene: 'shop',
  nodes: [...shop.nodes, { id: 'raj', role: 'client', label: 'Raj' }],
  links: [...shop.links, ...connect('raj', 'S1', 'S2', 'S3')],
  params: { ...shop.params, writesNoOp: false },
  durable: { alice: { home: 'S1' }, raj: { home: 'S3' } },
  workload: [orderAt(320 * ms), sushiAt(570 * ms, 'raj')],
  stop: { atUs: 760 * ms },
  playbackUsPerSecond: 50 * ms,
});

/** S1 took Alice's order in term 1, and S3 took Raj's in term 2. Neither was copied, and both customers still wait. */
export const shopWithRivals = adapt(shopWithRaj, {
  scene: 'entry',
  // S3 and S1 each time out twice before S2 does.
  seed: 743,
  params: { ...shop.params, writesNoOp: false, electionMaxUs: 600 * ms, heartbeatUs: 0, maxEntries: 1 },
  durable: {
    S1: createDisk(2, tacoAt(1), createOrder(2, 1, 'pizza', 'alice/1')),
    S2: createDisk(2, tacoAt(1)),
    S3: createDisk(2, tacoAt(1), createOrder(2, 2, 'sushi', 'raj/1')),
    raj: { home: 'S3' },
  },
  workload: [orderAt(0), sushiAt(0, 'raj')],
  stop: shop.stop,
});

/** S3 led term 1, and no other server got its three entries. S1 leads term 2, and saves two orders. */
export const shopInSecondTerm = adapt(shop, {
  scene: 'vote',
  nodes: shop.nodes.map((node) => (node.id === 'alice' ? { ...node, host: 'S1' } : node)),
  // S3 is the last to time out at first, and the first after its restart.
  seed: 441,
  params: { ...shop.params, writesNoOp: false, electionMaxUs: 300 * ms },
  durable: {
    S1: createDisk(1),
    S2: createDisk(1),
    S3: createDisk(1, ...[1, 2, 3].map(tacoAt)),
    alice: { home: 'S1' },
  },
  workload: [sushiAt(240 * ms, 'alice'), orderAt(380 * ms)],
  tryStartUs: 471 * ms,
  stop: { atUs: 725 * ms },
  playbackUsPerSecond: 50 * ms,
});

/** Alice orders late enough for an election to end first. */
export const shopWithCook = adapt(shop, {
  scene: 'cook',
  // S2 times out before S3.
  seed: 431,
  nodes,
  links: [...shop.links, ...connect('bob', 'S1')],
  durable: { alice: { home: 'S2' }, bob: { home: 'S1', pinned: true } },
  workload: [orderAt(540 * ms), { id: 'bob-reads', at: 730 * ms, node: 'bob', op: { f: 'read' } }],
  stop: { atUs: 810 * ms },
  playbackUsPerSecond: 50 * ms,
});
