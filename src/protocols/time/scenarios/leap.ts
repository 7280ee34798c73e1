/**
 * A leap second handled in two ways: A and the time server step back by one second, while B smears it by
 * slewing.
 */

import { constantLatency, link, ms, param, range, second, slider } from '#/engine/scenario/builders';

const LEAP_AT_US = 3_000_000;
/** Slews one second over ten seconds. */
const SMEAR_PPM = 100_000;
const measureOp = { f: 'measure', value: 40 };

export default {
  protocol: 'ntp',
  name: 'leap',
  title: 'A leap second, stepped and smeared',
  summary:
    'Three clocks are right until a leap second comes at 3 s. The time server and A step back by one second; B smears it over ten, going a tenth slower. Servers A and B measure 40 ms as it happens, and ask the server once a second what time it is, without doing anything about it. How far a clock is off is told against a time that does not leap.',
  seed: 17,
  scene: 'sync',
  nodes: [
    { id: 'time', role: 'time', label: 'time server' },
    { id: 'A', role: 'client' },
    { id: 'B', role: 'client' },
  ],
  links: [link('A', 'time', constantLatency(20 * ms)), link('B', 'time', constantLatency(20 * ms))],
  params: { discipline: 'watch' },
  workload: ['A', 'B'].map((node) => ({ at: LEAP_AT_US - 20_000, node, op: measureOp })),
  script: [
    { at: LEAP_AT_US, command: { verb: 'clock', node: 'time', stepUs: -1_000_000 } },
    { at: LEAP_AT_US, command: { verb: 'clock', node: 'A', stepUs: -1_000_000 } },
    { at: LEAP_AT_US, command: { verb: 'clock', node: 'B', slewUs: -1_000_000, slewPpm: SMEAR_PPM } },
  ],
  stop: { atUs: 20 * second },
  playbackUsPerSecond: 100_000,
  clocks: true,
  knobs: [slider('poll', 'Sync interval', param('pollUs'), range(200, 20_000, 200, 'ms'), { default: 1000 })],
  actions: [
    {
      id: 'measure-a',
      label: 'A measures 40 ms',
      command: { verb: 'invoke', node: 'A', op: measureOp },
    },
    { id: 'measure-b', label: 'B measures 40 ms', command: { verb: 'invoke', node: 'B', op: measureOp } },
  ],
  checks: ['no negative monotonic duration'],
} as const;
