import { claim, numbers } from '#/author';
import * as world from './worlds';

export default [
  claim.sweep('fits', {
    text: 'Up to 125 kB per picture, Sam sees the finished pizza at most 1 s late.',
    knobs: { picture: [50, 75, 100, 120, 125] },
    checks: numbers({ late: { atMost: 1 } }),
  }),
  claim.run('a-little-too-much', world.aLittleSmaller, {
    text: 'Pictures of 140 kB are only 12 % too large for the link, and Sam sees the pizza 11 s late.',
    checks: numbers({ late: 11 }),
  }),
  claim.run('nothing-lost', world.sharp, {
    text: 'With 150 kB, Sam sees the pizza 17 s late, and not one picture is lost.',
    checks: numbers({ late: 17, missing: 0 }),
  }),
  claim.run('short-buffer', world.shortBuffer, {
    text: 'With room for 2 pictures, 19 pictures are missing, and Sam sees the pizza 3 s late.',
    checks: numbers({ late: 3, missing: 19 }),
  }),
  claim.run('burst', world.burst, {
    text: 'If the link is slow for only 10 s, it catches up, and no picture is lost.',
    checks: numbers({ late: { atMost: 1 }, missing: 0 }),
  }),
];
