/** An old value that is allowed. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('old-but-allowed', 'An old value that is allowed', {
  goal: 'Let Bob start his read after Alice has started her write. He must read 0, and the run must still be linearizable.',
  hints: [
    'Look at the two bars. When may Bob’s read come before Alice’s write?',
    'If the bars overlap, either operation can come first.',
    'Alice’s write runs from 10 to 30 ms. Set “Bob reads at” to 20 ms.',
  ],
  must: {
    'Bob starts after Alice has started': {
      earlier: { type: 'invoked', op: 'alice-writes' },
      later: { type: 'invoked', op: 'bob-reads' },
    },
    'Bob reads 0': run.answers('bob-reads', 0),
    'the run is linearizable': run.keeps('linearizable'),
  },
  solution: [world.besideTheWrite],
  decoys: [
    { variant: world.ownCopy, why: 'Bob starts after the write has ended, so he may not read 0.' },
    { variant: world.beforeTheWrite, why: 'Bob starts before Alice does.' },
    { variant: world.afterTheUpdate, why: 'B already has the update, so Bob reads 1.' },
  ],
});
