import { crash, ms, now, numbers, restart, run, second } from '#/course/author';
import { control, type PictureRun, picture, still } from '#/course/author/pictures';
import * as variants from './scenario';

const getCustomers = (facts: PictureRun, effect: 'charges' | 'parcels', atUs: number) =>
  facts
    .effects<{ from: string }>(effect)
    .filter(({ at }) => at <= atUs)
    .map(({ value }) => value.from);

/** Counts the customers without a parcel, except those who have only just paid. */
function countUnshipped(facts: PictureRun, atUs: number): number {
  const shipped = getCustomers(facts, 'parcels', atUs);
  return new Set(getCustomers(facts, 'charges', atUs - 200 * ms).filter((one) => !shipped.includes(one)))
    .size;
}

const countErrors = (facts: PictureRun, atUs: number) =>
  facts
    .getEntries({ type: 'sent' })
    .filter((entry) => entry.type === 'sent' && entry.kind === 'error' && entry.at < atUs).length;

const countChargedTwice = (facts: PictureRun, atUs: number) =>
  new Set(getCustomers(facts, 'charges', atUs).filter((one, i, all) => all.indexOf(one) < i)).size;

const getFaultBands = (text: string) =>
  [5, 20].map((at) => ({ text, from: at * second, until: (at + 5) * second }));

export const silentLoss = picture.timeline({
  controls: { node: control.choice('Crash', { warehouse: 'Warehouse', payments: 'Payments' }, 'warehouse') },
  variant: ({ node }) => ({
    knobs: { incident: 'none' },
    params: { purchases: 30 },
    script: [
      { at: 2 * second, command: crash(node) },
      { at: 4 * second, command: restart(node) },
    ],
  }),
  bands: [{ text: 'down', tone: 'fault', from: 2 * second, until: 4 * second }],
  stepUs: 500 * ms,
  until: 12 * second,
  charts: [
    {
      title: 'Errors so far',
      series: [{ getValue: countErrors, tone: 'failed' }],
    },
    { title: 'Paid, but no parcel', series: [{ getValue: countUnshipped, tone: 'harm' }] },
  ],
  verdict(facts: PictureRun) {
    const [errors, missing] = [facts.number('errors'), facts.number('missing')];
    if (missing > 0)
      return [
        `${errors} errors, and ${missing} parcels are missing.`,
        'The shop thanked every one of those customers.',
      ] as const;
    return [
      `${errors} errors, and no parcel is missing.`,
      'No customer paid without getting a lamp.',
    ] as const;
  },
  caption: 'The upper chart is what the team sees. The lower one is what happens to the customers.',
  checks: [
    { at: { node: 'warehouse' }, expect: numbers({ errors: 0, missing: 5 }) },
    { at: { node: 'payments' }, expect: numbers({ errors: { atLeast: 2 }, missing: 0, chargedTwice: 0 }) },
  ],
});

const [LIVENESS, SAFETY] = ['Late parcels: liveness holds', 'Double charges: safety is violated'];

export const twoKinds = picture.timeline({
  runs: {
    [LIVENESS]: variants.outbox,
    [SAFETY]: { knobs: { incident: 'slow phones', outbox: true, retries: false } },
  },
  stepUs: second,
  until: 40 * second,
  charts: [
    {
      title: 'Customers',
      series: [
        { label: 'waiting for a parcel', getValue: countUnshipped, tone: 'waiting' },
        { label: 'charged twice', getValue: countChargedTwice, tone: 'harm' },
      ],
    },
  ],
  bands: getFaultBands('fault'),
  verdict: (facts) => [
    'Waiting ends, but a double charge stays.',
    `Every late parcel arrives. The ${facts.number('chargedTwice')} double charges outlast their fault.`,
  ],
  caption: 'Follow each line after a fault has ended.',
  checks: [
    { of: LIVENESS, expect: numbers({ missing: 0, chargedTwice: 0 }) },
    { of: SAFETY, expect: numbers({ missing: 0, chargedTwice: { atLeast: 1 } }) },
  ],
});

export const failures = picture.failureGrid({
  controls: { outbox: control.toggle('Outbox', false) },
  rows: { shop: 'Shop', payments: 'Payments', warehouse: 'Warehouse' },
  start: ['warehouse', 'restart'],
  variant: ({ outbox }) => ({ knobs: { incident: 'none', outbox } }),
  caption:
    'Pick a cell. A cross means that a paid parcel never ships. An exclamation mark means errors or waiting.',
  checks: [
    { at: { outbox: false }, expect: [run.hasStatus('violated')], count: 4 },
    { at: { outbox: true }, expect: [run.hasStatus('violated')], count: 1 },
    {
      at: { outbox: false, row: 'warehouse', column: ['crash', 'restart', 'partition'] },
      expect: [run.hasStatus('violated'), ...numbers({ missing: { atLeast: 1 } })],
    },
    {
      at: { outbox: true, row: 'warehouse', column: 'restart' },
      expect: [run.hasStatus('ok'), ...numbers({ missing: 0 })],
    },
    {
      at: { row: 'payments', column: 'crash' },
      expect: [run.hasStatus('degraded'), ...numbers({ errors: { atLeast: 45 } })],
    },
    { at: { row: 'shop', column: 'crash' }, expect: [run.hasStatus('violated'), ...numbers({ missing: 1 })] },
  ],
});

export const matchingTotals = still({
  checks: [
    {
      quote: 'Two charges',
      expect: [
        now.node('payments', { durable: { charges: [{ from: 'customer 0' }, { from: 'customer 1' }] } }),
      ],
    },
    {
      quote: 'and two parcels,',
      expect: [run.has({ type: 'persisted', node: 'warehouse', key: 'parcels' }, 2)],
    },
    {
      quote: 'but neither customer has the right number of lamps.',
      expect: [run.hasFacts({ customers: 2, doubleParcels: 1, missing: 1 })],
    },
  ],
});
