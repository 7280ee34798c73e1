import { numbers, run } from '#/course/author';
import { control, type PictureRun, picture, still } from '#/course/author/pictures';
import type { Entry } from '#/engine/sim';
import { formatNumber } from '#/engine/text';
import type { Order } from '#/protocols/unique-ids/types';
import * as variants from './scenario';

const getOrder = (entry: Entry) => ('body' in entry ? entry.body : null) as Order;
const isShown = (sent: Entry) => ['Nora', 'Ben'].includes(getOrder(sent).customer);
const orders = (customer: string) => ({ type: 'sent', kind: 'order', contains: customer }) as const;
const arrives = (customer: string) => ({ ...orders(customer), type: 'delivered' }) as const;

function describeTable(facts: PictureRun) {
  if (facts.number('overwritten') > 0)
    return { title: 'One row: Ben.', text: 'His order has replaced Nora’s.', tone: 'harm' } as const;
  if (facts.number('rejected') > 0)
    return { title: 'One row: Nora.', text: 'Her order stays.', tone: 'stored' } as const;
  return { title: 'Two rows:', text: 'Nora’s order and Ben’s.', tone: 'ok' } as const;
}

/** Draws only the two orders that come in the same millisecond. */
const noraAndBen = {
  lanes: ['A', 'database', 'B'],
  messages: {
    order: (sent: Entry) => (isShown(sent) ? `${getOrder(sent).customer}, ID ${getOrder(sent).id}` : null),
    saved: (sent: Entry) => (isShown(sent) ? 'saved' : null),
    rejected: (sent: Entry) => (isShown(sent) ? 'error: ID in use' : null),
  },
  notes: (facts: PictureRun) => [{ ...describeTable(facts), at: arrives('Ben'), row: 'database' }],
};

const countPairs = (count: number) => (count * (count - 1)) / 2;

export const birthday = picture.curve({
  x: {
    label: 'Orders in one second',
    values: Array.from({ length: 51 }, (_, i) => 2 * i),
    start: 40,
  },
  formula({ x }) {
    const allDiffer = Array.from({ length: x }, (_, taken) => 1 - taken / 1000).reduce((a, b) => a * b, 1);
    const percent = Math.round(100 * (1 - allDiffer));
    const pairs = Math.abs(countPairs(x));
    if (percent >= 50) return { percent, pairs, status: 'violated' };
    return { percent, pairs, status: x > 0 ? 'degraded' : 'ok' };
  },
  plots: [
    {
      title: 'Chance that two orders share a millisecond',
      unit: '%',
      value: ({ percent }) => percent,
      references: [70],
    },
  ],
  verdict: ({ percent, pairs }, { x }) => [
    `Among ${x} orders, the chance of a collision is ${percent || x === 0 ? percent : 'less than 1'} %.`,
    `They need only ${x} of the 1,000 IDs, but they form ${formatNumber(pairs)} pair${pairs === 1 ? '' : 's'}.`,
  ],
  caption: 'Drag along the curve. This is a formula for orders that come at random moments.',
  checks: [{ at: { x: 40 }, expect: numbers({ percent: 55, pairs: 780 }) }],
});

export const snowflake = picture.timeline({
  ...noraAndBen,
  controls: { isCopied: control.toggle('Both checkouts are machine 1') },
  variant: ({ isCopied }) => (isCopied ? variants.sameMachineId : variants.snowflake),
  verdict: (facts) =>
    facts.status === 'ok'
      ? ['Both orders are stored.', 'The millisecond is the same, but the machine ID differs.']
      : ['Nora’s order is gone again.', 'With the same machine ID, both checkouts make the same IDs.'],
  caption:
    'Each ID is millisecond-machine-counter. Flip the switch to see what a copied configuration file does.',
  checks: [
    { at: { isCopied: false }, expect: [run.hasStatus('ok')] },
    { at: { isCopied: true }, expect: numbers({ overwritten: 1 }) },
  ],
});

const SCALES = ['million', 'billion', 'trillion', 'million billion', 'billion billion'];

/** Formats 10 to the power of `exponent`, with two significant digits: "77,000" or "5.1 billion". */
function formatPower(exponent: number): string {
  if (exponent < 6) return formatNumber(Number((10 ** exponent).toPrecision(2)));
  const scale = Math.floor(exponent / 3);
  return `${Number((10 ** (exponent - 3 * scale)).toPrecision(2))} ${SCALES[scale - 2]}`;
}

export const randomBits = picture.curve({
  x: {
    label: 'Random bits in each ID',
    values: [8, 16, 24, 32, 40, 48, 56, 64],
    start: 32,
  },
  formula({ x }) {
    const count = Math.sqrt(2 * Math.LN2 * 2 ** x);
    return { count, status: count < 1e6 ? 'violated' : 'degraded' };
  },
  plots: [
    {
      title: 'IDs until the chance of a collision is 50 %',
      value: ({ count }) => Math.log10(count),
      format: formatPower,
      references: [64],
    },
  ],
  verdict: ({ count }, { x }) => [
    `With ${x} bits, expect a collision after ${formatPower(Math.log10(count))} IDs.`,
    `Yet there are about ${formatPower(x * Math.log10(2))} possible values.`,
  ],
  caption:
    'Drag along the line. Adding 8 bits gives 256 times more values, but a collision comes only 16 times later. This is a formula, on a logarithmic scale.',
  checks: [
    { at: { x: 32 }, expect: numbers({ count: { atLeast: 77_000, atMost: 77_200 } }) },
    { at: { x: 40 }, expect: numbers({ count: { atLeast: 16 * 77_000, atMost: 16 * 77_200 } }) },
  ],
});

const getId = (entry: Entry) => `ID ${getOrder(entry).id}`;
const getMillisecond = (facts: PictureRun, customer: string) =>
  Number.parseInt(getOrder(facts.find(orders(customer)) as Entry).id, 10);
const isReversed = (facts: PictureRun) => getMillisecond(facts, 'Isa') < getMillisecond(facts, 'Ben');

export const idOrder = picture.causality({
  controls: { fast: control.slider('B’s clock', [0, 50, 150, 200], { start: 200, unit: 'ms fast' }) },
  variant: ({ fast }) => ({ knobs: { scheme: 'snowflake', 'b-clock': fast } }),
  lanes: ['A', 'B'],
  events: {
    first: { at: orders('Ben'), label: 'Ben orders first', stamp: getId },
    second: {
      at: orders('Isa'),
      label: 'Isa orders later',
      stamp: getId,
      tone: (_, facts) => (isReversed(facts) ? 'waiting' : 'stored'),
    },
  },
  messages: {},
  verdict: ({ run: facts }) =>
    isReversed(facts)
      ? [
          'The IDs are still unique.',
          'They don’t promise an order: Isa orders after Ben, and gets the smaller ID.',
          'neutral',
        ]
      : ['The IDs are unique, and in order.', 'The clocks are closer together than the two orders.'],
  numbers: ({ run: facts }) => ({ isReversed: Number(isReversed(facts)) }),
  caption: 'Drag B’s clock. If it is 150 ms fast or more, sorting by ID puts Isa before Ben.',
  checks: [
    { at: { fast: [0, 50] }, expect: numbers({ isReversed: 0, overwritten: 0 }) },
    { at: { fast: [150, 200] }, expect: numbers({ isReversed: 1, overwritten: 0 }) },
  ],
});

export const constraint = picture.timeline({
  ...noraAndBen,
  controls: { isUnique: control.toggle('Unique constraint', true) },
  variant: ({ isUnique }) => (isUnique ? variants.constrained : variants.timestamps),
  verdict: (facts) =>
    facts.number('rejected') > 0
      ? ['No order is overwritten.', 'Ben gets an error, and his checkout can try again with a new ID.']
      : ['Nora’s order is gone.', 'Both checkouts hear “saved”.'],
  caption: 'Both orders have the ID 408. Switch the constraint off, and nobody gets an error.',
  checks: [
    { at: { isUnique: true }, expect: numbers({ rejected: 1, overwritten: 0 }) },
    { at: { isUnique: false }, expect: numbers({ rejected: 0, overwritten: 1 }) },
  ],
});

export const sharedId = still({
  checks: [
    { quote: 'Of 40 orders,', expect: [run.hasFacts({ customers: 40, confirmed: 40 })] },
    {
      quote: 'Nora’s and Ben’s both got the ID 408.',
      expect: [
        ...['Nora', 'Ben'].map((customer) =>
          run.has({ type: 'sent', kind: 'order', contains: { customer, id: '408' } }),
        ),
      ],
    },
    {
      quote: 'That row now holds only Ben’s.',
      expect: [
        run.hasFacts({ overwritten: 1, firstOverwrite: { customer: 'Ben', id: '408', replaced: 'Nora' } }),
      ],
    },
  ],
});

export const repeatedId = still({
  checks: [
    {
      quote: 'One checkout gave out the ID 400-1-0 twice.',
      expect: [
        run.has({ type: 'sent', kind: 'order', from: 'A', contains: '400-1-0' }, 2),
        run.hasFacts({ firstOverwrite: { id: '400-1-0' } }),
      ],
    },
  ],
});
