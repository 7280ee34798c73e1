import { crash, ms, now, restart, run, second } from '#/course/author';
import { control, type PictureRun, picture, still, type Token, type Wording } from '#/course/author/pictures';
import * as variants from './scenario';

const status = (node: string, nth: number) => ({ type: 'persisted', key: 'status', node, nth }) as const;
const decided = { type: 'persisted', key: 'log', nth: 2 } as const;
const ends = (hotel: string, airline: string) => run.hasFacts({ statuses: { hotel, airline } });

/** Returns what a node had last written under this key. */
const read = (facts: PictureRun, node: string, key: string, atUs = Infinity) =>
  facts.effects<string>(key).findLast((write) => write.node === node && write.at <= atUs)?.value;

/** Shows a participant's lock, and what follows it. */
function getBands(facts: PictureRun, node: 'hotel' | 'airline') {
  const item = node === 'hotel' ? 'room' : 'seat';
  const [first, last] = [status(node, 1), status(node, 2)];
  const end = read(facts, node, 'status');
  if (end === 'voted no') return [{ text: 'full', tone: 'plain', from: first } as const];
  const lock = { text: `${item} locked`, from: first };
  if (end === 'prepared') return [lock];
  return [
    { ...lock, until: last },
    end === 'committed'
      ? ({ text: 'booked', tone: 'ok', isSolid: true, from: last } as const)
      : ({
          text: end === 'gave up' ? 'gave up' : 'aborted',
          tone: 'plain',
          isSolid: true,
          from: last,
        } as const),
  ];
}

const formatVote = ({ body }: { readonly body: unknown }) => String(body);

export const protocol = picture.timeline({
  controls: { isFull: control.toggle('Hotel is full') },
  variant: ({ isFull }) => ({
    ...variants.withScript([], { 'hotel-full': isFull }),
    params: { sendIntervalUs: 0 },
  }),
  lanes: ['hotel', 'site', 'airline'],
  messages: { prepare: 'prepare', vote: formatVote, commit: 'commit', abort: 'abort' },
  bands: (facts) => [...getBands(facts, 'hotel'), ...getBands(facts, 'airline')],
  marks: [{ at: decided, icon: 'database', tone: 'stored' }],
  notes: (facts) => [
    {
      at: status('airline', 1),
      title: 'Phase 1: vote.',
      text: 'A yes vote can’t be taken back.',
      edge: 'below',
    },
    {
      at: decided,
      title: 'Phase 2: decide.',
      text: `The site logs “${read(facts, 'site', 'log')}”, then sends it.`,
      edge: 'above',
    },
  ],
  verdict: (facts) =>
    read(facts, 'site', 'log') === 'commit'
      ? ['Nora has a room and a seat.', 'Both voted yes, so both commit.']
      : ['Nothing is half booked.', 'A single “no” aborts the whole trip.'],
  caption: 'Make the hotel full, and watch the airline’s seat.',
  checks: [
    { at: { isFull: false }, expect: [ends('committed', 'committed')] },
    { at: { isFull: true }, expect: [ends('voted no', 'aborted')] },
  ],
});

const RESTART_US = 3 * second;

/** The crash for each gap. The hotel's vote arrives at 380 ms. The airline's, at 420 ms, cancels a timer and writes the log. */
const CRASHES = [
  { at: 0, command: crash('site', { afterEffect: 1 }) },
  { at: 400 * ms, command: crash('site', { afterEffect: 0, on: 'vote' }) },
  { at: 400 * ms, command: crash('site', { afterEffect: 2, on: 'vote' }) },
  variants.crashSite(500 * ms),
  variants.crashSite(700 * ms),
];

function getLists(facts: PictureRun, atUs: number) {
  const log = read(facts, 'site', 'log', atUs);
  const getToken = (node: string, item: string, icon: 'hotel' | 'plane'): Token => {
    const state = read(facts, node, 'status', atUs);
    if (state === 'prepared') return { text: `${item} locked`, icon: 'lock', tone: 'waiting' };
    return state === 'committed'
      ? { text: `${item} booked`, icon, tone: 'ok' }
      : { text: `${item} free`, icon };
  };
  const decision: Token =
    log === 'commit' || log === 'abort'
      ? { text: log, tone: 'stored' }
      : { text: 'no decision', look: 'hole' };
  return [
    { label: 'site’s log', tokens: [decision] },
    {
      label: 'participants',
      tokens: [getToken('hotel', 'room', 'hotel'), getToken('airline', 'seat', 'plane')],
    },
  ];
}

export const recovery = picture.crashPoint({
  code: [
    'await prepare(hotel, airline);',
    "await log.write('commit');",
    'await hotel.commit();',
    'await airline.commit();',
  ],
  start: 3,
  after: 'The site crashes, and comes back',
  variant: ({ gap }) => ({
    ...variants.withScript([...CRASHES.slice(gap, gap + 1), { at: RESTART_US, command: restart('site') }]),
    workload: [{ at: 20 * ms, node: 'site', op: { f: 'book', value: 'trip' } }],
  }),
  properties: ['atomic', 'locks are short'],
  cards: (facts) => [
    { icon: 'crashed', title: 'While down', lists: getLists(facts, RESTART_US - 1) },
    { icon: 'globe', title: 'Restarted', lists: getLists(facts, Infinity) },
  ],
  verdict(facts): Wording {
    const isBooked = read(facts, 'site', 'log') === 'commit';
    const headline = isBooked ? 'Both commit' : 'Both abort';
    if (facts.status === 'ok') return [`${headline}.`, 'No lock has to wait for the site.'];
    return [
      `${headline}, but the seat stays locked until the restart.`,
      isBooked
        ? 'The site finds “commit” in its log, and sends it again.'
        : 'The site finds no decision, so it aborts.',
    ];
  },
  caption: 'Drag the crash. Before the log write, both abort. After it, both commit.',
  checks: [
    { at: { gap: [0, 1] }, expect: [ends('aborted', 'aborted')] },
    { at: { gap: [2, 3, 4] }, expect: [ends('committed', 'committed')] },
    { at: { gap: [1, 2, 3] }, expect: [run.counts('seatLockedMs', { atLeast: 2800 })] },
    { at: { gap: [0, 4] }, expect: [run.hasStatus('ok')] },
  ],
});

const LIMITS = { short: 2, long: 5 };
const getLockedSeconds = (facts: PictureRun) => Math.round(facts.number('seatLockedMs') / 100) / 10;

export const limits = picture.curve({
  x: {
    label: 'The site’s outage',
    format: (seconds) => `${seconds} s down`,
    values: [0, 1, 2, 3, 4, 5, 6, 7, 8],
    start: 7,
  },
  controls: {
    limit: control.choice('Give up', { short: 'after 2 s', long: 'after 5 s', never: 'never' }, 'long'),
  },
  variant: ({ x, limit }) => ({
    knobs: { downtime: x, ...(limit === 'never' ? { 'gives-up': false } : { limit: LIMITS[limit] }) },
  }),
  plots: [{ title: 'How long the seat stays locked', unit: 's', value: getLockedSeconds }],
  verdict: (facts) =>
    facts.status === 'violated'
      ? [
          'Nora has a room, but no seat.',
          `The airline gave up after ${getLockedSeconds(facts)} s, before the site was back.`,
        ]
      : ['Nora has a room and a seat.', `The airline waited ${getLockedSeconds(facts)} s for the decision.`],
  caption:
    'Drag the outage. Wherever a line is flat, the airline gave up, and Nora lost her seat. Only never giving up is always safe.',
  checks: [
    {
      where: ({ x, limit }) => limit !== 'never' && x >= LIMITS[limit],
      expect: [ends('committed', 'gave up')],
    },
    {
      where: ({ x, limit }) => limit === 'never' || x < LIMITS[limit],
      expect: [ends('committed', 'committed')],
    },
  ],
});

export const blockedBySite = still({
  checks: [
    {
      quote: 'Both have voted yes,',
      expect: [
        ...['hotel', 'airline'].map((from) => run.has({ type: 'sent', kind: 'vote', from, contains: 'yes' })),
      ],
    },
    {
      quote: 'and wait for the site.',
      expect: [
        run.hasFacts({ statuses: { hotel: 'prepared', airline: 'prepared' } }),
        now.node('site', { status: 'crashed' }),
      ],
    },
    {
      quote: 'Ben waits too,',
      expect: [
        now.node('airline', { state: { waiting: [{ customer: 'ben' }] } }),
        run.endsWith('ben-buys', 'open'),
      ],
    },
    {
      quote: 'although he has never used it.',
      expect: [
        run.has({ type: 'sent', from: 'ben', to: 'airline' }),
        run.has({ type: 'sent', from: 'ben', to: 'site' }, 0),
      ],
    },
  ],
});

export const halfATrip = still({
  checks: [
    { quote: 'Nora was told “booked”,', expect: [run.returns('nora-books', 'booked')] },
    { quote: 'and has a room.', expect: [now.node('hotel', { durable: { status: 'committed' } })] },
    {
      quote: 'Ben has her seat.',
      expect: [
        now.node('airline', { durable: { status: 'gave up', buyer: 'ben' } }),
        run.returns('ben-buys', 'booked'),
      ],
    },
  ],
});

export const abortAfterYes = still({
  checks: [
    {
      quote: 'Both voted yes,',
      expect: [
        ...['hotel', 'airline'].map((from) => run.has({ type: 'sent', kind: 'vote', from, contains: 'yes' })),
      ],
    },
    { quote: 'and the site’s log says “abort”.', expect: [now.node('site', { durable: { log: 'abort' } })] },
  ],
});
