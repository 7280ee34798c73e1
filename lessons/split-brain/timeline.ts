import { anyOf, defineTimeline, ms, not, now, run } from '#/course/author';
import { copyReaches, GUESTS, ignoresNora } from './conditions';

const heartbeat = { type: 'sent', kind: 'heartbeat', from: 'A', to: 'B' } as const;
const yesTo = (to: string) => ({ type: 'sent', kind: 'answer', to, contains: true }) as const;

/** The guests have no lanes, so each request and answer is marked at the guest's server. */
const guestMarks = GUESTS.flatMap(
  ({ name, node, other }) =>
    [
      {
        on: yesTo(node),
        label: `yes to ${name} too`,
        tone: 'harm',
        when: [run.inOrder(yesTo(other.toLowerCase()), yesTo(node))],
      },
      { on: yesTo(node), label: `yes to ${name}`, tone: 'ok' },
      { on: { ...yesTo(node), contains: false }, label: `no to ${name}` },
      {
        on: { type: 'delivered', kind: 'book', from: node },
        label: `${name} asks`,
        // An immediate answer has the same place.
        when: [
          anyOf(
            not(run.has({ type: 'sent', kind: 'answer', to: node })),
            run.has({ type: 'sent', kind: 'store', contains: name }),
            run.has({ type: 'sent', kind: 'book', contains: name }, { atLeast: 2 }),
          ),
        ],
      },
    ] as const,
);
const forwardingArrows = ['book', 'answer'].map(
  (kind) => ({ on: { type: 'sent', kind }, label: '' }) as const,
);

/** Shows that two servers lead at once, and that each says yes to its own guest. */
export const replicasTimeline = defineTimeline({
  lanes: { A: 'A', C: 'C', B: 'B' },
  untilUs: 5050 * ms,
  arrows: [
    { on: { ...heartbeat, message: 2 }, label: '', isDeciding: true },
    { on: { ...heartbeat, contains: null }, label: 'heartbeats', isDeciding: true },
    { on: heartbeat, label: '{guest}’s booking', isDeciding: true },
    ...forwardingArrows,
  ],
  bars: [
    {
      from: { type: 'persisted', key: 'leads', contains: true },
      until: [{ type: 'persisted', key: 'leads' }, { type: 'crashed' }],
      label: 'leads',
      tone: 'stored',
      endLabel: 'steps down',
    },
  ],
  marks: [...guestMarks, { on: { type: 'timer fired', name: 'takeover' }, label: 'times out' }],
});

/** Shows which leader gets its booking stored by another server. */
export const quorumTimeline = defineTimeline({
  ...replicasTimeline,
  arrows: [
    { on: { type: 'sent', kind: 'store' }, label: 'copy', isDeciding: true },
    { on: { type: 'sent', kind: 'stored' }, isDeciding: true },
    ...forwardingArrows,
  ],
  marks: [
    ...guestMarks,
    ...['A', 'B', 'C'].map(
      (to) => ({ on: { type: 'sent', kind: 'vote', to, nth: 1 }, label: `votes for ${to}` }) as const,
    ),
    ...['B', 'C'].map((node) => ({
      on: copyReaches(node, 'A', 'Nora'),
      label: 'ignores A',
      when: ignoresNora(node),
    })),
  ],
});

const SERVERS = ['A', 'B'];

/** A server's first timer is its check. An error without a write can then only mean that the check failed. */
const markChecks = (node: string) => {
  const on = { type: 'timer fired', node, nth: 1 } as const;
  const checksLease = now.params({ checksLease: true });
  const stops = [
    run.has({ type: 'completed', node, observation: 'error' }),
    not(run.has({ type: 'sent', kind: 'write', from: node })),
  ];
  const checksTwice = now.params({ checksTwice: true });
  return [
    { on, label: 'checks: lease is over', tone: 'plain', when: [checksLease, not(checksTwice), ...stops] },
    {
      on: { type: 'queued', node, name: 'work on the booking', nth: 1 },
      label: 'check is due',
      when: [checksLease, run.inOrder({ type: 'queued', node, name: 'work on the booking' }, on)],
    },
    { on, label: 'checks the lease', when: [checksLease] },
    { on: { ...on, nth: 2 }, label: 'again', when: [checksTwice] },
  ] as const;
};

/** Shows where A's check, A's write and B's read fall, relative to the end of A's lease. */
export const leaseTimeline = defineTimeline({
  lanes: { lock: 'Lock', A: 'A', storage: 'Storage', B: 'B' },
  untilUs: 6800 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'write', from: 'A' }, isDeciding: true },
    { on: { type: 'sent', kind: 'table', to: 'B' }, isDeciding: true },
    { on: { type: 'sent', kind: 'rejected' }, isDeciding: true },
    { on: { type: 'sent', kind: 'write' } },
    { on: { type: 'sent', kind: 'read' }, label: '' },
    { on: { type: 'sent', kind: 'table' } },
  ],
  bars: [
    ...SERVERS.map(
      (server) =>
        ({
          from: { type: 'sent', kind: 'lock', to: server },
          until: [{ type: 'timer fired' }, { type: 'delivered', kind: 'release', from: server }],
          label: `${server}’s lease`,
          tone: 'stored',
        }) as const,
    ),
    {
      from: { type: 'persisted', key: 'highest lock number', contains: 2 },
      until: [],
      label: 'highest: #2',
      tone: 'ok',
    },
  ],
  marks: [
    ...markChecks('A'),
    // B's check matters only if it fails.
    markChecks('B')[0],
    { on: { type: 'persisted', key: 'bookings', nth: 2 }, label: 'booked twice', tone: 'harm' },
    { on: { type: 'persisted', key: 'bookings' }, label: 'booked', tone: 'ok' },
  ],
});
