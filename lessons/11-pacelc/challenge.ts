/** Fresh by luck, until a link gets slow. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('luck', 'Show an old price after “saved”', {
  goal: 'Leo’s change must wait for at least two copies. Make a customer see the old price after it is saved.',
  hints: [
    'Which copy does Leo not wait for?',
    'Leo waits for Singapore and Dublin. What if the update needs longer to New York?',
    'Set “Copies to save” to 2, “Copies to read” to 1 and “Singapore–NY” to 400 ms.',
  ],
  start: world.saveTwo,
  must: {
    'Leo waits for a second copy': run.counts('saved', { atLeast: 200 }),
    'somebody sees the old price': run.counts('old', { atLeast: 1 }),
  },
  solution: [world.slowly(2, 1)],
  decoys: [
    { variant: world.fast, why: 'Leo doesn’t wait for a second copy.' },
    { variant: world.slowly(2, 2), why: 'New York asks Dublin, which has the new price.' },
    { variant: world.slowly(3, 1), why: 'Leo waits until New York has the new price, too.' },
  ],
});
