/** A pizza chain replicates its price across three cities. Latencies are constant to make runs predictable. */

import {
  bothWays,
  constantLatency,
  defineScenario,
  invoke,
  latency,
  link,
  ms,
  param,
  range,
  second,
  slider,
} from '#/engine/scenario/builders';

const WRITE_AT_US = 10_000;

/** Longer than the slowest round trip that the slider allows, so that only a fault makes a replica resend. */
const RESEND_US = 1100 * ms;

const clientLink = constantLatency(10 * ms);

/** Reads the price shortly after the write completes. */
const readAfterWrite = (node: string) => ({
  when: { type: 'completed', op: 'leo-saves' } as const,
  afterUs: 20 * ms,
  command: invoke(node, 'read'),
});

export default defineScenario({
  protocol: 'price',
  name: 'pacelc',
  title: 'One price in three cities',
  summary:
    'A pizza chain keeps its price on replicas in Dublin, New York and Singapore. Leo, in Singapore, changes it from $10 to $12. 20 ms after it is saved, Bob looks at the price in Dublin, and Ann in New York.',
  seed: 1,
  scene: 'cities',
  playbackUsPerSecond: 45 * ms,
  nodes: [
    { id: 'ann', role: 'client', label: 'Ann', host: 'york' },
    { id: 'york', role: 'replica', label: 'New York' },
    { id: 'dublin', role: 'replica', label: 'Dublin' },
    { id: 'bob', role: 'client', label: 'Bob', host: 'dublin' },
    { id: 'singapore', role: 'replica', label: 'Singapore' },
    {
      id: 'leo',
      role: 'client',
      label: 'Leo',
      host: 'singapore',
    },
  ],
  links: [
    link('ann', 'york', clientLink),
    link('bob', 'dublin', clientLink),
    link('leo', 'singapore', clientLink),
    link('york', 'dublin', constantLatency(40 * ms)),
    link('dublin', 'singapore', constantLatency(90 * ms)),
    link('york', 'singapore', constantLatency(110 * ms)),
  ],
  params: { peerTimeoutUs: 0, timeoutUs: 0, resendUs: RESEND_US },
  workload: [{ id: 'leo-saves', at: WRITE_AT_US, node: 'leo', op: { f: 'write', value: '$12' } }],
  script: [readAfterWrite('bob'), readAfterWrite('ann')],
  stop: { atUs: 4 * second },
  knobs: [
    slider('write-quorum', 'Write quorum (W)', param('writeQuorum'), range(1, 3, 1), {
      help: 'How many replicas must have the new price before Leo hears “saved”.',
      default: 1,
    }),
    slider('read-quorum', 'Read quorum (R)', param('readQuorum'), range(1, 3, 1), {
      help: 'When a customer looks at the price, this many replicas must answer. The newest price counts.',
      default: 1,
    }),
    slider('link', 'Delay to New York', latency(bothWays('singapore', 'york')), range(110, 500, 10, 'ms'), {
      help: 'How long a message between Singapore and New York takes.',
      default: 110,
      healthy: 110,
    }),
  ],
  primaryKnobs: ['link', 'write-quorum', 'read-quorum'],
  actions: [{ id: 'ann', label: 'Ann looks again', command: invoke('ann', 'read') }],
  faultDefaults: { atUs: 25 * ms, downtimeUs: 100 * ms, delayUs: 200 * ms },
});
