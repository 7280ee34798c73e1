import { crash, ms, now, numbers, pause, resume, run, type Variant } from '#/course/author';
import {
  control,
  formatCount,
  type LogEntry,
  type LogRow,
  type PictureRun,
  picture,
  still,
  type Wording,
} from '#/course/author/pictures';
import type { View } from '#/engine/sim';
import { getPaidUs } from '#/protocols/consumer-group/scenarios/logs-and-consumers';
import type { GroupDisk, GroupParams, Refund } from '#/protocols/consumer-group/types';
import { shortLog } from './scenario';

const getDisk = (view: View, id: string) =>
  (view.nodes.find((node) => node.id === id)?.durable ?? {}) as Partial<GroupDisk>;

const crashAfter = (paid: number, commit: GroupParams['commit']): Variant => ({
  knobs: { commit, down: 0 },
  script: [{ at: getPaidUs(paid, commit), command: crash('A') }],
});

const PAID = { text: 'paid', tone: 'ok' } as const;
const PAID_AGAIN = { text: 'paid again', tone: 'harm', look: 'solid' } as const;
const SKIPPED = { text: 'never paid', tone: 'harm', look: 'hole' } as const;

/** Returns the log with the offset that survives the crash, and the payments before and after the crash. */
function getCrashRows(facts: PictureRun, crashUs: number): LogRow[] {
  const atCrash = facts.viewAt(crashUs);
  const stored = getDisk(atCrash, 'database')['stored offset'];
  const offset = stored ?? getDisk(atCrash, 'broker').committed ?? 0;
  const log = facts.effects<Refund>('log');
  const places = log.map((entry) => {
    const payments = facts.effects<Refund>('payments').filter(({ value }) => value.id === entry.value.id);
    const text = String(entry.value.offset);
    const [byA, byB] = [payments.some(({ at }) => at <= crashUs), payments.some(({ at }) => at > crashUs)];
    if (byA) return { text, before: { ...PAID, text }, after: byB ? { ...PAID_AGAIN, text } : null };
    return { text, before: null, after: { ...(byB ? PAID : SKIPPED), text } };
  });
  const span =
    offset < log.length
      ? { from: offset, until: log.length - 1, text: 'left for B' }
      : { from: 0, until: offset - 1, text: 'counted as done' };
  return [
    {
      label: 'Log',
      icon: 'mail',
      note: `${stored === undefined ? 'committed' : 'stored'} offset\u00a0${offset}`,
      from: 0,
      entries: places.map(({ text }) => ({ text, tone: 'stored' })),
      span: { ...span, tone: 'plain' },
    },
    {
      label: 'A pays',
      icon: 'crashed',
      note: 'then crashes',
      from: 0,
      entries: places.map(({ before }) => before),
    },
    {
      label: 'B pays',
      icon: 'server',
      note: 'after the crash',
      from: 0,
      entries: places.map(({ after }) => after),
    },
  ];
}

function describeCrash(facts: PictureRun, paid: number): Wording {
  const [repeated, skipped] = [facts.number('repeated'), facts.number('skipped')];
  if (repeated > 0)
    return [
      `${formatCount(repeated, 'refund is', 'refunds are')} paid twice.`,
      'Consumer A committed nothing, so B starts at offset 0.',
    ];
  if (skipped > 0)
    return [
      `${formatCount(skipped, 'refund is', 'refunds are')} never paid.`,
      'Consumer A committed offset 10, so B finds nothing to do.',
    ];
  return ['Every refund is paid once.', `The database holds offset ${paid}, so B starts there.`];
}

const paid = control.slider('Consumer A crashes after', [1, 2, 3, 4, 5, 6, 7, 8, 9], {
  start: 7,
  format: (count) => formatCount(count, 'refund'),
});

export const repeats = picture.logs({
  variant: { ...crashAfter(2, 'after'), ...shortLog },
  rows: (_view, facts) => getCrashRows(facts, getPaidUs(2, 'after')),
  columns: [0, 2],
  legend: [PAID, PAID_AGAIN],
  verdict: (facts) => describeCrash(facts, 2),
  caption: 'B repeats everything that A did after its last commit.',
  checks: [{ expect: numbers({ repeated: 2, payments: 5 }) }],
});

export const skipOrRepeat = picture.logs({
  controls: {
    commit: control.choice(
      'Save the offset',
      { before: 'first', after: 'last', transaction: 'in the transaction' },
      'transaction',
    ),
    paid,
  },
  variant: ({ paid, commit }) => crashAfter(paid, commit),
  rows: (_view, facts, { paid, commit }) => getCrashRows(facts, getPaidUs(paid, commit)),
  columns: [0, 9],
  legend: [PAID, PAID_AGAIN, SKIPPED],
  verdict: (facts, { paid }) => describeCrash(facts, paid),
  caption:
    'Here, a batch has ten refunds. Wherever A crashes, only an offset in the payment’s own transaction says where it stopped.',
  checks: paid.values.flatMap((count) => [
    { at: { paid: count, commit: 'after' as const }, expect: numbers({ repeated: count, skipped: 0 }) },
    { at: { paid: count, commit: 'before' as const }, expect: numbers({ repeated: 0, skipped: 10 - count }) },
    { at: { paid: count, commit: 'transaction' as const }, expect: numbers({ paid: 10, payments: 10 }) },
  ]),
});

const countPayments = (view: View) => getDisk(view, 'database').payments?.length ?? 0;
const getStoredOffset = (view: View) => getDisk(view, 'database')['stored offset'] ?? 0;

/** Lets a paused consumer read the offset, and pauses it again before it pays. */
const readOffset = (node: string, at: number) => [
  { at, command: resume(node) },
  { at: at + 200 * ms, command: pause(node) },
];

export const zombie = picture.interleaving({
  controls: { isConditional: control.toggle('Pay only if the offset is unchanged', true) },
  actors: [
    { label: 'A, old owner', icon: 'paused' },
    { label: 'B, new owner', icon: 'server' },
  ],
  steps: {
    RA: { actor: 0, label: 'read offset', word: 'read' },
    WA: { actor: 0, label: 'pay, set offset', word: 'pay' },
    RB: { actor: 1, label: 'read offset', word: 'read' },
    WB: { actor: 1, label: 'pay, set offset', word: 'pay' },
  },
  start: 'RA RB WB WA',
  stepUs: 2500 * ms,
  variant: (at, { isConditional }) => ({
    knobs: { commit: isConditional ? 'conditional' : 'transaction', down: 0, timeout: 1 },
    workload: [{ at: 100 * ms, node: 'broker', op: { f: 'publish', value: 1 } }],
    script: [
      // Each consumer pauses while its batch is on the way, so both have the refund before the first step.
      { at: 260 * ms, command: pause('A') },
      { at: 1760 * ms, command: pause('B') },
      ...readOffset('A', at.RA),
      ...readOffset('B', at.RB),
      { at: at.WA, command: resume('A') },
      { at: at.WB, command: resume('B') },
    ],
  }),
  describe({ tag, before, after, run: facts }) {
    if (tag === 'RA' || tag === 'RB')
      return { text: getStoredOffset(before) === 0 ? 'offset 0: still to pay' : 'offset 1: already paid' };
    if (countPayments(after) > countPayments(before))
      return countPayments(before) === 0
        ? { text: 'pays the refund', tone: 'ok' }
        : { text: 'pays it again', tone: 'harm' };
    return facts.find({ type: 'sent', kind: 'rejected', from: 'database' })
      ? { text: 'rejected: the offset has moved', tone: 'plain' }
      : { text: 'has nothing to pay' };
  },
  state: {
    label: 'Database',
    read: ({ after }) => [
      { text: `offset ${getStoredOffset(after)}`, tone: 'stored' },
      { text: `paid ${countPayments(after)}×`, tone: countPayments(after) > 1 ? 'harm' : 'plain' },
    ],
  },
  harm: 'Paid twice',
  verdict(facts) {
    if (facts.number('repeated') > 0)
      return ['The refund is paid twice.', 'Both consumers read offset 0, and both transactions commit.'];
    return [
      'The refund is paid once.',
      facts.find({ type: 'sent', kind: 'rejected', from: 'database' })
        ? 'The second transaction expects offset 0, finds 1, and rolls back.'
        : 'The second consumer reads the offset after the payment.',
    ];
  },
  caption: 'Both consumers hold refund #0. Reorder their steps, with and without the condition.',
  checks: [
    { at: { isConditional: false }, expect: numbers({ payments: 2 }), count: 4 },
    { at: { isConditional: true }, expect: [run.hasStatus('ok'), ...numbers({ payments: 1 })] },
  ],
});

const MALFORMED = { text: 'malformed', tone: 'failed', look: 'solid' } as const;
const STUCK = { text: 'stuck', tone: 'harm', look: 'hole' } as const;

export const poison = picture.logs({
  controls: { deadLetters: control.toggle('Dead-letter queue') },
  variant: ({ deadLetters }) => ({
    knobs: { commit: 'conditional', down: 0, poison: true, dlq: deadLetters },
  }),
  rows(view) {
    const { log = [] } = getDisk(view, 'broker');
    const { payments = [], 'dead letters': deadLetters = [] } = getDisk(view, 'database');
    const draw = (getLook: (refund: Refund) => Omit<LogEntry, 'text'> | null) =>
      log.map((refund) => {
        const look = getLook(refund);
        return look && { ...look, text: String(refund.offset) };
      });
    const isIn = (list: readonly Refund[], { id }: Refund) => list.some((other) => other.id === id);
    return [
      {
        label: 'Log',
        icon: 'mail',
        note: '',
        from: 0,
        entries: draw(({ isMalformed }) => (isMalformed ? MALFORMED : { tone: 'stored' })),
      },
      {
        label: 'Payments',
        icon: 'database',
        note: '',
        from: 0,
        entries: draw((refund) => {
          if (isIn(payments, refund)) return PAID;
          if (isIn(deadLetters, refund)) return null;
          return STUCK;
        }),
      },
      {
        label: 'Dead letters',
        icon: 'waiting',
        note: '',
        from: 0,
        entries: draw((refund) => (isIn(deadLetters, refund) ? MALFORMED : null)),
      },
    ];
  },
  columns: [0, 9],
  legend: [PAID, MALFORMED, STUCK],
  verdict: (facts) =>
    facts.number('waiting') > 0
      ? [
          `${facts.number('waiting')} refunds are stuck.`,
          'B takes over, starts at offset 3, and fails in the same way.',
        ]
      : [
          `${facts.number('paid')} refunds are paid.`,
          'Refund #3 is set aside after three tries, and waits for a person.',
        ],
  caption: 'One malformed message holds up the six good ones after it, until a consumer sets it aside.',
  checks: [
    { at: { deadLetters: false }, expect: [run.hasStatus('violated'), ...numbers({ paid: 3, waiting: 7 })] },
    { at: { deadLetters: true }, expect: [run.hasStatus('ok'), ...numbers({ paid: 9, deadLetters: 1 })] },
  ],
});

const ARRIVALS_PER_SECOND = 400;
const CONSUMER_RATE = 100;

export const lag = picture.curve({
  x: { label: 'Consumers', values: [1, 2, 3, 4, 5, 6], start: 4 },
  controls: {
    partitions: control.choice('Partitions', { three: '3 partitions', twelve: '12 partitions' }, 'three'),
  },
  formula({ x, partitions }) {
    const count = partitions === 'three' ? 3 : 12;
    // Partitions get equal traffic, and are dealt out to the consumers as evenly as possible.
    const shares = Array.from({ length: x }, (_, i) => Math.ceil((count - i) / x));
    const growth = shares.map((share) => Math.max(0, (share * ARRIVALS_PER_SECOND) / count - CONSUMER_RATE));
    const lag = Math.round(60 * growth.reduce((sum, rate) => sum + rate));
    const idle = shares.filter((share) => share <= 0).length;
    return { status: lag > 0 ? ('degraded' as const) : ('ok' as const), lag, idle };
  },
  plots: [{ title: 'Lag after one minute, in messages', value: ({ lag }) => lag }],
  verdict: ({ lag, idle }) => [
    lag > 0 ? 'The lag keeps growing.' : 'The group keeps up.',
    idle > 0
      ? `${formatCount(idle, 'consumer has', 'consumers have')} no partition to read.`
      : 'Every consumer has a partition to read.',
  ],
  caption:
    'From a formula: 400 messages arrive per second, and a consumer handles 100. With three partitions, a fourth consumer changes nothing.',
  checks: [
    { at: { partitions: 'three', x: [3, 4, 5, 6] }, expect: numbers({ lag: 6000 }) },
    { at: { partitions: 'twelve', x: [4, 5, 6] }, expect: numbers({ lag: 0, idle: 0 }) },
  ],
});

export const sameOffset = still({
  checks: [
    {
      quote: 'Both consumers saw offset 2,',
      expect: [
        ...['A', 'B'].map((from) =>
          run.has(
            {
              type: 'sent',
              kind: 'write',
              from,
              contains: { id: 'broker/1/2', offset: 2, isMalformed: false },
            },
            1,
          ),
        ),
        run.has({ type: 'delivered', kind: 'offset', to: 'B', contains: 2 }),
      ],
    },
    {
      quote: 'and the database accepted both payments.',
      expect: [
        now.node('database', {
          durable: {
            payments: [
              { offset: 0 },
              { offset: 1 },
              { offset: 2, consumer: 'A' },
              { offset: 2, consumer: 'B' },
            ],
          },
        }),
      ],
    },
  ],
});
