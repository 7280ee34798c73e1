import { sharedWorkers } from '#/protocols/service/systems/shared-workers';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...sharedWorkers,
  name: 'bulkheads',
  title: 'One slow service, and a shop that needs it',
  summary:
    'Customers send 30 orders per second to a pizza shop. Visitors ask it for reviews, 30 times per second, and for each of them the shop asks a review service. After 3 s, that service is 40 times slower. The shop has 6 workers.',
  // The opening run takes 10 s to watch.
  pace: 1_200_000,
  front: ['slower', 'workers', 'for-reviews', 'pools'],
  press: [],
  teller: 'ordered',
  charts: ['callers'],
} satisfies Authored<Scenario>;
