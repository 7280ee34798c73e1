/** Being told is cheap, and not enough when a change gets lost. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('cheap-and-sure', 'Get the pizza while it’s hot', {
  goal: 'The tracker tells Nora’s phone about each change, but the last message gets lost. Let her know within 5 s that the pizza is at the door, for at most $10 per million customers.',
  hints: [
    'If the phone only gets told, nothing ever replaces a lost message.',
    'Let the phone ask as well. What makes an answer cheap?',
    'Set Nora’s phone to “is told, and asks”, Ask every to 5 s, and Answer to 2 kB.',
  ],
  start: world.changeLost,
  must: {
    'Nora knows of every change within 5 s': run.keeps('news is shown within 5 s'),
    'the bill is at most $10': run.counts('dollars', { atMost: 10 }),
  },
  solution: [world.toldAndAsksLastLost],
  decoys: [
    {
      variant: world.changeLost,
      why: 'The message got lost, and Nora never learns that the pizza is there.',
    },
    {
      variant: world.bigAnswersLastLost,
      why: 'Nora knows in time, but twelve answers of 20 kB cost too much.',
    },
    { variant: world.asksRarelyLastLost, why: 'It’s cheap, but the pizza waits at the door for 12 s.' },
  ],
});
