import { chainOfServices } from '#/protocols/cascade/systems/chain';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...chainOfServices,
  name: 'timeouts',
  title: 'A slow database and users who leave',
  summary:
    'Users make 50 calls per second to a web server, which asks a database for each of them. The database can handle 83 requests per second. After 3 s it is three times slower. A user waits 1 s and then leaves.',
  // The opening run takes 10 s to watch.
  pace: 1_300_000,
  front: ['slowdown', 'patience', 'time-left'],
  press: [],
  teller: 'busyFor',
  charts: ['rate', 'queue', 'wasted'],
} satisfies Authored<Scenario>;
