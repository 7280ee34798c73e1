/** Losses and a freeze at once: a limit that is high enough for both, and no higher. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('find-the-dead', 'Find the dead server', {
  goal: 'The network now loses 30 % of the answers, and B freezes for 2 s. A really crashes. Make the monitor declare A dead, and only A, after at most 3 s of silence.',
  hints: [
    'Leave the network and B as they are. You can choose only after how many missed answers a server is declared dead.',
    'If that number is too low, the monitor declares healthy servers dead. If it is too high, it notices the crash too late.',
    'Each further missed answer adds half a second of silence. Drag Missed answers to 6.',
  ],
  start: world.badNetwork(4),
  must: {
    'A is declared dead': run.counts('dead', 1),
    'no other server is declared dead': run.counts('wrong', 0),
    'A has been silent for at most 3 s': run.counts('after', { atMost: 3 }),
    'at least 8 of B’s answers are missing': run.has(
      { type: 'timer fired', node: 'monitor', name: 'wait for B' },
      { atLeast: 8 },
    ),
  },
  solution: [world.badNetwork(6)],
  decoys: [
    { variant: world.badNetwork(2), why: 'There are six false alarms.' },
    { variant: world.badNetwork(5), why: 'B is declared dead too, because of the freeze and a lost answer.' },
    { variant: world.badNetwork(8), why: 'No false alarm, but A is found only after 3.9 s.' },
  ],
});
