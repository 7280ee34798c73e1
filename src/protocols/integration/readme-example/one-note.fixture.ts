/** One note, from a laptop to a server. */

import { constantLatency, link, ms, second } from '#/engine/scenario/builders';

export default {
  name: 'one-note',
  title: 'One note',
  summary: 'A laptop saves a note on a server. Each message takes 50 ms.',
  protocol: 'notes',
  seed: 1,
  scene: 'notes',
  playbackUsPerSecond: 50 * ms,
  nodes: [
    { id: 'laptop', role: 'client' },
    { id: 'server', role: 'server' },
  ],
  links: [link('laptop', 'server', constantLatency(50 * ms))],
  workload: [{ id: 'laptop-saves', at: 10 * ms, node: 'laptop', op: { f: 'save', value: 'buy milk' } }],
  stop: { atUs: second },
  faultDefaults: { atUs: 30 * ms, downtimeUs: 100 * ms, delayUs: 200 * ms },
  knobs: [
    {
      id: 'replies-lost',
      label: 'Replies lost',
      bind: { rule: 'loss', links: [{ from: 'server', to: 'laptop' }], scale: 0.01 },
      kind: { unit: '%', min: 0, max: 100, step: 5 },
      default: 0,
      healthy: 0,
    },
  ],
  actions: [],
  checks: ['saved means stored'],
};
