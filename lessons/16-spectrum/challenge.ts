/** Which promise allows which surprise: a table that the learner's own runs fill. */

import { challenge } from '#/author';
import * as world from './worlds';

export default challenge('surprises', 'Which promise allows which surprise?', {
  goal: 'Each run fills the cells of all surprises that happen in it. Six cells can be filled. Six can’t: find them, and press “Never?”.',
  hints: [
    'Play one run with each promise. Then look at what is still empty.',
    'All messages are fast now. What if Bob’s message to Cem takes longer?',
    'Drag Bob to Cem to 150 ms, and play a run with each promise again.',
  ],
  start: world.oneCopyFast,
  target: {
    outcomes: 'all reachable',
    rows: ['One copy', 'One order', 'Causes first', 'No promise'],
    columns: ['old chat', 'two orders', 'answer alone'],
    by: { param: 'order', values: [...world.ORDERS], breaks: [...world.PROMISES] },
    impossible: {
      'One copy, old chat': 'Everybody looks at the same copy, and it has every message that was sent.',
      'One copy, two orders': 'There is only one copy, so there is only one order.',
      'One copy, answer alone': 'The question was in the only copy before the answer was written.',
      'One order, two orders': 'All servers show the messages in the order of their numbers.',
      'One order, answer alone': 'The question has a lower number than its answer.',
      'Causes first, answer alone': 'A server holds an answer back until the question is there.',
    },
  },
  solution: [world.oneOrder, world.causesFirst, world.none],
  decoys: [
    { variant: world.noneFast, why: 'If all messages are fast, every answer comes after its question.' },
    { variant: world.oneOrderLater, why: 'When Cem looks, everything has arrived.' },
  ],
});
