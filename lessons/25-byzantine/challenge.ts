/** Four servers survive one liar. The learner finds out what two can do. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('two-liars', 'Split four servers', {
  goal: 'There are four servers, and nobody signs anything. A and C may lie. Make the honest servers do different things.',
  hints: [
    'One liar is not enough: three servers vote, and two of them have heard the truth.',
    'Both A and C have to lie. Then only B and D are honest.',
    'B and D must hear different things from A, and different things from C.',
  ],
  start: world.fourHonest,
  must: {
    'there are four servers': run.counts('servers', 4),
    'the honest servers do different things': run.breaks('honest servers agree'),
  },
  solution: [world.twoLiars],
  decoys: [
    { variant: world.fourALiesToD, why: 'B, C and D compare what they heard, and the majority decides.' },
    { variant: world.fourCLies, why: 'D tells B the truth, and outvotes C.' },
    { variant: world.twoLiarsAgree, why: 'A tells B and D the same, so C can’t split them.' },
    { variant: world.aLies, why: 'There are only three servers.' },
  ],
});
