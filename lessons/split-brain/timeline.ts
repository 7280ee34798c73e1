import { defineTimeline, ms, not, now, run } from '#/course/author';
import { stepDownOf } from './conditions';

const heartbeat = { type: 'sent', kind: 'heartbeat', from: 'A', to: 'B' } as const;
const bookingArrows = [
  { on: { type: 'sent', kind: 'answer', contains: true }, isDeciding: true },
  { on: { type: 'sent', kind: 'answer' } },
  { on: { type: 'sent', kind: 'book' } },
] as const;

/** Shows that two servers lead at once, and that each says yes to its own guest. */
export const replicasTimeline = defineTimeline({
  lanes: { nora: 'Nora', A: 'A', C: 'C', B: 'B', bob: 'Bob' },
  untilUs: 5050 * ms,
  arrows: [
    { on: { ...heartbeat, contains: null }, label: 'heartbeats', isDeciding: true, repeats: 'hidden' },
    { on: heartbeat, isDeciding: true, repeats: 'hidden' },
    ...['A', 'B'].map(
      (to) =>
        ({
          on: { type: 'sent', kind: 'heartbeat', to },
          label: 'I lead',
          repeats: 'hidden',
          when: [run.has(stepDownOf(to))],
        }) as const,
    ),
    ...bookingArrows,
    { on: { type: 'sent', kind: 'store' } },
    { on: { type: 'sent', kind: 'stored' } },
    { on: { type: 'sent', kind: 'elect' } },
    { on: { type: 'sent', kind: 'vote' }, label: '' },
  ],
  bars: [
    {
      from: { type: 'persisted', key: 'leads', contains: true },
      until: [{ type: 'persisted', key: 'leads' }, { type: 'crashed' }],
      label: 'leads',
      tone: 'ok',
      endLabel: 'steps down',
    },
  ],
  marks: [
    { on: { type: 'completed', outcome: 'ok', nth: 2 }, label: 'gets it too', tone: 'harm' },
    { on: { type: 'completed', outcome: 'ok' }, label: 'gets the table', tone: 'ok' },
    { on: { type: 'completed', observation: 'timeout' }, label: 'gives up' },
    { on: { type: 'timer fired', name: 'takeover' }, label: 'times out' },
  ],
});

/** Shows each of A's heartbeats, because the last that arrives starts B's timer. */
export const takeoverTimeline = defineTimeline({
  ...replicasTimeline,
  lanes: { nora: 'Nora', A: 'A', B: 'B', bob: 'Bob' },
  untilUs: 4200 * ms,
  arrows: [
    { on: heartbeat, label: '♥', repeats: 'full' },
    {
      on: { ...heartbeat, from: 'B', to: 'A', contains: null },
      label: 'I lead',
      isDeciding: true,
      repeats: 'hidden',
    },
    ...bookingArrows,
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
    { on, label: 'checks: lease is over', tone: 'waiting', when: [checksLease, not(checksTwice), ...stops] },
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
    { on: { type: 'sent', kind: 'read' } },
    { on: { type: 'sent', kind: 'table' } },
    { on: { type: 'sent', kind: 'lock' }, label: '' },
  ],
  bars: [
    ...SERVERS.map(
      (server) =>
        ({
          from: { type: 'sent', kind: 'lock', to: server },
          until: [{ type: 'timer fired' }, { type: 'delivered', kind: 'release', from: server }],
          label: `${server}’s lease`,
          tone: server === 'A' ? 'stored' : 'waiting',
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
    ...SERVERS.flatMap(markChecks),
    { on: { type: 'persisted', key: 'bookings', nth: 2 }, label: 'booked twice', tone: 'harm' },
    { on: { type: 'persisted', key: 'bookings' }, label: 'booked', tone: 'ok' },
  ],
});
