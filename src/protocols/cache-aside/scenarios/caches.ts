/** A stale set: a web server pauses between its query and its set, while the price changes. A crowd follows. */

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

export { createStampede } from '../variants';

export default defineScenario({
  protocol: 'cache-aside',
  name: 'caches',
  title: 'A new price and a cache',
  summary:
    'A web server reads a lamp’s price for Ann, and pauses for a second before it can store the price in the cache. Meanwhile, an admin server changes the price and deletes the cached entry. Then five more visitors arrive. Messages take 50 ms, and a query takes 200 ms.',
  scene: 'price',
  nodes: [
    { id: 'web', role: 'reader', label: 'Web server' },
    { id: 'cache', role: 'cache', label: 'Cache' },
    { id: 'database', role: 'database', label: 'Database' },
    { id: 'admin', role: 'writer', label: 'Admin server' },
  ],
  links: ['web', 'admin'].flatMap((server) =>
    ['cache', 'database'].map((store) => link(server, store, constantLatency(50 * ms))),
  ),
  workload: [
    { id: 'ann-reads', at: 100 * ms, node: 'web', op: { f: 'read' } },
    { id: 'price-changes', at: 500 * ms, node: 'admin', op: { f: 'change', value: 12 } },
    { id: 'crowd-reads', at: 2200 * ms, node: 'web', op: { f: 'crowd' } },
  ],
  script: [timedFault('pause', 480 * ms, second, pause('web'))],
  stop: { atUs: 8 * second },
  // Longer than the longest TTL, and than the crowd waits for a lease.
  gracePeriodUs: 15 * second,
  // The delete is on its way to the cache.
  faultDefaults: { atUs: 625 * ms, downtimeUs: second, delayUs: 300 * ms },
  playbackUsPerSecond: 83 * ms,
  tryStartUs: 95 * ms,
  primaryKnobs: ['pause', 'design', 'visitors', 'coalesces'],
  knobs: [
    choice('design', 'Design', param('design'), {
      options: { 'write first': 'write first', 'delete first': 'delete first', leases: 'leases' },
      help: 'Whether the admin server first writes to the database, or first deletes the cached entry. With leases it writes first, and the cache lets only one reader fill the entry.',
      default: 'write first',
    }),
    slider('pause', 'Web server pauses', durationOf('pause'), range(0, 1500, 250, 'ms'), {
      help: 'Just before it gets the result of Ann’s query, for example to collect garbage.',
      default: 1000,
    }),
    slider('visitors', 'Crowd', param('crowdSize'), range(1, 20, 1), {
      help: 'The number of visitors who arrive together after the price has changed.',
      default: 5,
    }),
    toggle('coalesces', 'Request coalescing', param('coalesces'), {
      help: 'While the web server is fetching the price, further reads wait for the same result.',
      default: false,
    }),
    slider('ttl', 'TTL', param('ttlUs'), range(0, 4, 1, 's'), {
      help: 'How long the cache keeps an entry. 0 s: entries never expire.',
      default: 0,
    }),
  ],
  checks: ['a confirmed price is stored'],
});
