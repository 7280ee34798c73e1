import { definePuzzles, goal, ms, not, now, pause, restart, resume, run, say, second } from '#/course/author';
import scenario from '#/protocols/lease/scenarios/frozen-lease';
import brief from './brief';
import { isBookedTwice } from './conditions';

const withBobAt = (at: number) => [
  { id: 'nora-books', at: 0, node: 'A', op: { f: 'book', value: 'Nora' } },
  { id: 'bob-books', at, node: 'B', op: { f: 'book', value: 'Bob' } },
];
const fencedWrites = { knobs: { checks: 'write tokens' }, workload: withBobAt(0) };
const fencedReads = { knobs: { checks: 'all tokens' } };

const isBookedOnce = run.counts('bookings', 1);
const isNoraFirst = run.hasFacts({ guest: 'Nora' });
const doubleBooking = {
  when: [isBookedTwice],
  decidedBy: [{ type: 'delivered', kind: 'read', from: 'B' }],
  text: 'Both read “free”: 1 table, booked twice',
  status: 'violated',
} as const;

/** For experts: fencing tokens under attack. */
export const optionalPuzzles = definePuzzles(
  {
    kind: 'break',
    id: 'beat-the-fence',
    replaces: ['book-it-twice'],
    title: 'Book one table twice, past a fence',
    situation:
      'The server with the 3 s lease reads a restaurant’s table, and books it if free. The storage checks fencing tokens only on bookings, and refuses one lower than the last.',
    rules:
      'Make both servers book. Server A has just read “free”, and B is next. You may freeze A, and delay B’s messages.',
    concept: 'Fence the reads too',
    hints: [
      'When does the storage learn that token 2 exists?',
      'B must read “free”, and A’s booking must not be refused. Which moment to wake A allows both?',
    ],
    isOptional: true,
    scenario,
    variant: fencedWrites,
    network: {
      holds: [
        { kind: 'lock', to: 'B' },
        { kind: 'read', from: 'B' },
        { kind: 'write', from: 'B' },
      ],
      untilUs: 3_200 * ms,
      actions: [
        { id: 'freeze', label: 'Freeze A', commands: [pause('A')], when: [run.counts('bookings', 0)] },
        { id: 'wake', label: 'Wake A', commands: [resume('A')], when: [now.node('A', { status: 'paused' })] },
      ],
    },
    goals: [goal('Nora and Bob have the table', 'The table isn’t booked twice', isBookedTwice)],
    explanations: [
      say(
        'Server A woke between B’s read and B’s booking. The tokens arrived in order, 1 and then 2, so the storage refused nothing, but B’s “free” was out of date. B’s read must raise the stored token to 2, so that the storage refuses A from then on.',
      ),
    ],
    deadEnds: [
      say('Server A booked before B had read the table, so B can only read “taken”.', isNoraFirst),
      say(
        'B’s booking has shown token 2 to the storage, which refuses A’s token 1 from then on.',
        isBookedOnce,
      ),
      say('Server A woke while it still had the lease, so it books before B can read.'),
    ],
    outcomes: [
      doubleBooking,
      {
        when: [isBookedOnce, run.hasFacts({ refusedServer: 'A' })],
        decidedBy: [{ type: 'delivered', kind: 'write', from: 'A' }],
        text: 'Booked once: server A came too late and was refused',
        status: 'ok',
        reaction: { person: 'Bob', mood: 'pleased', says: 'The table is mine.' },
      },
      {
        when: [isBookedOnce, run.endsWith('bob-books', 'failed')],
        decidedBy: [{ type: 'delivered', kind: 'read', from: 'B' }],
        text: 'Booked once: B read “taken”',
        status: 'ok',
        reaction: { person: 'Nora', mood: 'pleased', says: 'The table is mine.' },
      },
      {
        when: [isBookedOnce, isNoraFirst],
        text: 'Booked once, but Bob has no answer',
        status: 'degraded',
        reaction: { person: 'Bob', mood: 'waiting', says: 'Is there a table for me?' },
      },
    ],
    fix: { variant: fencedReads },
  },
  { ...brief, isOptional: true },
  {
    kind: 'break',
    id: 'repeat-a-token',
    replaces: ['one-table', 'distrust-the-lock'],
    title: 'Book twice, past a complete fence',
    situation:
      'Two servers each take a lease, read a restaurant’s table, and book it if free. The storage checks and saves the fencing token of every read and every booking.',
    rules:
      'Make both servers book. Server A has token 1, and B will soon ask for the lease. You may replace the lock service with an empty one.',
    concept: 'Tokens must not repeat',
    hints: [
      'Which token does an empty lock service give out first?',
      'Replace it before B asks. Then both servers must read before either books.',
    ],
    isOptional: true,
    scenario,
    variant: { ...fencedReads, workload: withBobAt(100 * ms) },
    network: {
      holds: ['read', 'write'],
      untilUs: second,
      actions: [
        {
          id: 'replace',
          label: 'Replace the lock service',
          commands: [{ verb: 'crash', node: 'lock', disk: 'lost' }, restart('lock')],
        },
      ],
    },
    goals: [goal('Nora and Bob have the table', 'The table isn’t booked twice', isBookedTwice)],
    explanations: [
      say(
        'The new lock service gave out token 1 again, so the storage accepted both servers. Fencing needs tokens that never repeat.',
      ),
    ],
    deadEnds: [
      say(
        'One server booked before the other had read the table, so the other can only read “taken”.',
        isBookedOnce,
      ),
      say('B has asked the old lock service, which knows that token 1 is taken. Replace it before B asks.'),
    ],
    outcomes: [
      { ...doubleBooking, decidedBy: [{ type: 'crashed' }], text: 'Token 1 was used twice: 2 bookings' },
      { when: [not(isBookedTwice)], text: 'No double booking', status: 'ok' },
    ],
    fix: { variant: { knobs: { checks: 'free table' } } },
  },
);
