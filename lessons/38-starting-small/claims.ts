import { claim } from '#/author';
import { habits, storms } from './worlds';

export default [
  claim.grid('habits', {
    text: 'In this shop, the best four further habits are timeouts, safe retries, circuit breakers and an outbox.',
    says: 'Your shop survives {met} of {all} storms.',
    switches: [...habits],
    worlds: { knob: 'storm', values: [...storms] },
    properties: [
      { property: 'everybody pays once', short: 'Paid once' },
      { property: 'one parcel per payment', short: 'One parcel' },
      { property: 'the shop is open', short: 'Open' },
      { property: 'no needless calls', short: 'Fair bill' },
    ],
    best: [0, 1, 2, 4, 6, 7],
    choice: ['timeouts', 'retries', 'breaker', 'outbox'],
  }),
];
