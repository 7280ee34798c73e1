/** The servers of `split-brain` on a healthy network, with separate rules for takeovers and bookings. */

import {
  bothWays,
  constantLatency,
  defineScenario,
  loss,
  ms,
  param,
  range,
  second,
  slider,
  toggle,
} from '#/engine/scenario/builders';
import splitBrain from './split-brain';

/** Just after the first heartbeats have arrived. */
export const FAULT_START_US = 410 * ms;

export default defineScenario({
  ...splitBrain,
  name: 'three-copies',
  title: 'The last table, and three copies',
  summary:
    'Three servers each keep a copy of a restaurant’s last table, and A leads. Nora asks A for the table, and Bob asks B. Messages take 400 ms.',
  links: splitBrain.links.map(({ between }) => ({ between, rules: constantLatency(400 * ms) })),
  workload: [
    { id: 'nora-books', at: 1700 * ms, node: 'nora', op: { f: 'book', value: 'Nora' } },
    { id: 'bob-books', at: 2500 * ms, node: 'bob', op: { f: 'book', value: 'Bob' } },
  ],
  // With this seed, more loss never turns a double booking back into a single one.
  seed: 11,
  // Long enough for a request that is forwarded, and then copied.
  params: { timeoutUs: 2500 * ms },
  playbackUsPerSecond: 550 * ms,
  script: [],
  stop: { atUs: 5050 * ms },
  tryStartUs: FAULT_START_US,
  compressIdleTime: false,
  faultDefaults: { atUs: FAULT_START_US, downtimeUs: 2 * second, delayUs: second },
  primaryKnobs: ['loss', 'takeover', 'vote', 'copies'],
  knobs: [
    slider(
      'loss',
      'Loss between servers',
      loss([...bothWays('A', 'B', 'C'), ...bothWays('B', 'C')]),
      range(0, 100, 10, '%'),
      { default: 0, healthy: 0 },
    ),
    slider('takeover', 'Take over after', param('takeoverUs'), range(1, 60, 1, 's'), {
      help: 'How long B waits for a heartbeat before it takes over. The others wait longer.',
      default: 1,
    }),
    toggle('vote', 'Vote on a takeover', param('needsMajority'), {
      help: 'A takeover needs two of the three servers.',
      default: false,
    }),
    slider('copies', 'Copies per booking', param('writeQuorum'), range(1, 3, 1), {
      help: 'How many servers must store a booking before the leader confirms it.',
      default: 1,
    }),
  ],
  checks: [{ property: 'the table is booked at most once', only: { param: 'writeQuorum', is: 2 } }],
});
