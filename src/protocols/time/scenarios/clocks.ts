/**
 * A lamp's state on two replicas with independent clocks. Ann's calls alternate between A and B, as through a
 * load balancer. Latencies are constant to make runs predictable.
 */

import {
  bothWays,
  clockOffsetOf,
  constantLatency,
  defineScenario,
  latency,
  link,
  ms,
  param,
  range,
  second,
  slider,
  toggle,
} from '#/engine/scenario/builders';

const write = (value: string) => ({ f: 'write', value });
const TURN_ON_AT_US = 400_000;
const skewRange = { unit: 'ms', min: -300, max: 300, step: 10 } as const;

export default defineScenario({
  protocol: 'clock-store',
  name: 'clocks',
  title: 'One lamp, two clocks',
  summary:
    'Two replicas, A and B, store whether a lamp is on. Each gives a write the time of its own clock, and of two writes keeps the one with the later timestamp. B’s clock is 100 ms slow. Ann turns the lamp on at A, and 60 ms later off at B.',
  seed: 17,
  scene: 'lamp',
  playbackUsPerSecond: 22 * ms,
  tryStartUs: 394 * ms,
  nodes: [
    { id: 'ann', role: 'client', label: 'Ann' },
    { id: 'A', role: 'replica' },
    { id: 'B', role: 'replica' },
  ],
  links: [
    link('ann', 'A', constantLatency(20_000)),
    link('ann', 'B', constantLatency(20_000)),
    link('A', 'B', constantLatency(40_000)),
  ],
  params: { gossipUs: second, timeoutUs: 2_000_000 },
  durable: { ann: { home: 'A' } },
  workload: [
    { id: 'ann-turns-it-on', at: TURN_ON_AT_US, node: 'ann', op: write('on') },
    { id: 'ann-turns-it-off', at: TURN_ON_AT_US + 60_000, node: 'ann', op: write('off') },
  ],
  stop: { atUs: 10 * second },
  faultDefaults: { atUs: 450 * ms, downtimeUs: 100 * ms, delayUs: 60 * ms },
  knobs: [
    slider('b-clock', 'B’s clock', clockOffsetOf('B'), skewRange, {
      help: 'How far it is off. Below zero it is slow, above zero it is fast.',
      default: -100,
    }),
    slider('a-clock', 'A’s clock', clockOffsetOf('A'), skewRange, {
      help: 'How far it is off. Below zero it is slow, above zero it is fast.',
      default: 0,
    }),
    slider(
      'gap',
      'Time between writes',
      {
        scripted: 'ann-turns-it-off',
        adjusts: 'start',
        fromUs: TURN_ON_AT_US,
      },
      range(50, 300, 10, 'ms'),
      { help: 'How long after “on” Ann turns the lamp off.', default: 60 },
    ),
    toggle('both-replicas', 'Ann uses both replicas', param('roundRobin'), {
      help: 'Her writes go to A and B in turn, as through a load balancer. Otherwise they all go to A.',
      default: true,
    }),
    slider('replication-delay', 'Replication delay', latency(bothWays('A', 'B')), range(5, 400, 5, 'ms'), {
      help: 'How long an update takes from one replica to the other.',
      default: 40,
    }),
  ],
  primaryKnobs: ['b-clock', 'a-clock', 'gap'],
  actions: [],
  spec: 'lamp',
});
