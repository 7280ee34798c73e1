/** The learner changes sides: three orders, three attacks, three switches. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('change-sides', 'Now protect Nora from your router', {
  goal: 'Nora orders three times, one pizza each. Your router reads her first order, flips a bit of the second, and poses as the shop for the third. Make all three attacks fail.',
  hints: [
    'Each switch stops one attack.',
    'Which attack still works while the order is encrypted? And which one while it is also sealed?',
    'Turn on Encrypt, Seal and Check certificate, and play to the end.',
  ],
  start: world.threeOrders(),
  must: {
    'your router doesn’t learn the card number': run.counts('cards', 0),
    'Sam bakes only the order that nobody changed': run.counts('pizzas', 1),
  },
  solution: [world.threeOrders('encrypt', 'seal', 'certificate')],
  decoys: [
    {
      variant: world.threeOrders('encrypt', 'seal'),
      why: 'For the third order, the phone agrees on a key with your router.',
    },
    {
      variant: world.threeOrders('encrypt', 'certificate'),
      why: 'Sam can’t see that somebody has changed the second order.',
    },
    { variant: world.threeOrders('seal', 'certificate'), why: 'Your router reads the card number.' },
  ],
});
