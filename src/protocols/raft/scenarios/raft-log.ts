/**
 * Five servers and two clients. Latency is constant to make runs predictable; with this seed, S1 campaigns
 * first. S4 and S5 miss Alice's write, S1 crashes just after answering her, and S4 campaigns next.
 */

import {
  bothWays,
  choice,
  constantLatency,
  crash,
  cut,
  defineScenario,
  durationOf,
  latency,
  loss,
  ms,
  param,
  range,
  slider,
  timedFault,
} from '#/engine/scenario/builders';

const servers = ['S1', 'S2', 'S3', 'S4', 'S5'];
const clients = ['alice', 'bob'];
const pairs = [
  ...servers.flatMap((a, i) => servers.slice(i + 1).map((b): [string, string] => [a, b])),
  ...clients.flatMap((client) => servers.map((id): [string, string] => [client, id])),
];
const allLinks = pairs.flatMap(([a, b]) => bothWays(a, b));

export default defineScenario({
  protocol: 'raft',
  scene: 'log',
  playbackUsPerSecond: 16 * ms,
  name: 'raft-log',
  title: 'Five servers, one log',
  summary:
    'Five servers keep one value, which is 0 at first. They elect a leader. The leader writes each request to its log, sends it to the others, and answers when three of the five have stored it. Alice writes “pizza”, S4 and S5 miss it, and S1 crashes. Later Bob reads the value. Each message takes 10 ms.',
  seed: 709,
  nodes: [
    { id: 'S1', role: 'server' },
    { id: 'S2', role: 'server' },
    { id: 'S3', role: 'server' },
    { id: 'S4', role: 'server' },
    { id: 'S5', role: 'server' },
    { id: 'alice', role: 'client', label: 'Alice' },
    { id: 'bob', role: 'client', label: 'Bob' },
  ],
  links: pairs.map((between) => ({ between, rules: constantLatency(10 * ms) })),
  // A retry would bring back the uncommitted write that the lesson makes disappear.
  params: { electionMinUs: 150_000, electionMaxUs: 300_000, retriesWrites: false, timeoutUs: 700_000 },
  durable: { alice: { home: 'S1' }, bob: { home: 'S3' } },
  workload: [
    { id: 'alice-writes', at: 400 * ms, node: 'alice', op: { f: 'write', value: 'pizza' } },
    { id: 'bob-reads', at: 1100 * ms, node: 'bob', op: { f: 'read' } },
  ],
  script: [
    timedFault('cut', 395 * ms, 50 * ms, cut(['S4', 'S5'].map((to) => ({ from: 'S1', to })))),
    timedFault('crash', 445 * ms, 3000 * ms, crash('S1')),
  ],
  stop: { atUs: 2500 * ms },
  knobs: [
    choice('voters', 'Voters compare logs', param('mutant'), {
      options: { none: 'yes', 'votes-for-any-log': 'no' },
      help: 'In Raft, a server refuses a candidate whose log is older than its own.',
      default: 'none',
    }),
    slider('down', 'S1 is down for', durationOf('crash'), range(0, 3000, 100, 'ms'), {
      default: 3000,
      healthy: 0,
    }),
    slider('loss', 'Messages lost', loss(allLinks), range(0, 100, 5, '%'), { default: 0, healthy: 0 }),
    slider('cut', 'S4 and S5 can’t hear S1 for', durationOf('cut'), range(0, 1000, 50, 'ms'), {
      default: 50,
      healthy: 0,
    }),
    slider('latency', 'Network delay', latency(allLinks), range(5, 200, 5, 'ms'), {
      help: 'How long each message takes.',
      default: 10,
    }),
    slider('election-min', 'Min. election timeout', param('electionMinUs'), range(20, 300, 10, 'ms'), {
      help: 'The shortest time after which a server that hears from no leader asks for votes.',
      default: 150,
    }),
    slider('election-max', 'Max. election timeout', param('electionMaxUs'), range(300, 1000, 10, 'ms'), {
      help: 'Each server draws a timeout between the two, and a new one for each election.',
      default: 300,
    }),
    slider('heartbeat', 'Heartbeat interval', param('heartbeatUs'), range(10, 500, 10, 'ms'), {
      default: 50,
    }),
    slider('timeout', 'Client timeout', param('timeoutUs'), range(100, 4000, 100, 'ms'), {
      default: 700,
    }),
  ],
  primaryKnobs: ['down', 'loss', 'voters'],
  actions: [],
  tryStartUs: 394 * ms,
  faultDefaults: { atUs: 445 * ms, downtimeUs: 500 * ms, delayUs: 200 * ms },
  checks: ['election safety', 'log matching'],
});
