/** Two proposers book the same seat for different people, with three acceptors. */

import {
  bothWays,
  choice,
  constantLatency,
  crash,
  defineScenario,
  latency,
  loss,
  ms,
  param,
  range,
  second,
  slider,
  startOf,
  timedFault,
  toggle,
} from '#/engine/scenario/builders';

const proposers = ['ann', 'bob'];
const acceptors = ['S1', 'S2', 'S3'];
const pairs = proposers.flatMap((a) => acceptors.map((b) => [a, b] as const));
const allLinks = pairs.flatMap(([a, b]) => bothWays(a, b));

export default defineScenario({
  protocol: 'paxos',
  name: 'paxos-crash',
  title: 'Two bookings for one seat',
  summary:
    'Ann’s server and Bob’s server both want seat 12A. Three acceptors, S1, S2 and S3, store whose seat it is. A server first asks them for promises, then asks them to accept a name, and two of three must agree each time. Messages take 50 ms, and so does a write to disk. Ann’s server crashes after 260 ms.',
  seed: 34,
  scene: 'seat',
  playbackUsPerSecond: 80 * ms,
  nodes: [
    { id: 'ann', role: 'proposer', label: 'Ann' },
    { id: 'S1', role: 'acceptor' },
    { id: 'S2', role: 'acceptor' },
    { id: 'S3', role: 'acceptor' },
    { id: 'bob', role: 'proposer', label: 'Bob' },
  ],
  links: pairs.map((between) => ({ between, rules: constantLatency(50 * ms) })),
  workload: [
    { id: 'ann-books', at: 0, node: 'ann', op: { f: 'book', value: 'Ann' } },
    { id: 'bob-books', at: 400 * ms, node: 'bob', op: { f: 'book', value: 'Bob' } },
  ],
  script: [timedFault('crash', 260 * ms, 60 * second, crash('ann'))],
  stop: { atUs: 10 * second },
  primaryKnobs: ['loss', 'bob-starts', 'prepare'],
  knobs: [
    choice('prepare', 'Prepare phase', param('mutant'), {
      options: { none: 'yes', 'skips-prepare': 'no' },
      help: 'Without it, a proposer sends its accept request at once, with its own value.',
      default: 'none',
    }),
    toggle(
      'crashes',
      'Ann’s server crashes',
      { scripted: 'crash', adjusts: 'length', scale: 60_000_000 },
      {
        help: 'Ann’s server crashes after 260 ms, just before the acceptors’ answers arrive.',
        default: true,
        healthy: false,
      },
    ),
    slider('bob-starts', 'Bob starts after', startOf('bob-books'), range(0, 500, 10, 'ms'), {
      help: 'How long after Ann’s server Bob’s server begins.',
      default: 400,
    }),
    slider('backoff', 'Random backoff', param('backoffUs'), range(0, 500, 50, 'ms'), {
      help: 'A proposer that is rejected waits for a random time, at most this long, before it tries again.',
      default: 0,
    }),
    slider('latency', 'Network delay', latency(allLinks), range(5, 200, 5, 'ms'), {
      default: 50,
    }),
    slider('loss', 'Messages lost', loss(allLinks), range(0, 100, 5, '%'), { default: 0 }),
  ],
  faultDefaults: { atUs: 120 * ms, downtimeUs: 200 * ms, delayUs: 500 * ms },
  explore: {
    // Explores every schedule of three ballots, with messages delayed, duplicated or lost.
    redelivers: true,
    depth: 100,
    states: 2_000_000,
    params: { diskWriteUs: 0, sendsRejections: false, sendsAccepted: false, maxBallot: 3 },
  },
});
