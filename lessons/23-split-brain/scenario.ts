/** One table is left, and two servers take bookings. The server in charge freezes for longer than its lease. */

import lastTable from '#/catalogue/lease/scenarios/last-table';
import { adapt, delay, message, ms, onItsWay, type World } from '#/course/author';

export default adapt(lastTable, { name: 'split-brain' });

/** A freezes for 5 s, its lease ends after 3 s, and the storage checks nothing. */
export const twoInCharge: World = {};
export const numbered: World = { knobs: { checks: 'all numbers' } };
export const looks: World = { knobs: { looks: true } };
export const longLease: World = { knobs: { lease: 10 } };

/** Only the numbers of writes are checked. A wakes up between B's read and B's write, too early, or too late. */
const onlyWrites = (freeze: number): World => ({ knobs: { checks: 'numbers of writes', freeze } });
export const refusedLate = onlyWrites(5);
export const between = onlyWrites(3);
export const inTime = onlyWrites(2);

/** Nobody freezes, and every server looks at its clock before it books. A's booking travels for a while. */
export const careful: World = { knobs: { looks: true, freeze: 0 } };
const late = (seconds: number): World => ({
  ...careful,
  script: [onItsWay(delay(message('A', 'storage', 'write'), seconds * 1_000_000), 2 * ms)],
});
export const bookingLate = late(4);
export const bookingSoon = late(1);
export const carefulFrozen: World = { knobs: { looks: true, freeze: 5 } };
