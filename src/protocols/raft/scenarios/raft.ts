/**
 * Three servers and no clients, on a network that is slow enough to watch. With this seed, S1 wins term 1 and
 * crashes, S2 and S3 split the vote in term 2, S2 wins term 3, and S1 returns as a follower.
 */

import {
  bothWays,
  constantLatency,
  crash,
  defineScenario,
  durationOf,
  latency,
  link,
  loss,
  ms,
  param,
  range,
  second,
  slider,
  timedFault,
} from '#/engine/scenario/builders';
import { knobs } from '../scenario-builders';

const pairs = [
  ['S1', 'S2'],
  ['S1', 'S3'],
  ['S2', 'S3'],
] as const;
const allLinks = pairs.flatMap(([a, b]) => bothWays(a, b));

export default defineScenario({
  protocol: 'raft',
  spec: 'election',
  scene: 'election',
  name: 'raft',
  title: 'Three servers elect a leader',
  summary:
    'Three servers need one leader. Each waits for a random time between 1 and 2 s, and then asks the others for their votes. The first leader, S1, crashes after 2.5 s and is down for 3 s. Each message takes 150 ms.',
  seed: 15_642,
  nodes: [
    { id: 'S1', role: 'server' },
    { id: 'S2', role: 'server' },
    { id: 'S3', role: 'server' },
  ],
  links: pairs.map(([a, b]) => link(a, b, constantLatency(150 * ms))),
  params: { electionMinUs: second, heartbeatUs: 400 * ms },
  script: [timedFault('crash', 2500 * ms, 3 * second, crash('S1'))],
  stop: { atUs: 9 * second },
  gracePeriodUs: 6 * second,
  playbackUsPerSecond: 240 * ms,
  knobs: [
    slider('down', 'S1 is down for', durationOf('crash'), range(0, 8, 1, 's'), { default: 3, healthy: 0 }),
    slider('election-max', 'Longest timeout', param('electionMaxUs'), range(1000, 2000, 100, 'ms'), {
      help: 'Each server draws its election timeout at random, between 1,000 ms and this.',
      default: 2000,
    }),
    slider('loss', 'Messages lost', loss(allLinks), range(0, 100, 5, '%'), { default: 0, healthy: 0 }),
    slider('latency', 'Network delay', latency(allLinks), range(10, 1000, 10, 'ms'), {
      help: 'How long each message takes.',
      default: 150,
    }),
    knobs.preVote,
    knobs.checkQuorum,
  ],
  primaryKnobs: ['loss', 'latency', 'election-max'],
  kinds: {
    AppendEntries: { noun: 'heartbeat', text: 'heartbeat' },
    Appended: { noun: 'reply to a heartbeat', text: 'reply' },
  },
  actions: [],
  faultDefaults: { atUs: 2 * second, downtimeUs: 3 * second, delayUs: 500 * ms },
  checks: ['election safety'],
});
