import { expect, it } from 'vitest';
import { checkReason, type Reasons } from './check-reason.fixture';

const reasons: Reasons[] = [
  { 'It cost $10.': true, 'It was free.': false },
  { 'Node * (is|was) down.': (node) => node === 'A' },
];

it.each(['It cost $10.', 'Node A is down.', 'Node A was down.'])(
  'accepts “%s”, whose condition holds',
  (why) => {
    expect(checkReason(why, reasons)).toBe(false);
  },
);

it.each(['It was free.', 'Node B is down.'])('rejects “%s”, whose condition fails', (why) => {
  expect(checkReason(why, reasons)).toContain('is false');
});

it.each(['Node A crashed.', 'It cost $100', 'It cost $10. B paid.', 'B paid. It cost $10.'])(
  'rejects “%s”, which no sentence matches in full',
  (why) => {
    expect(checkReason(why, reasons)).toContain('is not among the reasons');
  },
);
