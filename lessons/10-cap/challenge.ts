/** A replica that answers alone may be right by luck. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('lucky', 'Get away with it', {
  goal: 'Bob asks B for money while B is cut off. Make a run in which Alice and Bob still get an answer each, and no more than 100 is paid out.',
  hints: [
    'B has to answer alone. What would it need to know to answer correctly?',
    'The update about Alice’s withdrawal needs 50 ms from A to B. Let it arrive before the cut starts.',
    'Set Network cut to 1 s and let any replica approve. Under More settings, set “Cut starts at” to 80 ms.',
  ],
  must: {
    'the cut starts before Bob asks': {
      earlier: { type: 'command', verb: 'cut' },
      later: { type: 'invoked', op: 'bob-withdraws' },
    },
    'it ends after Bob has his answer': {
      earlier: { type: 'completed', op: 'bob-withdraws' },
      later: { type: 'command', verb: 'mend' },
    },
    'nobody gets an error': run.keeps('every operation answered'),
    'at most 100 is paid out': run.keeps('nobody overdraws'),
  },
  solution: [world.cutLater],
  decoys: [
    { variant: world.anyReplica, why: 'B hasn’t heard about Alice’s withdrawal, so 120 is paid out.' },
    { variant: world.byMajority, why: 'The account is right, but Bob gets an error.' },
    { variant: world.uncut, why: 'The network was never cut.' },
  ],
});
