import { claim, numbers, run } from '#/author';
import * as world from './worlds';

const row = (label: string, checks: string, isSafe: boolean) => ({
  label,
  variant: { knobs: { checks } },
  holds: [isSafe, true],
});

export default [
  claim.matrix('numbers-on-everything', {
    text: 'The table is never booked twice if the storage checks all lock numbers, or the table itself.',
    properties: ['the table is booked at most once', 'somebody gets the table'],
    rows: [
      row('nothing', 'nothing', false),
      row('numbers of writes', 'numbers of writes', false),
      row('all numbers', 'all numbers', true),
      row('the table', 'free table', true),
    ],
    haveAll: ['all numbers', 'the table'],
  }),
  claim.run('nobody-notices', world.twoInCharge, {
    text: 'The table is booked twice, and both servers report success.',
    checks: [run.counts('bookings', 2), run.ends('nora-books', 'ok'), run.ends('bob-books', 'ok')],
  }),
  claim.run('a-look-can-help', world.looks, {
    text: 'If A looks at its clock before it books, it sees in this run that its lease is over.',
    checks: [run.counts('bookings', 1), run.ends('bob-books', 'ok')],
  }),
  claim.run('a-look-is-not-enough', world.bookingLate, {
    text: 'Both servers check their lease, A’s booking arrives late, and the table is booked twice.',
    checks: numbers({ bookings: 2 }),
  }),
];
