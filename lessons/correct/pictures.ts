import { ms, numbers, second } from '#/course/author';
import { control, type PictureRun, picture } from '#/course/author/pictures';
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

const countChargedTwice = (facts: PictureRun, atUs: number) =>
  new Set(getCustomers(facts, 'charges', atUs).filter((one, i, all) => all.indexOf(one) < i)).size;

const getFaultBands = (text: string) =>
  [5, 20].map((at) => ({ text, from: at * second, until: (at + 5) * second }));

/** Both pictures put the dashboard above the property. */
const dashboard = {
  stepUs: second,
  until: 40 * second,
  charts: [
    {
      title: 'Errors so far',
      series: [{ count: { type: 'sent', kind: 'error' }, isCumulative: true, tone: 'waiting' }],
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
      errors > 0
        ? 'No customer paid without getting a lamp.'
        : 'The outbox repeats each message until it arrives.',
    ] as const;
  },
} as const;

export const silentLoss = picture.timeline({
  ...dashboard,
  controls: { hasOutbox: control.toggle('Outbox') },
  variant: ({ hasOutbox }) => (hasOutbox ? variants.outbox : variants.greenDashboard),
  bands: getFaultBands('link full'),
  caption: 'Switch the outbox on and off. Only the lower chart changes.',
  checks: [
    { at: { hasOutbox: false }, expect: numbers({ errors: 0, missing: 12 }) },
    { at: { hasOutbox: true }, expect: numbers({ errors: 0, missing: 0 }) },
  ],
});

export const honestErrors = picture.timeline({
  ...dashboard,
  variant: variants.paymentsDown,
  bands: getFaultBands('payments down'),
  caption: 'The same two charts, with Payments down twice for 5 s.',
  checks: [{ expect: numbers({ errors: 26, missing: 0, chargedTwice: 0 }) }],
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
