import { fourTiers } from '#/protocols/cascade/systems/four-tiers';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...fourTiers,
  name: 'four-tiers',
  title: 'Four tiers and a database that slows down',
  summary:
    'Users send 50 calls per second to web. Web calls orders, orders calls stock, and stock calls the database. A service that gets no answer within 400 ms tries again, up to twice. The database can handle 83 requests per second. From 6 s to 16 s it is three times slower.',
  // The opening run takes 13 s to watch.
  pace: 2_900_000,
  front: ['slowdown', 'retries', 'rate', 'timeout'],
  press: [],
  charts: ['rate', 'queue', 'tries'],
} satisfies Authored<Scenario>;
