import { expect, it } from 'vitest';
import { attachUnits } from './attach-units';

it.each(['200 ms', '1.5 s', '40 µs', '30 %', '125 kB/s', '17,000 km', '2 minutes'])(
  'keeps %s on one line',
  (amount) => {
    expect(attachUnits(`About ${amount}, or ${amount}.`).split(' ')).toHaveLength(4);
  },
);

it('leaves other spaces alone', () => {
  const text = 'S1 sends 2 messages, and 3 have arrived.';
  expect(attachUnits(text)).toBe(text);
});
