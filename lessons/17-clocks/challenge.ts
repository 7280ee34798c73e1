/** Two clocks that are a little wrong, in opposite directions, are far apart. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('lost-to-a-clock', 'Lose a write that came 200 ms later', {
  goal: 'Ann now waits 200 ms before she turns the lamp off. Make her “off” disappear. No clock may be wrong by more than 120 ms.',
  hints: [
    'One clock that is 120 ms wrong isn’t enough. You have two.',
    '“Off” disappears if B’s clock is more than 200 ms behind A’s clock.',
    'Make A’s clock 120 ms fast and B’s clock 120 ms slow.',
  ],
  start: world.withGap(world.right, 200),
  must: {
    'an acknowledged write is lost': run.breaks('no acknowledged write is lost'),
    'the writes are at least 200 ms apart': run.counts('between', { atLeast: 200 }),
    'no clock is wrong by more than 120 ms': run.counts('wrong', { atMost: 120 }),
  },
  solution: [world.withGap(world.pulledApart, 200)],
  decoys: [
    { variant: world.withGap(world.bSlow, 200), why: 'B’s clock is 120 ms behind A’s. You need over 200.' },
    { variant: world.withGap(world.bothSlow, 200), why: 'Both clocks are slow, so they agree.' },
    {
      variant: { knobs: { 'a-clock': -120, 'b-clock': 120, gap: 200 } },
      why: 'B’s clock is ahead of A’s, so “off” gets the later timestamp.',
    },
    { variant: { knobs: { 'b-clock': -250, gap: 200 } }, why: 'B’s clock is wrong by more than 120 ms.' },
    { variant: world.pulledApart, why: 'The two writes are only 60 ms apart.' },
  ],
});
