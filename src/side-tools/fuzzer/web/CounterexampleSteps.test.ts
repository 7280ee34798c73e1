import { expect, it } from 'vitest';
import { formatShrinkSummary } from './CounterexampleSteps';

it.each([
  [12, { faults: 3 }, 'It was found with 12 faults; 3 are left. Each of them is needed.'],
  [2, { faults: 1 }, 'It was found with 2 faults; one is left. Without it the run does not break.'],
  [1, { faults: 0 }, 'It was found with one fault; none of them is needed.'],
  [
    12,
    { faults: 3, calls: 0 },
    'It was found with 12 faults; 3 are left. Each of them is needed. No call is needed: of 4 calls none is left.',
  ],
  [0, { faults: 0, calls: 1 }, 'No fault is needed: the run breaks by itself. Of 4 calls one is left.'],
  [0, { faults: 0 }, 'No fault is needed: the run breaks by itself.'],
])('describes shrinking %i faults and 4 calls to %o', (faults, shrunk, expected) => {
  expect(formatShrinkSummary({ faults, calls: 4 }, shrunk)).toBe(expected);
});
