/** Three plans that don’t know each other. */

import { challenge, run } from '#/author';
import * as world from './worlds';

export default challenge('three-plans', 'Get three plans side by side', {
  goal: 'Make all phones show three plans at the end: pizza, sushi and tacos.',
  hints: [
    'A plan stays if nobody who had seen it replaced it.',
    'Cem must choose before the other plans reach his phone. And one number isn’t enough.',
    'Choose “One per phone”. Press “Cem chooses tacos” at the very beginning, before you press Play.',
  ],
  must: { 'all phones show three plans': run.counts('plans', 3) },
  solution: [world.threeAtOnce],
  decoys: [
    { variant: world.cemBetween, why: 'Cem had seen pizza, so his tacos replace it. Two plans are left.' },
    { variant: world.cemDecides, why: 'Cem had seen both plans, so his tacos replace both.' },
    { variant: world.threeWithOneNumber, why: 'With one number, the phones keep only one plan.' },
  ],
});
