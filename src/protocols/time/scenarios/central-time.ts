/**
 * A shop saves an order at replica A. After the acknowledgement, billing saves the cancellation at replica B.
 * The dependency travels outside the store, and the replicas' clocks are skewed.
 */

import {
  bothWays,
  choice,
  constantLatency,
  defineScenario,
  latency,
  link,
  ms,
  param,
  range,
  second,
  slider,
} from '#/engine/scenario/builders';

const write = (value: string) => ({ f: 'write', value });

export default defineScenario({
  protocol: 'clock-store',
  kinds: { 'time request': { noun: 'timestamp?' }, time: { noun: 'timestamp' } },
  name: 'central-time',
  title: 'Ordered, then cancelled',
  summary:
    'A pizza shop keeps its orders on two servers, A and B. The shop saves “ordered” at A. When that is done, it asks the bank for the money. The bank refuses, and tells the shop’s billing service, which saves “cancelled” at B. A’s clock is 7 ms fast, B’s is 7 ms slow. They can also ask a timestamp server, T, which is 20 ms away.',
  seed: 21,
  scene: 'order',
  playbackUsPerSecond: 4_600,
  tryStartUs: 24 * ms,
  nodes: [
    { id: 'shop', role: 'client', label: 'Shop' },
    { id: 'A', role: 'replica' },
    { id: 'time', role: 'time', label: 'T' },
    { id: 'B', role: 'replica' },
    { id: 'bank', role: 'client', label: 'Billing' },
  ],
  links: [
    link('shop', 'A', constantLatency(3_000)),
    link('bank', 'B', constantLatency(3_000)),
    link('A', 'B', constantLatency(20_000)),
    link('A', 'time', constantLatency(20_000)),
    link('B', 'time', constantLatency(20_000)),
  ],
  params: { gossipUs: 500 * ms, timeoutUs: 500_000 },
  durable: { shop: { home: 'A' }, bank: { home: 'B' } },
  workload: [{ id: 'shop-orders', at: 25 * ms, node: 'shop', op: write('ordered') }],
  script: [
    {
      when: { type: 'completed', op: 'shop-orders', outcome: 'ok' },
      afterUs: ms,
      command: { verb: 'invoke', node: 'bank', op: write('cancelled') },
    },
  ],
  stop: { atUs: 3 * second },
  faultDefaults: { atUs: 30 * ms, downtimeUs: 20 * ms, delayUs: 10 * ms },
  knobs: [
    slider(
      'error',
      'Clock error',
      { clock: 'offset', node: 'A', and: [{ node: 'B', scale: -1000 }] },
      range(0, 30, 1, 'ms'),
      { help: 'Server A’s clock is fast by this much, and B’s clock is slow by as much.', default: 7 },
    ),
    slider('wait', 'Commit wait', param('commitWaitUs'), range(0, 100, 1, 'ms'), {
      help: 'How long a server waits before it stores a write and says “done”.',
      default: 0,
    }),
    choice('timestamps', 'Timestamps', param('timestamps'), {
      options: { 'wall clock': 'Wall clock', hybrid: 'Hybrid', oracle: 'Ask T' },
      help: 'Wall clock: from the server’s own clock. Hybrid: that, or more if it has heard of a later timestamp. Ask T: from the timestamp server.',
      default: 'wall clock',
    }),
    slider(
      'distance',
      'Delay to T',
      latency([...bothWays('A', 'time'), ...bothWays('B', 'time')]),
      range(1, 50, 1, 'ms'),
      {
        help: 'How long a message takes from a server to the timestamp server.',
        default: 20,
      },
    ),
    slider('replication-delay', 'Replication delay', latency(bothWays('A', 'B')), range(1, 100, 1, 'ms'), {
      help: 'How long an update takes from one server to the other.',
      default: 20,
    }),
  ],
  primaryKnobs: ['error', 'wait', 'timestamps'],
  actions: [],
  spec: 'order',
});
