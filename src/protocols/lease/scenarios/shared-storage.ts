/** The servers of `frozen-lease` without its pause. They check their lease, and each step is slow enough to watch. */

import {
  choice,
  constantLatency,
  defineScenario,
  link,
  ms,
  param,
  range,
  second,
  slider,
  toggle,
} from '#/engine/scenario/builders';
import frozenLease from './frozen-lease';

export default defineScenario({
  protocol: 'lease',
  name: 'shared-storage',
  title: 'The last table, and one storage',
  summary:
    'Server A books for Nora, and server B for Bob. Each gets a lease from the lock service, reads whether the last table is free, checks its lease, and writes the booking.',
  seed: 1,
  scene: 'lock',
  playbackUsPerSecond: 500 * ms,
  params: { checksLease: true, workUs: 400 * ms, checkToWriteUs: 400 * ms },
  nodes: frozenLease.nodes,
  links: ['A', 'B'].flatMap((server) => [
    link('lock', server, constantLatency(300 * ms)),
    link(server, 'storage', constantLatency(300 * ms)),
  ]),
  workload: [
    { id: 'nora-books', at: 0, node: 'A', op: { f: 'book', value: 'Nora' } },
    { id: 'bob-books', at: 100 * ms, node: 'B', op: { f: 'book', value: 'Bob' } },
  ],
  stop: { atUs: 20 * second },
  tryStartUs: 650 * ms,
  faultDefaults: { atUs: 1900 * ms, downtimeUs: 2 * second, delayUs: 2 * second },
  knobs: [
    slider('lease', 'Lease', param('leaseUs'), range(2, 60, 1, 's'), {
      help: 'How long a server may keep the lock.',
      default: 3,
    }),
    choice('checks', 'Storage checks', param('checks'), {
      options: {
        nothing: 'nothing',
        'write tokens': 'tokens on writes',
        'passive reads': 'tokens, raised by writes',
        'all tokens': 'tokens, raised by reads too',
        'free table': 'if table is free',
      },
      help: 'What the storage looks at before it accepts a request.',
      default: 'nothing',
    }),
    toggle('twice', 'Check the lease twice', param('checksTwice'), { default: false }),
  ],
  actions: [],
  checks: [{ property: 'the table is booked at most once', only: { param: 'checks', is: 'all tokens' } }],
});
