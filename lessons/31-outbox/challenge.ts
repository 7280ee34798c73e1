/** The outbox works, and still somebody gets two lamps: the crash must come between two moments. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('two-lamps', 'Two lamps for one order', {
  goal: 'This shop has an outbox, and it doesn’t crash by itself. Make the warehouse send two parcels for one order, with a single crash. Drop no message.',
  hints: [
    'The shop sends a message again if it doesn’t know that the warehouse has it.',
    'When does the warehouse have the message, while the shop doesn’t know it yet?',
    'Pause when a parcel is sent, before the answer is back at the shop. Press Crash the shop, and play on.',
  ],
  start: world.quietOutbox,
  must: {
    'somebody gets two parcels': run.counts('extra', { atLeast: 1 }),
    'the shop crashes once': run.has({ type: 'crashed', node: 'shop' }, 1),
    'you drop no message': run.has({ type: 'dropped', reason: 'dropped by hand' }, 0),
  },
  solution: [world.crashBeforeNoting],
  decoys: [
    {
      variant: world.crashAfterNoting,
      why: 'The shop had already noted that the warehouse has the message.',
    },
    {
      variant: world.outbox,
      why: 'The shop crashed before it sent the message. So it sent it once, after the crash.',
    },
    {
      variant: world.messageLost,
      why: 'The first message never arrived. The second one is the first that the warehouse sees.',
    },
  ],
});
