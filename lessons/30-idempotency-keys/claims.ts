import { claim, run } from '#/author';
import * as world from './worlds';

const row = (label: string, memory: string, holds: [boolean, boolean]) => ({
  label,
  variant: { knobs: { 'saves-key': memory } },
  holds,
});

export default [
  claim.matrix('only-one-write', {
    text: 'With one write, no purchase is charged twice, and no receipt is false. Otherwise, one of the two can happen.',
    properties: ['charged at most once', 'a receipt means a charge'],
    rows: [
      row('never', 'never', [false, true]),
      row('after the charge', 'after the work', [false, true]),
      row('before the charge', 'before the work', [true, false]),
      row('with the charge', 'with the work', [true, true]),
    ],
    haveAll: ['with the charge'],
  }),
  claim.always('a-duplicate-is-enough', {
    text: 'If the key is saved after the charge, a duplicated request is enough to charge twice.',
    property: 'charged at most once',
    holds: false,
    params: { memory: 'after the work', retries: 0 },
    bounds: { maxLost: 0, maxCrashes: 0, maxDuplicated: 1 },
  }),
  claim.run('paid-twenty', world.receiptLost, {
    text: 'The receipt gets lost, the phone tries again, and Nora pays 20 dollars.',
    checks: [{ observed: 'receipt, 20 dollars' }],
  }),
  claim.run('paid-ten', world.recognised, {
    text: 'If the service knows the key, the phone still tries again, and Nora pays 10 dollars.',
    checks: [{ observed: 'receipt, 10 dollars' }, run.has({ type: 'sent', kind: 'order' }, 2)],
  }),
];
