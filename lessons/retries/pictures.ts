import { ms, numbers, second } from '#/course/author';
import { control, findCalls, type PictureRun, picture, type Span } from '#/course/author/pictures';
import * as variants from './scenario';

const CALL = { type: 'sent', kind: 'request' } as const;
const CONNECTED = { type: 'sent', kind: 'answer' } as const;
const WORK_US = 20 * ms;

const parts = {
  rejected: { label: 'a failed call', tone: 'failed' },
  waiting: { label: 'the phone waits', tone: 'waiting', look: 'tint' },
  accepted: { label: 'an accepted call', tone: 'ok' },
  working: { label: 'the service is busy', tone: 'stored' },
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

/** @param noun How the scenario's calls are named. */
const showFivePhones = (noun: string, untilUs: number) => ({
  parts,
  fromUs: 0,
  untilUs,
  rows: (facts: PictureRun) => [
    {
      label: 'Five phones',
      detail: 'of 100',
      lanes: 'waterfall' as const,
      spans: [80, 85, 90, 95, 100].map((n) => getPhone(facts, `${noun} ${n}`)),
    },
    { label: 'Service', spans: getWork(facts) },
  ],
});

export const together = picture.callTree({
  variant: variants.fixedBackoff,
  timeline: showFivePhones('call', 9 * second),
  verdict: (facts) => [
    'The service is either flooded or idle.',
    `It rejects most calls, and yet is busy only ${getBusyPercent(facts)} % of the time.`,
  ],
  caption: 'These five phones get in with the last wave, after 8.3 s.',
  checks: [{ expect: numbers({ back: 100, seconds: 8.3 }) }],
});

const randomWait = { wait: 'full jitter', 'first-wait': 2 };

export const jitter = picture.callTree({
  extraScenario: 'scores-short-outage',
  properties: [],
  controls: { hasJitter: control.toggle('Jitter', true) },
  variant: ({ hasJitter }) => (hasJitter ? { knobs: randomWait } : {}),
  timeline: {
    ...showFivePhones('phone', 11 * second),
    moments: [{ atUs: 2 * second, text: 'the outage ends' }],
  },
  verdict: (facts, { hasJitter }) => [
    hasJitter ? 'Each phone retries at its own time.' : 'The phones call in five waves.',
    `All 100 are back after ${facts.number('seconds')} s, with ${facts.number('calls')} calls.`,
  ],
  caption:
    'The service is down for the first 2 s. With a random wait of 0 to 2 s, all later calls find room.',
  checks: [
    { at: { hasJitter: true }, expect: numbers({ offline: 0, callsWithoutRoom: 0 }) },
    { at: { hasJitter: false }, expect: numbers({ offline: 0, calls: 350 }) },
  ],
});

export const outage = picture.curve({
  extraScenario: 'scores-long-outage',
  x: { label: 'Service down', values: [0, 5, 10, 20, 30, 40], start: 30, unit: 's' },
  controls: {
    range: control.choice('Range of the waits', { fixed: 'fixed', doubling: 'doubling' }, 'doubling'),
  },
  variant: ({ x, range }) => ({ knobs: { ...randomWait, down: x, growth: range === 'fixed' ? 0 : 100 } }),
  // The phones that are back late are the next section's subject.
  properties: [],
  plots: [{ title: 'Calls to a service that is down', value: (facts) => facts.number('callsWhileDown') }],
  verdict: (facts, { range }) => [
    `Each phone wastes about ${Math.round(facts.number('callsWhileDown') / 100)} calls.`,
    range === 'fixed'
      ? 'With a fixed range, the phones never slow down.'
      : 'The longer an outage lasts, the less often the phones call.',
  ],
  caption: 'In an outage of 30 s, doubling saves more than half of the useless calls.',
  checks: [
    { at: { x: 30, range: 'fixed' }, expect: numbers({ callsWhileDown: { atLeast: 1400 } }) },
    { at: { x: 30, range: 'doubling' }, expect: numbers({ callsWhileDown: { atMost: 699 } }) },
  ],
});

export const longestWait = picture.curve({
  extraScenario: 'scores-long-outage',
  x: { label: 'Longest wait', values: [2, 4, 6, 8, 10, 12, 20, 30], start: 10, unit: 's' },
  variant: ({ x }) => ({ knobs: { ...randomWait, growth: 100, 'longest-wait': x } }),
  // A trade-off: no setting is right or wrong.
  properties: [],
  plots: [
    { title: 'Calls', value: (facts) => facts.number('calls') },
    { title: 'Seconds until all phones are back', value: (facts) => facts.number('seconds') },
  ],
  verdict: (facts) => [
    `All phones are back after ${facts.number('seconds')} s.`,
    `They make ${facts.number('calls')} calls.`,
  ],
  caption: 'In an outage of 30 s, a longest wait of 8 to 12 s needs at most 850 calls and 45 s.',
  checks: [
    { at: { x: [8, 10, 12] }, expect: numbers({ calls: { atMost: 850 }, seconds: { atMost: 45 } }) },
    { expect: numbers({ offline: 0 }) },
  ],
});
