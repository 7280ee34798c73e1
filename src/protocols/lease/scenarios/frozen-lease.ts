/**
 * Leases and fencing tokens. Two servers compete to book a restaurant's last table. The lock holder pauses
 * until its lease has expired, and the other takes over.
 */

import {
  choice,
  constantLatency,
  defineScenario,
  durationOf,
  link,
  ms,
  param,
  pause,
  range,
  second,
  slider,
  timedFault,
  toggle,
} from '#/engine/scenario/builders';

const createBooking = (id: string, at: number, node: string, value: string) =>
  ({ id, at, node, op: { f: 'book', value } }) as const;
const linkRules = constantLatency(5 * ms);

export default defineScenario({
  protocol: 'lease',
  name: 'frozen-lease',
  term: 'Leases and fencing tokens',
  title: 'The last table, and two servers',
  summary:
    'Server A gets the lock for 3 s, and reads that the last table is free. Then it freezes for 5 s. The lock service gives the lock to server B, which books the table for Bob. Server A wakes up, and books the table for Nora. Messages take 5 ms.',
  seed: 1,
  scene: 'lock',
  playbackUsPerSecond: 8 * ms,
  nodes: [
    { id: 'lock', role: 'lock service', label: 'Lock' },
    { id: 'A', role: 'server' },
    { id: 'B', role: 'server' },
    { id: 'storage', role: 'storage', label: 'Storage' },
  ],
  links: ['A', 'B'].flatMap((server) => [
    link('lock', server, linkRules),
    link(server, 'storage', linkRules),
  ]),
  workload: [
    createBooking('nora-books', 500_000, 'A', 'Nora'),
    createBooking('bob-books', 1_000_000, 'B', 'Bob'),
  ],
  script: [timedFault('freeze', 600 * ms, 5 * second, pause('A'))],
  stop: { atUs: 30 * second },
  faultDefaults: { atUs: 550 * ms, downtimeUs: 2 * second, delayUs: 2 * second },
  primaryKnobs: ['freeze', 'checks'],
  knobs: [
    slider('lease', 'Lease', param('leaseUs'), range(1, 10, 0.5, 's'), {
      help: 'How long a server may keep the lock.',
      default: 3,
    }),
    slider('freeze', 'A freezes for', durationOf('freeze'), range(0, 10, 0.5, 's'), {
      help: 'Server A freezes after it has read that the table is free.',
      default: 5,
      healthy: 0,
    }),
    choice('checks', 'Storage checks', param('checks'), {
      options: {
        nothing: 'nothing',
        'all tokens': 'fencing tokens',
        'write tokens': 'tokens on writes',
        'free table': 'if table is free',
      },
      help: 'What the storage looks at before it accepts a request.',
      default: 'nothing',
    }),
    toggle('checks-lease', 'Servers check their lease before they book', param('checksLease'), {
      default: false,
    }),
  ],
  actions: [],
  explore: { depth: 80, states: 100_000 },
});
