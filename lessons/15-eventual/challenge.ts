/** The same rule, and the other item is lost. */

import { challenge } from '#/author';
import * as world from './worlds';

export default challenge('no-ham', 'Lose the ham instead', {
  goal: 'Keep the cheese, and make the ham disappear from both lists.',
  hints: [
    'The phones keep the latest list. Whose list must be the latest?',
    'Kim adds cheese at 1 s. Sam must add the ham before that, and his list must not reach her.',
    'Kim’s phone is offline from 0.5 s on. Set “Sam adds at” to 0.5 s.',
  ],
  must: {
    'both lists say flour and cheese, and nothing else': { observed: 'K flour, cheese, S flour, cheese' },
  },
  solution: [world.samFirst],
  decoys: [
    { variant: world.offline, why: 'Sam’s list is the latest, so the cheese is lost.' },
    { variant: world.samWaits, why: 'Sam has seen the cheese, so nothing is lost.' },
    { variant: world.samFirstJoined, why: 'The phones join the two lists, so nothing is lost.' },
  ],
});
