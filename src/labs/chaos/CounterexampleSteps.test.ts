import { expect, it } from 'vitest';
import type { Counterexample } from '#/scenario/fuzz';
import type { Scenario } from '#/scenario/schema/scenario';
import { formatShrinkSummary } from './CounterexampleSteps';

const scenario = { workload: [{}, {}, {}, {}] } as unknown as Scenario;
const createCounterexample = (originalStepCount: number, steps: number, calls?: number) =>
  ({
    originalStepCount,
    steps: Array.from({ length: steps }),
    variant: calls === undefined ? {} : { workload: Array.from({ length: calls }) },
  }) as unknown as Counterexample;

it.each([
  [createCounterexample(12, 3), 'It was found with 12  faults ; 3 are left. Each of them is needed.'],
  [
    createCounterexample(2, 1),
    'It was found with 2  faults ; one is left. Without it the run does not break.',
  ],
  [createCounterexample(1, 0), 'It was found with one fault ; none of them is needed.'],
  [
    createCounterexample(12, 3, 0),
    'It was found with 12  faults ; 3 are left. Each of them is needed. No call is needed: of 4 calls none is left.',
  ],
  [createCounterexample(0, 0, 1), 'No fault is needed: the run breaks by itself. Of 4 calls one is left.'],
  [createCounterexample(0, 0), 'No fault is needed: the run breaks by itself.'],
])('formatShrinkSummary, case %#', (counterexample, expected) => {
  expect(formatShrinkSummary(counterexample, scenario)).toBe(expected);
});
