/** A last-writer-wins store loses an acknowledged write because of clock skew. */

import {
  bothWays,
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
  toggle,
} from '#/engine/scenario/builders';

const write = (value: number) => ({ f: 'write', value });

export default {
  protocol: 'clock-store',
  name: 'clock-store',
  title: 'The last writer wins, by the clock',
  summary:
    'Two replicas, A and B, stamp each write with their own wall clock and keep the one with the larger stamp. B’s clock is 200 ms behind. Alice writes 1 at A, has it acknowledged, and writes 2 at B a tenth of a second later. Messages take 10 ms to a client and 40 between replicas.',
  seed: 17,
  nodes: [
    { id: 'A', role: 'replica' },
    { id: 'B', role: 'replica', offsetUs: -200_000 },
    { id: 'alice', role: 'client' },
    { id: 'bob', role: 'client' },
    { id: 'time', role: 'time', label: 'time server' },
  ],
  links: [
    link('alice', 'A'),
    link('alice', 'B'),
    link('bob', 'A'),
    link('bob', 'B'),
    link('A', 'B', constantLatency(40 * ms)),
    link('A', 'time'),
    link('B', 'time'),
  ],
  params: { roundRobin: true },
  durable: { alice: { home: 'A' }, bob: { home: 'B' } },
  workload: [
    { id: 'first-write', at: 1500 * ms, node: 'alice', op: write(1) },
    { id: 'second-write', at: 1600 * ms, node: 'alice', op: write(2) },
    { at: 1800 * ms, node: 'alice', op: { f: 'read' } },
    { at: 1800 * ms, node: 'bob', op: { f: 'read' } },
  ],
  stop: { atUs: 20 * second },
  playbackUsPerSecond: 100_000,
  knobs: [
    choice('timestamps', 'Writes are stamped by', param('timestamps'), {
      options: { 'wall clock': 'the wall clock', hybrid: 'a hybrid logical clock' },
      default: 'wall clock',
    }),
    choice('discipline', 'Clock sync', param('discipline'), {
      options: { off: 'off', watch: 'measure only', step: 'step', slew: 'slew', ntpd: 'step or slew' },
      default: 'off',
    }),
    slider('latency', 'Between the replicas', latency(bothWays('A', 'B')), range(0, 1000, 10, 'ms'), {
      default: 40,
    }),
    toggle('round-robin', 'Each call goes to the next replica', param('roundRobin'), { default: true }),
    slider('slew', 'Slew rate', param('slewPpm'), range(500, 100_000, 500, 'ppm'), {
      default: 500,
    }),
  ],
  actions: [
    {
      id: 'write',
      label: 'Alice writes 3',
      command: { verb: 'invoke', node: 'alice', op: write(3) },
    },
    { id: 'read', label: 'Bob reads', command: invoke('bob', 'read') },
    { id: 'right', label: 'Set B’s clock right', command: { verb: 'clock', node: 'B', offsetUs: 0 } },
    { id: 'behind', label: 'Step B back by 100 ms', command: { verb: 'clock', node: 'B', stepUs: -100_000 } },
  ],
  checks: ['replicas agree'],
} as const;
