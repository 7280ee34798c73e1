/** A replica that answers alone may be right by luck. */

import { challenge } from '#/author';
import * as world from './worlds';

export default challenge('lucky', 'Get away with it', {
  goal: 'Bob asks B for money while B is cut off. Make a run in which Alice and Bob still get an answer each, and no more than 100 is paid out.',
  hints: [
    'B has to answer alone. What would it need to know to answer correctly?',
    'The update about Alice’s withdrawal needs 50 ms from A to B. Let it arrive before the cut starts.',
    'Set Network cut to 1 s and let any replica approve. Under More settings, set “Cut starts at” to 80 ms.',
  ],
  target: {
    checks: [
      { earlier: { type: 'command', verb: 'cut' }, later: { type: 'invoked', op: 'bob-withdraws' } },
      { earlier: { type: 'completed', op: 'bob-withdraws' }, later: { type: 'command', verb: 'mend' } },
      { property: 'every operation answered', holds: true },
      { property: 'nobody overdraws', holds: true },
    ],
    says: [
      'the cut starts before Bob asks',
      'it ends after Bob has his answer',
      'nobody gets an error',
      'at most 100 is paid out',
    ],
  },
  solution: [world.cutLater],
  decoys: [
    { variant: world.anyReplica, why: 'B hasn’t heard about Alice’s withdrawal, so 120 is paid out.' },
    { variant: world.byMajority, why: 'The account is right, but Bob gets an error.' },
    { variant: world.uncut, why: 'The network was never cut.' },
  ],
});
