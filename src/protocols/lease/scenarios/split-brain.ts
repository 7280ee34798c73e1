/** Three servers with a copy of the last table each. A partition leaves a leader and a guest on each side. */

import {
  bothWays,
  constantLatency,
  cut,
  defineScenario,
  durationOf,
  link,
  ms,
  param,
  range,
  second,
  slider,
  timedFault,
  toggle,
} from '#/engine/scenario/builders';

const pairs = [
  ['A', 'B'],
  ['A', 'C'],
  ['B', 'C'],
  ['nora', 'A'],
  ['bob', 'B'],
] as const;

export default defineScenario({
  protocol: 'lease',
  spec: 'replicas',
  name: 'split-brain',
  title: 'The last table, and a partition',
  summary:
    'Three servers each keep a copy of a restaurant’s last table, and A leads. The network cuts server A off for 3.5 s, so B takes over. Nora asks A for the table, and Bob asks B. Messages take 300 ms.',
  seed: 1,
  scene: 'replicas',
  playbackUsPerSecond: 500 * ms,
  nodes: [
    { id: 'nora', role: 'guest', label: 'Nora' },
    { id: 'A', role: 'replica' },
    { id: 'B', role: 'replica' },
    { id: 'C', role: 'replica' },
    { id: 'bob', role: 'guest', label: 'Bob' },
  ],
  links: pairs.map(([a, b]) => link(a, b, constantLatency(300 * ms))),
  durable: { nora: { home: 'A' }, bob: { home: 'B' } },
  workload: [
    { id: 'nora-books', at: 2500 * ms, node: 'nora', op: { f: 'book', value: 'Nora' } },
    { id: 'bob-books', at: 3200 * ms, node: 'bob', op: { f: 'book', value: 'Bob' } },
  ],
  script: [timedFault('partition', second, 3500 * ms, cut(bothWays('A', 'B', 'C')))],
  stop: { atUs: 7 * second },
  faultDefaults: { atUs: 1500 * ms, downtimeUs: 2 * second, delayUs: second },
  primaryKnobs: ['partition', 'takeover', 'majority'],
  knobs: [
    slider('partition', 'A is cut off for', durationOf('partition'), range(0, 5, 0.5, 's'), {
      default: 3.5,
      healthy: 0,
    }),
    slider('takeover', 'Take over after', param('takeoverUs'), range(0.5, 5, 0.5, 's'), {
      help: 'How long B waits for a heartbeat before it takes over. The others wait longer.',
      default: 1,
    }),
    toggle('majority', 'Need a majority', param('needsMajority'), {
      help: 'A takeover and a booking each need two of the three servers.',
      default: false,
    }),
  ],
  actions: [],
  checks: [{ property: 'the table is booked at most once', only: { param: 'needsMajority', is: true } }],
});
