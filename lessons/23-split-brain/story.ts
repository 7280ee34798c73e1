/** The run of the story: A freezes, B takes over, and A goes on as if nothing had happened. */

import { compare, step, story } from '#/author';
import { numbered, twoInCharge } from './worlds';

export default story(twoInCharge, [
  step('A sees a free table', { type: 'delivered', to: 'A', kind: 'table' }).says(
    'Server A has lock 1 for 3 s. The storage says that the table is free, so A starts to book it for Nora.',
  ),
  step('A freezes', { type: 'paused', node: 'A' }).says(
    'A stops in the middle of its work. It doesn’t know that it has stopped.',
  ),
  step('B takes over', { type: 'delivered', to: 'B', kind: 'lock' }).says(
    'A’s lease is over, so the lock service gives lock 2 to server B.',
  ),
  step('B books for Bob', { type: 'persisted', key: 'bookings' }).says(
    'The table is still free, and B has the lock. Everything is as it should be.',
  ),
  step('A books for Nora', { type: 'persisted', key: 'bookings', nth: 2 }).says(
    'A wakes up. For A, no time has passed: it has the lock, and the table is free. So it books the table for Nora.',
  ),
]);

export const twins = {
  numbers: compare('No checks', twoInCharge, 'Lock numbers', numbered).differs(
    'in the second run, the storage refuses old lock numbers',
  ),
};
