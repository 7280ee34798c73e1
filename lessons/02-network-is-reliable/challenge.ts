/** Two things are wrong at once: the kitchen forgets, and the app has no patience. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('twenty-for-twenty', 'Twenty orders, twenty pizzas', {
  goal: 'The app has become impatient: it repeats an order after 60 ms. Sam bakes 40 pizzas. Get it down to exactly one per customer, with at most 50 orders sent. Leave the bad link as it is.',
  hints: [
    'Two things are wrong. One makes too many pizzas, the other sends too many messages.',
    'A confirmation can’t be back before 100 ms. An app that repeats earlier always sends an order twice.',
    'Set Kitchen remembers to order numbers. Then open More settings and drag Repeat after to 150 ms.',
  ],
  start: world.impatient,
  must: {
    'Sam bakes exactly 20 pizzas': run.counts('pizzas', 20),
    'every customer gets one': run.counts('none', 0),
    'the app sends at most 50 orders': run.has({ type: 'sent', kind: 'order' }, { atMost: 50 }),
    'at least 15 messages get lost': run.has({ type: 'dropped' }, { atLeast: 15 }),
  },
  solution: [world.remembers],
  decoys: [
    { variant: world.impatientRemembers, why: 'Sam bakes 20 pizzas, but the app sends 59 orders.' },
    { variant: world.sentOnce, why: 'Only 15 orders arrive, so 5 customers stay hungry.' },
    { variant: world.forgetful, why: 'The app is patient, but Sam still bakes 29 pizzas.' },
    { variant: world.nothingLost, why: 'You have repaired the link. Real links don’t have that slider.' },
  ],
});
