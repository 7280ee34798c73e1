import { bothWays, crash, cut, definePuzzles, ms, not, now, run, say, second } from '#/course/author';
import scenario from './scenario';

const book = (guest: string, at: number) => {
  const node = guest.toLowerCase();
  return { id: `${node}-books`, at, node, op: { f: 'book', value: guest } };
};

const isBookedTwice = run.counts('bookings', 2);
const hasBooking = (server: string, guest: string) => now.stores(server, 'table', guest);
const isUnanswered = not(run.endsWith('bob-books', 'ok'));

export default definePuzzles(
  {
    kind: 'break',
    id: 'book-it-twice',
    title: 'Give the last table to both guests',
    rules:
      'Each leader books from its own copy. Heartbeats (♥) carry the booking, and A sends them only once more. Followers pass requests to their leader. After 1 s with no heartbeat, B leads.',
    concept: 'Split brain',
    hints: [
      'B must lead before Bob’s request arrives, and must not know about Nora.',
      'Let Nora book first, so that A’s next heartbeat has her name. Deliver it only to C.',
    ],
    scenario,
    variant: { params: { heartbeatUs: 600 * ms }, workload: [book('Nora', 0), book('Bob', 0)] },
    network: {
      holds: ['heartbeat', { kind: 'book', from: 'nora' }, { kind: 'book', from: 'bob' }],
      keepsLatest: ['heartbeat'],
      untilUs: 1100 * ms,
      opening: ['deliver heartbeat 1 A>B', 'deliver heartbeat 1 A>C'],
    },
    goals: [say('Both have the table', isBookedTwice), say('C’s copy says Nora', hasBooking('C', 'Nora'))],
    explanations: [
      say(
        'Server A never crashed, but to B a late heartbeat looks the same as a crash. B took over and booked from its own copy, without asking another server. Copies on A and C don’t protect Nora’s booking if B may decide alone.',
      ),
    ],
    deadEnds: [
      say(
        'B was still a follower, so A booked for Bob. Now Nora’s name can’t reach C in time.',
        hasBooking('A', 'Bob'),
      ),
      say(
        'B was still a follower, so it passed Bob’s request to A, which had booked for Nora.',
        run.has({ type: 'sent', kind: 'book', from: 'B' }),
      ),
      say('B now knows about Nora’s booking, so it won’t give Bob the table.', hasBooking('B', 'Nora')),
      say(
        'These heartbeats left before Nora had booked, and the puzzle ends before A sends more.',
        not(hasBooking('A', 'Nora')),
      ),
      say(
        'C now follows B, so it ignores A’s heartbeat with Nora’s booking.',
        now.node('C', { state: { leader: 'B' } }),
      ),
    ],
    fix: { variant: { knobs: { majority: true } } },
  },
  {
    kind: 'defend',
    id: 'one-table',
    title: 'Book once, and survive a crash',
    rules:
      'Takeovers and bookings are decisions. Never book twice, even if A is cut off. If A crashes, you need a new leader within 2.5 s. Each timeout starts a new takeover, and a vote takes 0.6 s.',
    concept: 'Majority quorum',
    hints: [
      'A partition can last longer than any timeout. Which rule can’t say yes on both sides?',
      'A vote must come back before B’s next timeout, and B must lead before Bob asks.',
    ],
    scenario: { ...scenario, stop: { atUs: 10 * second }, playbackUsPerSecond: 1500 * ms },
    variant: { knobs: { partition: 0 } },
    choices: [
      {
        label: 'Decisions need',
        options: [
          { id: 'alone', label: '1 server', variant: { knobs: { majority: false } } },
          { id: 'majority', label: '2 servers', variant: { knobs: { majority: true } } },
        ],
      },
      {
        label: 'Timeout',
        options: [0.5, 1.5, 3, 5].map((takeover) => ({
          id: `${takeover * 1000}-ms`,
          label: `${takeover} s`,
          variant: { knobs: { takeover } },
        })),
      },
    ],
    trials: [
      {
        title: 'A is cut off',
        variant: {
          script: [{ at: 750 * ms, command: cut(bothWays('A', 'B', 'C')) }],
          workload: [book('Nora', 6 * second), book('Bob', 6500 * ms)],
        },
        failures: [
          say(
            'Both guests have the table. The partition lasted longer than the timeout, and each leader booked alone.',
            isBookedTwice,
          ),
        ],
        success: 'No double booking: A couldn’t reach a second server, so Nora got no answer.',
      },
      {
        title: 'A crashes',
        variant: { script: [{ at: second, command: crash('A') }], workload: [book('Bob', 3200 * ms)] },
        failures: [
          say(
            'Bob got no answer. A vote takes 0.6 s, but B started again every 0.5 s, so each vote came too late.',
            isUnanswered,
            now.params({ takeoverUs: 500 * ms }),
          ),
          say(
            'Bob got no answer. B’s timeout hadn’t ended, so it passed his request to A, which was down.',
            isUnanswered,
          ),
        ],
        success: 'Another server took over in time, and Bob got the table.',
      },
    ],
    explanation:
      'Only one side of a partition can have two of the three servers, and any two include a copy of each confirmed booking. The timeout only decides how soon you can book again. The price: Nora’s side gets no answer.',
  },
);
