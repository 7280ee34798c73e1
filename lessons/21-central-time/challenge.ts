/** The clocks are so bad that waiting costs more than a round trip. */

import { challenge, run } from '#/author';
import * as world from './worlds';

const bad = (more: Parameters<typeof world.withError>[1]) => world.withError(30, more);

export default challenge('bad-clocks', 'Bad clocks, quick saves', {
  goal: 'Today each clock is off by 30 ms. Get the order cancelled, with no save longer than 50 ms.',
  hints: [
    'How far apart are the two clocks now?',
    'They are 60 ms apart. So a wait that is long enough takes too long.',
    'Asking the timestamp server takes 40 ms, however wrong the clocks are.',
  ],
  start: bad(world.byClock),
  must: {
    'both servers keep “cancelled”': { observed: 'A cancelled, B cancelled' },
    'no save takes longer than 50 ms': run.counts('took', { atMost: 50 }),
    'the clocks are off by 30 ms': run.counts('wrong', { atLeast: 30 }),
  },
  solution: [bad(world.asks)],
  decoys: [
    { variant: bad({ knobs: { wait: 60 } }), why: 'The order is cancelled, but a save takes 66 ms.' },
    { variant: bad({ knobs: { wait: 40 } }), why: 'That is too short. The clocks are 60 ms apart.' },
    { variant: bad(world.hybrid), why: 'B hasn’t heard of any timestamp when the order is cancelled.' },
  ],
});
