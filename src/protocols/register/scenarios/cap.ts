/** An account of 100 on three replicas, with two clients that each withdraw 60. */

import {
  bothWays,
  choice,
  constantLatency,
  cut,
  defineScenario,
  durationOf,
  latency,
  link,
  ms,
  param,
  range,
  second,
  slider,
  timedFault,
} from '#/engine/scenario/builders';

/** The links that isolate B and Bob. */
export const partitionLinks = [...bothWays('A', 'B'), ...bothWays('B', 'C')];
/** Withdraws 60 if the balance is 100. */
export const withdrawal = { f: 'cas', value: [100, 40] };

const clientLink = constantLatency(30 * ms);
const replicaLink = constantLatency(50 * ms);

export default defineScenario({
  protocol: 'bank',
  name: 'cap',
  title: 'One account, two cash machines',
  summary:
    'Three replicas, A, B and C, each keep a copy of an account with $100 in it. Alice takes out $60 through A. 110 ms later Bob takes out $60 through B. Messages between replicas take 50 ms, but B is cut off from A and C for the whole run.',
  seed: 1,
  scene: 'account',
  playbackUsPerSecond: 42 * ms,
  nodes: [
    { id: 'alice', role: 'client', label: 'Alice' },
    { id: 'A', role: 'replica' },
    { id: 'C', role: 'replica' },
    { id: 'B', role: 'replica' },
    { id: 'bob', role: 'client', label: 'Bob' },
  ],
  links: [
    link('alice', 'A', clientLink),
    link('A', 'C', replicaLink),
    link('A', 'B', replicaLink),
    link('C', 'B', replicaLink),
    link('B', 'bob', clientLink),
  ],
  params: { peerTimeoutUs: 220_000, timeoutUs: 800_000, resendUs: 600_000 },
  workload: [
    { id: 'alice-withdraws', at: 10 * ms, node: 'alice', op: withdrawal },
    { id: 'bob-withdraws', at: 120 * ms, node: 'bob', op: withdrawal },
  ],
  script: [timedFault('cut', 15 * ms, 2 * second, cut(partitionLinks))],
  stop: { atUs: 2 * second },
  knobs: [
    slider('cut', 'Partition lasts', durationOf('cut'), range(0, 2, 0.1, 's'), {
      help: 'How long B can’t reach A and C.',
      default: 2,
    }),
    slider(
      'latency',
      'Delay between servers',
      latency([...partitionLinks, ...bothWays('A', 'C')]),
      range(5, 200, 5, 'ms'),
      {
        help: 'How long a message between two replicas takes.',
        default: 50,
      },
    ),
    choice('policy', 'Who approves?', param('policy'), {
      options: {
        available: 'Any replica',
        paxos: 'Any 2 of 3',
        unanimous: 'All 3',
        majority: 'A + one more',
      },
      default: 'available',
    }),
    slider('peer-timeout', 'Replica timeout', param('peerTimeoutUs'), range(20, 1000, 20, 'ms'), {
      help: 'How long a replica waits for a majority. It waits twice as long for A.',
      default: 220,
    }),
  ],
  primaryKnobs: ['cut', 'policy'],
  actions: [
    {
      id: 'take-a',
      label: 'Alice takes out $60',
      command: { verb: 'invoke', node: 'alice', op: withdrawal },
    },
    { id: 'take-b', label: 'Bob takes out $60', command: { verb: 'invoke', node: 'bob', op: withdrawal } },
  ],
  faultDefaults: { atUs: 15 * ms, downtimeUs: 100 * ms, delayUs: 70 * ms },
  explore: {
    depth: 80,
    states: 400_000,
    // Disables timeouts and resends, so a call that is unanswered at the end stays unanswered forever.
    params: { timeoutUs: 0, peerTimeoutUs: 0, resendUs: 0 },
  },
});
