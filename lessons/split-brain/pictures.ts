import { bothWays, ms, now, pause as pauseNode, resume, run, second, type Variant } from '#/course/author';
import {
  control,
  type PictureCard,
  type PictureRun,
  picture,
  still,
  type Token,
  type Wording,
} from '#/course/author/pictures';
import type { Booking } from '#/protocols/lease/types';
import * as variants from './scenario';

const BOOKED_ONCE = 'the table is booked at most once';

const takeover = { type: 'persisted', node: 'B', key: 'leads' } as const;
const leaderBands = [
  { text: 'leads', tone: 'stored', row: 'A', from: 0 },
  { text: 'leads too', tone: 'stored', row: 'B', from: takeover },
] as const;

const stepDown = { type: 'persisted', node: 'A', key: 'leads', nth: 2 } as const;

export const repair = picture.timeline({
  variant: variants.splitBrain,
  lanes: ['nora', 'A', 'B', 'bob'],
  from: 500 * ms,
  until: 5500 * ms,
  messages: { book: 'table?', answer: 'yes' },
  bands: [{ ...leaderBands[0], until: stepDown }, leaderBands[1]],
  notes: [{ at: stepDown, title: 'The network is back.', text: 'Server A steps down, too late.' }],
  verdict: () => ['One leader again, but still two bookings.', 'Both guests have already heard “yes”.'],
  caption: 'The dashed line is the partition.',
  checks: [{ expect: [run.violates(BOOKED_ONCE), run.has(stepDown)] }],
});

export const sides = picture.quorums({
  controls: { size: control.slider('Servers', [2, 3, 4, 5], { start: 3 }) },
  servers: ['A', 'B', 'C', 'D', 'E'],
  serverCount: ({ size }) => size,
  groups: [
    { label: 'Nora’s side', chip: 'Nora', start: ['A'], always: ['A'] },
    { label: 'Bob’s side', chip: 'Bob', start: ['B', 'C', 'D', 'E'], always: ['B'] },
  ],
  isExclusive: true,
  hasPartition: true,
  verdict({ first, second: other }) {
    if (!first.isQuorum && !other.isQuorum)
      return [
        'Neither side may book.',
        'Exactly half isn’t enough, because the other half could say the same.',
      ];
    return [`Only ${first.isQuorum ? 'Nora' : 'Bob'}’s side may book.`, 'The other side has less than half.'];
  },
  caption: 'Press + to move a server across the partition. Then set the slider to 2.',
  checks: [
    { expect: [run.counts('quorums', 2)], count: 0 },
    { where: ({ size }) => size === 2, expect: [run.counts('quorums', 0)] },
  ],
});

const labelToC =
  (label: string) =>
  ({ to }: { to: string }) =>
    to === 'C' ? label : null;
const majorityMessages = {
  elect: labelToC('may I lead?'),
  vote: 'vote',
  book: 'table?',
  store: labelToC('store'),
  stored: 'ok',
  answer: 'yes',
};

export const majority = picture.timeline({
  variant: variants.majority,
  properties: [BOOKED_ONCE],
  lanes: ['nora', 'A', 'C', 'B', 'bob'],
  from: second,
  until: 4600 * ms,
  messages: majorityMessages,
  bands: leaderBands,
  notes: [
    {
      at: { type: 'dropped', from: 'A', to: 'C', kind: 'store' },
      row: 'A',
      title: 'One of three.',
      text: 'Server A must not confirm.',
      tone: 'waiting',
    },
    {
      at: { type: 'persisted', node: 'B', key: 'table' },
      title: 'Two of three.',
      text: 'B confirms.',
      tone: 'ok',
    },
  ],
  verdict: () => [
    'Only Bob gets the table.',
    'Both servers believe that they lead, but only B reaches a majority.',
  ],
  caption: 'The dashed line is the partition.',
  checks: [
    {
      expect: [
        run.counts('bookings', 1),
        run.endsWith('bob-books', 'ok'),
        run.endsWith('nora-books', 'unknown'),
      ],
    },
  ],
});

const copyReachesC = { type: 'delivered', from: 'A', to: 'C', kind: 'store' } as const;

export const voter = picture.timeline({
  variant: {
    knobs: { partition: 0, majority: true },
    // A cut would be drawn as a line between A and C.
    script: [{ at: second, command: { verb: 'rule', links: bothWays('A', 'B'), rules: { loss: 1 } } }],
  },
  properties: [BOOKED_ONCE],
  lanes: ['nora', 'A', 'C', 'B', 'bob'],
  from: second,
  until: 4600 * ms,
  messages: majorityMessages,
  bands: leaderBands,
  notes: [
    { at: copyReachesC, row: 'C', title: 'C has voted for B.', text: 'It ignores A.', tone: 'waiting' },
  ],
  verdict: () => ['Only Bob gets the table.', 'Nora’s booking reaches C first, but from the old leader.'],
  caption: 'No message gets from A to B, or back.',
  checks: [
    {
      expect: [
        run.inOrder({ type: 'sent', from: 'C', to: 'B', kind: 'vote' }, copyReachesC),
        run.inOrder(copyReachesC, { ...copyReachesC, from: 'B' }),
        run.counts('bookings', 1),
        run.endsWith('bob-books', 'ok'),
        run.endsWith('nora-books', 'unknown'),
      ],
    },
  ],
});

/** For each gap in the code, a moment at which A is there. */
const GAP_TIMES_MS = [499, 507, 600, 725, 732];

const freezeAt = (gap: number, checks: string): Variant => {
  const at = Number(GAP_TIMES_MS[gap]) * ms;
  return {
    knobs: { checks, freeze: 0, 'checks-lease': true },
    script: [
      { at, command: pauseNode('A') },
      { at: at + 5 * second, command: resume('A') },
    ],
  };
};

const wasRefused = (facts: PictureRun) => facts.count({ type: 'sent', to: 'A', kind: 'rejected' }) > 0;

function getStorageCard(facts: PictureRun): PictureCard {
  const bookings = facts
    .effects<readonly Booking[]>('bookings')
    .flatMap((write) =>
      write.value
        .slice(-1)
        .map(
          ({ guest, server }): Token => ({ text: `${guest}, by ${server}`, tone: facts.mark(write, 'ok') }),
        ),
    );
  const refusals: Token[] = wasRefused(facts) ? [{ text: 'A is refused', look: 'hole', tone: 'plain' }] : [];
  const highest = facts.effects<number>('highest lock number').at(-1);
  return {
    icon: 'database',
    title: 'Storage',
    lists: [
      { label: 'last table', tokens: [...bookings, ...refusals] },
      ...(highest
        ? [{ label: 'highest token', tokens: [{ text: String(highest.value), tone: 'stored' as const }] }]
        : []),
    ],
  };
}

function describeFreeze(facts: PictureRun): Wording {
  if (facts.number('bookings') > 1)
    return ['The table is booked twice.', 'Server A’s lease ended after the check, and before the booking.'];
  if (wasRefused(facts))
    return ['Only Bob gets the table.', 'The storage has seen token 2, so it refuses A’s token 1.'];
  if (facts.count({ type: 'sent', from: 'A', kind: 'write' }) > 0)
    return ['Only Nora gets the table.', 'Server A had booked before it froze.'];
  return facts.history.requests.some(({ observation }) => observation?.value === 'lease is over')
    ? [
        'Only Bob gets the table.',
        'Server A’s check comes after the freeze, and shows that the lease is over.',
      ]
    : ['Only Bob gets the table.', 'Server A reads after the freeze, and sees that the table is taken.'];
}

const drawFreeze = (
  checks: 'nothing' | 'all tokens',
  claim: Pick<Parameters<typeof picture.crashPoint>[0], 'caption' | 'checks'>,
) => {
  const token = checks === 'nothing' ? '' : 'lease.token';
  return picture.crashPoint({
    extraScenario: 'frozen-lease',
    code: [
      'const lease = await locks.acquire();',
      `if (await db.isTaken(${token})) return;`,
      'if (lease.hasExpired()) return;',
      `await db.book('Nora'${token && `, ${token}`});`,
    ],
    start: 3,
    fault: 'Freeze',
    after: 'After A has woken up',
    variant: ({ gap }) => freezeAt(gap, checks),
    cards: (facts) => [getStorageCard(facts)],
    verdict: describeFreeze,
    ...claim,
  });
};

export const pause = drawFreeze('nothing', {
  caption: 'This is A’s code. Drag the freeze to another line.',
  checks: [
    { at: { gap: 3 }, expect: [run.violates(BOOKED_ONCE)] },
    { at: { gap: [0, 1, 2, 4] }, expect: [run.hasStatus('ok')] },
  ],
});

export const fenced = drawFreeze('all tokens', {
  caption: 'Server A’s code, with the token on its read and its write. Drag the freeze to any line.',
  checks: [
    { expect: [run.hasStatus('ok'), run.counts('bookings', 1)] },
    { at: { gap: 3 }, expect: [run.has({ type: 'sent', to: 'A', kind: 'rejected' })] },
  ],
});

export const reads = picture.timeline({
  extraScenario: 'frozen-lease',
  controls: {
    checks: control.choice(
      'Storage saves tokens of',
      { 'write tokens': 'writes only', 'all tokens': 'reads too' },
      'write tokens',
    ),
  },
  variant: ({ checks }) => ({ knobs: { checks, freeze: 3 } }),
  lanes: ['A', 'storage', 'B'],
  from: 3400 * ms,
  messages: { read: 'free? token 2', table: true, write: true, rejected: 'refused' },
  verdict: (facts) =>
    wasRefused(facts)
      ? ['Only Bob gets the table.', 'The storage saved token 2 from B’s read, so it refuses A.']
      : [
          'The table is booked twice.',
          'The read’s token isn’t saved, so the storage accepts write 1, and then write 2.',
        ],
  caption: 'Server A wakes up just after B has read that the table is free.',
  checks: [
    { at: { checks: 'write tokens' }, expect: [run.violates(BOOKED_ONCE)] },
    { at: { checks: 'all tokens' }, expect: [run.hasStatus('ok'), run.endsWith('bob-books', 'ok')] },
  ],
});

export const refusedToken = still({
  checks: [
    {
      quote: 'Server A wakes up and writes,',
      expect: [
        run.inOrder(
          { type: 'resumed', node: 'A' },
          { type: 'sent', kind: 'write', from: 'A', contains: { token: 1, guest: 'Nora' } },
        ),
      ],
    },
    {
      quote: 'but its token is too old.',
      expect: [now.stores('storage', 'highest lock number', 2), now.waiting({ kind: 'write', from: 'A' })],
    },
  ],
});

export const tokensInOrder = still({
  checks: [
    {
      quote: 'The tokens arrived in order,',
      expect: [
        run.inOrder(
          { type: 'delivered', kind: 'write', contains: { token: 1, guest: 'Nora' } },
          { type: 'delivered', kind: 'write', contains: { token: 2, guest: 'Bob' } },
        ),
      ],
    },
    { quote: 'and the table is booked twice.', expect: [run.counts('bookings', 2)] },
  ],
});

export const repeatedToken = still({
  checks: [
    {
      quote: 'Both servers have token 1,',
      expect: [
        ...['A', 'B'].map((to) => run.has({ type: 'delivered', kind: 'lock', to, contains: { token: 1 } })),
      ],
    },
    {
      quote: 'so the storage accepts both bookings.',
      expect: [
        now.node('storage', {
          durable: {
            bookings: [
              { server: 'A', token: 1 },
              { server: 'B', token: 1 },
            ],
          },
        }),
      ],
    },
  ],
});
