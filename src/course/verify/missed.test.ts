import { expect, it } from 'vitest';
import { missedText } from './missed';

const charges = { count: { type: 'persisted', key: 'ledger' }, is: 2 } as const;

it('names each condition that failed, and by how much', () => {
  const checked = [
    { check: charges, holds: false, said: 'once' },
    { check: { operation: 'bob-reads', saw: 'red' }, holds: true, said: '' },
    { check: { operation: 'bob-reads', saw: 'red' }, holds: false, said: 'outcome unknown' },
  ];
  expect(missedText(checked, ['the card is charged twice'])).toEqual([
    'Missing: The card is charged twice. In this run it happened once; it must happen twice.',
    'Missing: “Bob reads”: the reply is "red". In this run: outcome unknown.',
  ]);
  expect(missedText(checked.slice(1, 2))).toEqual([]);
});

it('leaves out words that only authors know', () => {
  const checked = [
    { check: { observed: 'kim cheese' }, holds: false, said: 'kim empty' },
    { check: { number: 'survived', is: 1 }, holds: false, said: 'survived: 0' },
  ];
  expect(missedText(checked, ['Kim has cheese', 'the shop survives'])).toEqual([
    'Missing: Kim has cheese.',
    'Missing: The shop survives.',
  ]);
});

it.each([
  [{ is: 0 }, 23],
  [{ atLeast: 25 }, 2],
  [{ atLeast: 1, atMost: 22.9 }, 0.1],
])('says how far 23 is from %j', (range, gap) => {
  const checked = [{ check: { number: 'lost', ...range }, holds: false, said: 'lost: 23' }];
  expect(missedText(checked, ['it fits'])).toEqual([`Missing: It fits. This run is off by ${gap}.`]);
});
