import { ms, numbers, second } from '#/course/author';
import { control, findCalls, type PictureRun, picture, type Span } from '#/course/author/pictures';
import * as variants from './scenario';

const CALL = { type: 'sent', kind: 'request' } as const;
const CONNECTED = { type: 'sent', kind: 'answer' } as const;
const WORK_US = 20 * ms;

const parts = {
  rejected: { label: 'a rejected call', tone: 'waiting' },
  waiting: { label: 'the phone waits', tone: 'plain', look: 'tint' },
  accepted: { label: 'an accepted call', tone: 'ok' },
  working: { label: 'the service works', tone: 'stored' },
} as const;

type Part = keyof typeof parts;

/** Returns a phone's calls, with the waits between them. */
function getPhone(facts: PictureRun, id: string): Span<Part> {
  const calls = findCalls(facts, CALL, ['call']).filter(({ body }) => Object(body).call === id);
  return {
    fromUs: Number(calls[0]?.sentUs),
    parts: calls.flatMap(({ sentUs, reply }, i): Span<Part>['parts'] => [
      [reply?.kind === 'answer' ? 'accepted' : 'rejected', reply?.arrivedUs ?? sentUs],
      ['waiting', calls[i + 1]?.sentUs ?? sentUs],
    ]),
  };
}

/** Returns the periods in which the service works without a break. */
function getWork(facts: PictureRun): readonly Span<Part>[] {
  const ends = findCalls(facts, CONNECTED).map(({ sentUs }) => sentUs);
  const starts = ends.filter((us) => !ends.includes(us - WORK_US));
  return ends
    .filter((us) => !ends.includes(us + WORK_US))
    .map((untilUs, i) => ({ fromUs: Number(starts[i]) - WORK_US, parts: [['working', untilUs]] }));
}

const getBusyPercent = (facts: PictureRun): number =>
  Math.round((100 * facts.count(CONNECTED) * WORK_US) / (facts.number('seconds') * second));

const fivePhones = {
  parts,
  fromUs: 0,
  untilUs: 13 * second,
  rows: (facts: PictureRun) => [
    {
      label: 'Five phones',
      detail: 'of 100',
      lanes: 'waterfall' as const,
      spans: [96, 97, 98, 99, 100].map((n) => getPhone(facts, `call ${n}`)),
    },
    { label: 'Service', spans: getWork(facts) },
  ],
};

export const together = picture.callTree({
  variant: variants.exponentialBackoff,
  timeline: fivePhones,
  verdict: (facts) => [
    'The service is either flooded or idle.',
    `It rejects most calls, and yet works only ${getBusyPercent(facts)} % of the time.`,
  ],
  caption: 'These five phones get in with the last wave, after 12.3 s.',
  checks: [{ expect: numbers({ back: 100, seconds: 12.3 }) }],
});

const waves = {
  stepUs: 250 * ms,
  charts: [
    { title: 'Calls', unit: 'per 250 ms', series: [{ count: CALL, tone: 'waiting' }] },
    { title: 'Connected', unit: 'phones', series: [{ count: CONNECTED, isCumulative: true, tone: 'ok' }] },
  ],
} as const;

const [FIXED, DOUBLING] = ['Fixed waits', 'Doubling waits'];

export const longerWaits = picture.timeline({
  ...waves,
  runs: { [FIXED]: variants.fixedBackoff, [DOUBLING]: variants.exponentialBackoff },
  verdict: (doubling, _, fixed) => [
    `${fixed.number('calls')} calls with fixed waits, and ${doubling.number('calls')} with doubling.`,
    `With doubling, the last phone is back after ${doubling.number('seconds')} s instead of ${fixed.number('seconds')} s.`,
  ],
  caption: 'Both runs have waves of 100, 75, 50 and 25 calls.',
  checks: [{ expect: numbers({ calls: 250, back: 100 }) }],
});

export const jitter = picture.timeline({
  ...waves,
  controls: { hasJitter: control.toggle('Jitter', true) },
  variant: ({ hasJitter }) => (hasJitter ? variants.fullJitter : variants.exponentialBackoff),
  verdict: (facts, { hasJitter }) => [
    hasJitter ? 'After the first wave, the phones retry a few at a time.' : 'The phones call in four waves.',
    `The last phone is back after ${facts.number('seconds')} s.`,
  ],
  caption: 'With jitter, only one retry is rejected, so the phones make 176 calls instead of 250.',
  checks: [
    { at: { hasJitter: true }, expect: numbers({ back: 100, calls: 176 }) },
    { at: { hasJitter: false }, expect: numbers({ back: 100, calls: 250 }) },
  ],
});

export const outage = picture.curve({
  extraScenario: 'long-outage',
  x: { label: 'Service down', values: [0, 10, 20, 30, 40], start: 40, unit: 's' },
  controls: {
    wait: control.choice('Backoff', { fixed: 'fixed', 'full jitter': 'doubling, with jitter' }, 'fixed'),
  },
  variant: ({ x, wait }) => ({ knobs: { wait, down: x } }),
  plots: [{ title: 'Calls until all 100 phones are back', value: (facts) => facts.number('calls') }],
  verdict: (facts, { wait }) => [
    `Each phone calls about ${Math.round(facts.number('calls') / 100)} times.`,
    wait === 'fixed'
      ? 'With a fixed wait, the phones never slow down.'
      : 'The longer an outage lasts, the less often the phones call.',
  ],
  caption: 'In an outage of 40 s, doubling with jitter saves more than half of the calls.',
  checks: [
    { at: { x: 40, wait: 'fixed' }, expect: numbers({ calls: { atLeast: 2001 } }) },
    { at: { x: 40, wait: 'full jitter' }, expect: numbers({ calls: { atMost: 1000 } }) },
    { expect: numbers({ back: 100 }) },
  ],
});
