/** Three friends edit a dinner plan on three phones that replicate every change. */

import {
  bothWays,
  choice,
  constantLatency,
  defineScenario,
  latency,
  link,
  loss,
  ms,
  param,
  range,
  second,
  slider,
} from '#/engine/scenario/builders';

export const choose = (value: string) => ({ f: 'choose', value });
export const FIRST_CHOICE_US = 20_000;

/** Longer than the slowest round trip that the slider allows, so that only a fault makes a phone resend. */
const RESEND_US = 650 * ms;

const clientLink = constantLatency(10 * ms);
const replicaLink = constantLatency(100 * ms);
const phoneLinks = [...bothWays('A', 'B'), ...bothWays('A', 'C'), ...bothWays('B', 'C')];

export default defineScenario({
  protocol: 'dinner-plan',
  name: 'vector-clocks',
  title: 'One dinner, three phones',
  summary:
    'Ann, Bob and Cem plan a dinner on their phones. Ann chooses pizza. 50 ms later Bob chooses sushi. A message from phone to phone takes 100 ms.',
  seed: 1,
  scene: 'phones',
  playbackUsPerSecond: 40 * ms,
  nodes: [
    { id: 'ann', role: 'client', label: 'Ann', host: 'A' },
    { id: 'A', role: 'replica', label: 'Ann’s phone' },
    { id: 'B', role: 'replica', label: 'Bob’s phone' },
    { id: 'bob', role: 'client', label: 'Bob', host: 'B' },
    { id: 'C', role: 'replica', label: 'Cem’s phone' },
    { id: 'cem', role: 'client', label: 'Cem', host: 'C' },
  ],
  links: [
    link('ann', 'A', clientLink),
    link('bob', 'B', clientLink),
    link('cem', 'C', clientLink),
    link('A', 'B', replicaLink),
    link('A', 'C', replicaLink),
    link('B', 'C', replicaLink),
  ],
  params: { policy: 'available', versions: 'one per replica', resendUs: RESEND_US, timeoutUs: 0 },
  workload: [
    { id: 'ann-chooses', at: FIRST_CHOICE_US, node: 'ann', op: choose('pizza') },
    { id: 'bob-chooses', at: FIRST_CHOICE_US + 50_000, node: 'bob', op: choose('sushi') },
  ],
  stop: { atUs: 2 * second },
  knobs: [
    slider(
      'gap',
      'Bob waits',
      { scripted: 'bob-chooses', adjusts: 'start', fromUs: FIRST_CHOICE_US },
      range(10, 300, 10, 'ms'),
      { help: 'How long after Ann Bob chooses.', default: 50 },
    ),
    slider('latency', 'Message delay', latency(phoneLinks), range(10, 300, 10, 'ms'), {
      help: 'How long a message from phone to phone takes.',
      default: 100,
    }),
    choice('version', 'Version of a plan', param('merge'), {
      options: { 'last writer wins': 'One number', siblings: 'One per phone' },
      help: 'What a phone compares to find out which plan is newer.',
      default: 'last writer wins',
    }),
    slider('lost', 'Messages lost', loss(phoneLinks), range(0, 100, 10, '%'), { default: 0 }),
  ],
  primaryKnobs: ['latency', 'version'],
  actions: [
    {
      id: 'cem',
      label: 'Cem chooses tacos',
      command: { verb: 'invoke', node: 'cem', op: choose('tacos') },
    },
  ],
  faultDefaults: { atUs: 50 * ms, downtimeUs: 100 * ms, delayUs: 100 * ms },
});
