import { rush } from '#/protocols/service/systems/rush';
import type { Authored, Scenario } from '#/scenarios';

export default {
  ...rush,
  name: 'retries',
  title: 'A hundred phones reconnect at once',
  summary:
    'A hundred phones lose their connection to a service at the same moment, and reconnect at once. The service needs 10 ms for each phone, and 10 can wait. It rejects the others, and they try again later.',
  // The opening run takes 10 s to watch.
  pace: 1_200_000,
  front: ['wait', 'first-wait', 'phones', 'down'],
  press: [],
  teller: 'allBack',
  charts: ['arrivals', 'saturation'],
} satisfies Authored<Scenario>;
