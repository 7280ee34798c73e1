import { now, numbers, run, second } from '#/course/author';
import { control, findCalls, formatCount, type PictureRun, picture, still } from '#/course/author/pictures';
import * as variants from './scenario';

const PROPERTIES = {
  open: { label: 'Shop is open', property: 'the shop is open' },
  paid: { label: 'Paid once', property: 'everybody pays once' },
  parcel: { label: 'One parcel', property: 'one parcel per payment' },
};

const release = (hasKey: boolean, tries: number) => ({
  ...variants.lossyPayments,
  knobs: { incident: 'none', timeouts: true, retries: hasKey },
  params: { purchases: 30, tries },
});

const RELEASES = {
  keyOnly: { ...release(true, 1), knobs: { incident: 'none', retries: true } },
  timeout: release(false, 1),
  retry: release(false, 2),
  key: release(true, 1),
  all: release(true, 2),
};

export const releases = picture.grid({
  rows: {
    keyOnly: 'Key only',
    timeout: 'Timeout only',
    retry: 'Timeout and retry',
    key: 'Timeout and key',
    all: 'All three',
  },
  columns: { open: PROPERTIES.open, paid: PROPERTIES.paid },
  start: ['retry', 'paid'],
  variant: ({ row }) => RELEASES[row],
  verdict(facts, { column }) {
    const headlines = {
      open: `${facts.number('paid')} of ${facts.number('customers')} customers could pay.`,
      paid: `${formatCount(facts.number('chargedTwice'), 'customer')} paid twice.`,
    };
    if (facts.number('busyWorkers') === 4) return [headlines[column], 'All four workers wait for ever.'];
    return [headlines[column], `In all, ${formatCount(facts.number('errors'), 'customer')} saw an error.`];
  },
  caption:
    'Each row is one version of the shop, tested with 30 customers. Release only versions that pass both checks.',
  checks: [
    { at: { row: 'timeout' }, expect: numbers({ chargedTwice: 0, missing: 4 }) },
    { at: { row: 'retry' }, expect: numbers({ chargedTwice: 3 }) },
    { at: { row: 'key' }, expect: numbers({ chargedTwice: 0, missing: 0, errors: { atLeast: 6 } }) },
    { at: { row: 'all' }, expect: numbers({ chargedTwice: 0, missing: 0, errors: { atMost: 2 } }) },
  ],
});

const ADDITIONS = { none: [], outbox: ['outbox'], keys: ['retries'], both: ['retries', 'outbox'] } as const;

export const keysAndOutbox = picture.grid({
  rows: { none: 'No change', outbox: 'Outbox only', keys: 'Keys only', both: 'Keys and outbox' },
  columns: { paid: PROPERTIES.paid, parcel: PROPERTIES.parcel },
  start: ['outbox', 'parcel'],
  variant: ({ row, column }) => ({
    ...variants.withSafeguards(
      column === 'paid' ? 'replies lost' : 'full link',
      'timeouts',
      ...ADDITIONS[row],
    ),
    params: { purchases: 30 },
  }),
  verdict: (facts, { column }) =>
    column === 'paid'
      ? [`${formatCount(facts.number('chargedTwice'), 'customer')} paid again.`, DESCRIPTIONS['replies lost']]
      : [
          `${facts.number('doubleParcels')} customers got extra parcels. Missing parcels: ${facts.number('missing')}.`,
          DESCRIPTIONS['full link'],
        ],
  caption:
    'Keys alone fix one problem, and add none. An outbox alone replaces missing parcels with extra parcels.',
  checks: [
    { at: { row: 'outbox', column: 'parcel' }, expect: numbers({ doubleParcels: 10, missing: 0 }) },
    { at: { row: 'both' }, expect: numbers({ chargedTwice: 0, doubleParcels: 0, missing: 0 }) },
  ],
});

const PATTERNS = ['timeouts', 'retries', 'outbox', 'breaker'] as const;
const PATTERN_LABELS = ['none', 'timeout', '+ key, retry', '+ outbox', '+ breaker'];

const SCENARIOS = {
  'replies lost': 'Replies lost',
  'slow charges': 'Slow charges',
  'full link': 'Orders lost',
  'fake amounts': 'Fake amounts',
  'new address': 'New address',
  restarts: 'Shop restarts',
  'no payments': 'No payments',
  'slow phones': 'Slow phones',
};

const DESCRIPTIONS: Readonly<Record<keyof typeof SCENARIOS, string>> = {
  'replies lost': 'The link to Payments loses messages.',
  'slow charges': 'Each charge takes 5 s.',
  'full link': 'Messages to the warehouse are lost or late.',
  'fake amounts': 'An attacker changes amounts.',
  'new address': 'Payments moves to a new address.',
  restarts: 'The shop crashes during an order.',
  'no payments': 'Payments rejects every charge.',
  'slow phones': 'Customers on a train tap “Buy” again.',
};

/** How many fault scenarios the shop survives with the first 0 to 4 patterns. */
const SURVIVED = [0, 1, 2, 4, 6];

export const combination = picture.grid({
  controls: {
    count: control.slider('Patterns', [0, 1, 2, 3, 4], {
      start: 2,
      format: (count) => PATTERN_LABELS[count] ?? '',
    }),
  },
  rows: SCENARIOS,
  columns: {
    ...PROPERTIES,
    calls: { label: 'Few extra calls', property: 'no needless calls' },
  },
  start: ['full link', 'parcel'],
  variant: ({ row, count }) => ({
    ...variants.withSafeguards(row, ...PATTERNS.slice(0, count)),
    // The timeout comes without its retry, which has to wait for the keys.
    params: { tries: count === 1 ? 1 : 2 },
  }),
  verdict(facts, { row, column }) {
    const overcharged = facts.number('chargedTwice') + facts.number('wrongAmount');
    const headlines = {
      paid: `${formatCount(overcharged, 'customer')} paid too much.`,
      parcel: `${formatCount(facts.number('missing'), 'parcel')} missing, and ${facts.number('doubleParcels')} repeated.`,
      open: `${facts.number('fastPagePercent')} % of pages were fast, and buying was down for ${facts.number('outageSeconds')} s.`,
      calls: `${facts.number('calls')} calls to Payments for ${facts.number('customers')} purchases.`,
    };
    return [headlines[column], DESCRIPTIONS[row]];
  },
  caption:
    'Drag to add one pattern after another, and pick a cell for its numbers. The shop survives 2 of the 8 scenarios with keys and retries, 4 with the outbox, and 6 with the breaker too.',
  checks: SURVIVED.map((survived, count) => ({
    at: { count, column: 'paid' as const },
    expect: [run.counts('survived', 1)],
    count: survived,
  })),
});

const WINDOW_US = 2 * second;

/** Returns the percentage of the window's calls to a dependency that had no reply within the shop's timeout. */
function getFailureRate(facts: PictureRun, kind: 'charge' | 'ship', atUs: number): number {
  const matchBy = kind === 'charge' ? ['purchase', 'attempt'] : ['from', 'orderNumber'];
  const calls = findCalls(facts, { type: 'sent', kind }, matchBy).filter(
    ({ sentUs }) => sentUs >= atUs - WINDOW_US && sentUs < atUs,
  );
  const failed = calls.filter(({ sentUs, reply }) => !reply?.arrivedUs || reply.arrivedUs - sentUs > second);
  return calls.length === 0 ? 0 : (100 * failed.length) / calls.length;
}

export const perDependency = picture.timeline({
  variant: variants.withSafeguards('full link', 'timeouts', 'retries'),
  stepUs: WINDOW_US,
  until: 36 * second,
  charts: [
    { title: 'Shop’s errors', series: [{ count: { type: 'sent', kind: 'error' }, tone: 'failed' }] },
    {
      title: 'Failed calls',
      unit: '%',
      series: [
        {
          label: 'payments',
          tone: 'stored',
          getValue: (facts, atUs) => getFailureRate(facts, 'charge', atUs),
        },
        { label: 'warehouse', tone: 'harm', getValue: (facts, atUs) => getFailureRate(facts, 'ship', atUs) },
      ],
    },
  ],
  verdict: (facts) => [
    `The shop returns ${facts.number('errors')} errors while it loses ${formatCount(facts.number('missing'), 'parcel')}.`,
    'Only the warehouse’s own line shows where, and when.',
  ],
  caption: 'The lower chart counts calls that have no reply within 1 s.',
  checks: [
    {
      expect: [
        ...numbers({ errors: 0, missing: { atLeast: 1 } }),
        run.has({ type: 'dropped', kind: 'ship' }),
        run.has({ type: 'sent', kind: 'charge' }, 90),
        run.has({ type: 'delivered', kind: 'receipt' }, 90),
      ],
    },
  ],
});

export const ordersPileUp = still({
  checks: [
    {
      quote: 'Payments was down for 2 s,',
      expect: [
        // Customers ask for a page every 200 ms, and ten of those fall into the outage.
        run.inOrder(
          { type: 'sent', kind: 'page', from: 'customers', nth: 10 },
          { type: 'crashed', node: 'payments' },
        ),
        run.inOrder(
          { type: 'crashed', node: 'payments' },
          { type: 'sent', kind: 'page', from: 'customers', nth: 11 },
        ),
        run.inOrder(
          { type: 'sent', kind: 'page', from: 'customers', nth: 20 },
          { type: 'restarted', node: 'payments' },
        ),
        run.inOrder(
          { type: 'restarted', node: 'payments' },
          { type: 'sent', kind: 'page', from: 'customers', nth: 21 },
        ),
      ],
    },
    { quote: 'and is back.', expect: [now.node('payments', { status: 'running' })] },
    {
      quote: 'Yet orders only pile up.',
      expect: [
        run.inOrder({ type: 'persisted', key: 'charges', nth: 5 }, { type: 'crashed' }),
        run.hasFacts({ paid: 5, unanswered: 25, isShopStuck: true }),
      ],
    },
  ],
});
