/** Sharp pictures on the same link, and a pizza that isn't burnt. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('save-the-pizza', 'Save the pizza, and keep the sharp pictures', {
  goal: 'Sam doesn’t want to give up his 150 kB pictures, and he can’t get a faster link. Let him see the finished pizza before it burns.',
  hints: [
    'Sam needs the newest picture. Does he need all the others?',
    'The pictures are late because they wait in the buffer.',
    'Set Buffer size to 5, and play to the end.',
  ],
  must: {
    'Sam sees the finished pizza less than 10 s late': run.counts('late', { atLeast: 1, atMost: 9 }),
    'a picture has at least 150 kB': run.counts('picture', { atLeast: 150 }),
    'the link carries at most 125 kB per second': run.counts('bandwidth', { atMost: 125 }),
  },
  solution: [world.withBuffer(5), world.shortBuffer],
  decoys: [
    { variant: world.withBuffer(50), why: 'With room for 50 pictures, Sam still sees the pizza 17 s late.' },
    { variant: world.small, why: 'The pizza is saved, but the pictures aren’t sharp.' },
    { variant: world.linkDoubled, why: 'The pizza is saved, but Sam can’t get a faster link.' },
  ],
});
