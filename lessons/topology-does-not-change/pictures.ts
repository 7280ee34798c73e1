import { now, numbers, run, second } from '#/course/author';
import {
  control,
  findCalls,
  formatCount,
  type PictureRun,
  picture,
  type Span,
  still,
} from '#/course/author/pictures';

const PHONES = { nora: 'Nora', ben: 'Ben', ivy: 'Ivy' };
const MOVE_US = 8 * second;

const parts = {
  old: { label: 'Elm St: Sam', tone: 'stored', look: 'tint' },
  stale: { label: 'Elm St: hairdresser', tone: 'waiting' },
  new: { label: 'Oak St: Sam', tone: 'ok', look: 'tint' },
} as const;

/** Returns a row for each phone, with a span for each address that it has cached. */
const getCopies = (facts: PictureRun, ttl: number, drain: number) =>
  Object.entries(PHONES).map(([phone, label]) => ({
    label,
    detail: formatCount(facts.count({ type: 'sent', kind: 'wrong address', to: phone }), 'wrong order'),
    spans: findCalls(facts, { type: 'sent', kind: 'lookup', from: phone }).flatMap(
      ({ reply }, i): Span<keyof typeof parts>[] => {
        if (!reply?.arrivedUs) return [];
        const [fromUs, untilUs] = [reply.arrivedUs, reply.arrivedUs + ttl * second];
        if (facts.find({ type: 'sent', kind: 'address', to: phone, message: i + 1, contains: 'new' }))
          return [{ fromUs, parts: [['new', untilUs]] }];
        const closesUs = Math.min(untilUs, MOVE_US + drain * second);
        return [
          {
            fromUs,
            parts: [
              ['old', closesUs],
              ['stale', untilUs],
            ],
          },
        ];
      },
    ),
  }));

const wholeRun = { parts, fromUs: 0, untilUs: 30 * second };
const moves = { atUs: MOVE_US, text: 'Sam moves' };

const describeMisdirected = (facts: PictureRun) =>
  facts.number('misdirected') > 0
    ? `The hairdresser gets ${formatCount(facts.number('misdirected'), 'order')}.`
    : 'No order goes to the hairdresser.';

export const copies = picture.callTree({
  controls: { ttl: control.slider('Cache TTL', [2, 5, 10], { start: 10, unit: 's' }) },
  variant: ({ ttl }) => ({ knobs: { 'address-ttl': ttl } }),
  timeline: { ...wholeRun, rows: (facts, { ttl }) => getCopies(facts, ttl, 0), moments: [moves] },
  verdict: (facts) => [
    describeMisdirected(facts),
    'Each phone uses the old address until its own copy expires.',
  ],
  caption:
    'With a TTL of 10 s, 11 orders go wrong. Ivy’s phone gets its copy just before the move, so it is wrong the longest.',
  checks: [
    {
      at: { ttl: 10 },
      expect: [run.counts('misdirected', 11), run.has({ type: 'sent', kind: 'wrong address', to: 'ivy' }, 6)],
    },
  ],
});

export const tradeOff = picture.curve({
  x: { label: 'Cache TTL', values: [0, 2, 6, 8, 10, 12], start: 10, unit: 's' },
  variant: ({ x }) => ({ knobs: { 'address-ttl': x } }),
  plots: [
    { title: 'Orders at the wrong shop', value: (facts) => facts.number('misdirected') },
    { title: 'Lookups', value: (facts) => facts.number('lookups') },
  ],
  verdict: (facts) => [describeMisdirected(facts), `The phones make ${facts.number('lookups')} lookups.`],
  caption:
    'Three phones order every 2 s, without draining. Drag from 10 s to 0. Wrong orders fall from 11 to 3, while lookups rise from 9 to 43.',
  checks: [
    { at: { x: 10 }, expect: numbers({ misdirected: 11, lookups: 9 }) },
    { at: { x: 0 }, expect: numbers({ misdirected: 3, lookups: 43 }) },
  ],
});

export const drain = picture.callTree({
  controls: { drain: control.slider('Drain time', [0, 2, 4, 6, 8, 10], { start: 10, unit: 's' }) },
  variant: ({ drain }) => ({ knobs: { 'grace-period': drain } }),
  timeline: {
    ...wholeRun,
    rows: (facts, { drain }) => getCopies(facts, 10, drain),
    moments: (_, { drain }) =>
      drain > 0
        ? [moves, { atUs: MOVE_US + drain * second, text: 'draining ends', tone: 'waiting' }]
        : [moves],
  },
  verdict: (facts) => [
    describeMisdirected(facts),
    facts.number('misdirected') > 0
      ? 'The kitchen in Elm St closes while copies of its address are still in use.'
      : 'The kitchen in Elm St stays open until the last copy of its address has expired.',
  ],
  caption:
    'The three phones’ copies again, with a TTL of 10 s and no extra lookups. Shorten the drain time, and orders go wrong again.',
  checks: [
    { at: { drain: 10 }, expect: numbers({ misdirected: 0, lookups: 9 }) },
    { where: ({ drain }) => drain < 10, expect: numbers({ misdirected: { atLeast: 1 } }) },
  ],
});

export const outlivedDrain = still({
  checks: [
    {
      quote: 'Sam drained for a whole TTL,',
      expect: [
        now.params({ addressTtlUs: 5 * second, gracePeriodUs: 5 * second }),
        run.has({ type: 'persisted', node: 'old', key: 'ledger' }),
        now.node('old', { state: { isOpen: false } }),
      ],
    },
    {
      quote: 'and Ben’s phone still says Elm St.',
      expect: [
        now.node('ben', { state: { addressCache: { address: 'old' } } }),
        now.node('book', { state: { address: 'new' } }),
      ],
    },
  ],
});
