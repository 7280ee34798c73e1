import { expect, it } from 'vitest';
import { formatUnmetConditions } from './unmet-conditions';

const charges = { count: { type: 'persisted', key: 'ledger' }, is: 2 } as const;

it('names each failed condition with its actual value', () => {
  const outcomes = [
    { check: charges, holds: false, actual: 'once' },
    { check: { operation: 'bob-reads', returned: 'red' }, holds: true, actual: '' },
    { check: { operation: 'bob-reads', returned: 'red' }, holds: false, actual: 'outcome unknown' },
  ];
  expect(formatUnmetConditions(outcomes, ['the card is charged twice'])).toEqual([
    'Missing: The card is charged twice. In this run it happened once; it must happen twice.',
    'Missing: “Bob reads”: the reply is "red". In this run: outcome unknown.',
  ]);
  expect(formatUnmetConditions(outcomes.slice(1, 2))).toEqual([]);
});

it('omits internal names', () => {
  const outcomes = [
    { check: { observed: 'kim cheese' }, holds: false, actual: 'kim empty' },
    { check: { number: 'survived', is: 1 }, holds: false, actual: 'survived: 0' },
  ];
  expect(formatUnmetConditions(outcomes, ['Kim has cheese', 'the shop survives'])).toEqual([
    'Missing: Kim has cheese.',
    'Missing: The shop survives.',
  ]);
});

it.each([
  [{ is: 0 }, 23],
  [{ atLeast: 25 }, 2],
  [{ atLeast: 1, atMost: 22.9 }, 0.1],
])('reports the distance of 23 from %j', (range, gap) => {
  const outcomes = [{ check: { number: 'lost', ...range }, holds: false, actual: 'lost: 23' }];
  expect(formatUnmetConditions(outcomes, ['it fits'])).toEqual([
    `Missing: It fits. This run is off by ${gap}.`,
  ]);
});
