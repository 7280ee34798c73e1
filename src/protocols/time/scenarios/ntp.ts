/** Two skewed clocks synchronize with a time server, one over a link with asymmetric latency. */

import {
  choice,
  constantLatency,
  invoke,
  latency,
  link,
  ms,
  param,
  range,
  second,
  slider,
} from '#/engine/scenario/builders';

const toServer = { from: 'A', to: 'time' };
const toNode = { from: 'time', to: 'A' };
const latencyRange = { unit: 'ms', min: 0, max: 400, step: 5 } as const;

export default {
  protocol: 'ntp',
  name: 'ntp',
  title: 'Two clocks and a time server',
  term: 'Clock synchronisation',
  summary:
    'Servers A and B ask a time server once a second and correct their clocks by the answer. At first A is 80 ms ahead and gains 200 parts per million, B is 120 ms behind and loses 150. From A to the server takes 60 ms, back takes 20; B’s way takes as long there as back.',
  seed: 17,
  scene: 'sync',
  nodes: [
    { id: 'time', role: 'time', label: 'time server' },
    { id: 'A', role: 'client', offsetUs: 80_000, driftPpm: 200 },
    {
      id: 'B',
      role: 'client',
      offsetUs: -120_000,
      driftPpm: -150,
    },
  ],
  links: [
    { between: ['A', 'time'], rules: constantLatency(60 * ms), back: constantLatency(20 * ms) },
    link('B', 'time', constantLatency(30 * ms)),
  ],
  // The measurement spans the arrival of A's first reply.
  workload: [{ at: 1060 * ms, node: 'A', op: { f: 'measure', value: 40 } }],
  stop: { atUs: 60 * second },
  playbackUsPerSecond: 100_000,
  clocks: true,
  knobs: [
    slider('request-delay', 'From A to the server', latency([toServer]), latencyRange, { default: 60 }),
    slider('reply-delay', 'From the server to A', latency([toNode]), latencyRange, { default: 20 }),
    choice('discipline', 'Clock sync', param('discipline'), {
      options: { off: 'off', watch: 'measure only', step: 'step', slew: 'slew', ntpd: 'step or slew' },
      default: 'step',
    }),
    slider('poll', 'Sync interval', param('pollUs'), range(200, 20_000, 200, 'ms'), { default: 1000 }),
    slider('slew', 'Slew rate', param('slewPpm'), range(500, 100_000, 500, 'ppm'), {
      default: 500,
    }),
    slider('work', 'The server takes', param('serverWorkUs'), range(0, 500, 10, 'ms'), {
      default: 0,
    }),
  ],
  actions: [
    { id: 'measure', label: 'A measures 40 ms', command: invoke('A', 'measure', 40) },
    { id: 'back', label: 'Step A back by 200 ms', command: { verb: 'clock', node: 'A', stepUs: -200_000 } },
    {
      id: 'leap',
      label: 'A leap second, stepped',
      command: { verb: 'clock', node: 'A', stepUs: -1_000_000 },
    },
    {
      id: 'smear',
      label: 'A leap second, smeared over ten',
      command: { verb: 'clock', node: 'A', slewUs: -1_000_000, slewPpm: 100_000 },
    },
  ],
  checks: ['no negative monotonic duration'],
} as const;
