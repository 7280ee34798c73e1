import { delay, inFlight, message, numbers, second } from '#/course/author';
import {
  control,
  findCalls,
  formatCount,
  type PictureRun,
  picture,
  type Span,
} from '#/course/author/pictures';
import * as variants from './scenario';

const parts = {
  travel: { label: 'travelling', tone: 'waiting', look: 'tint' },
  work: { label: 'the server works', tone: 'stored' },
} as const;

const formatMs = (ms: number) => (ms < 1000 ? `${ms} ms` : `${Math.round(ms / 10) / 100} s`);

const getSpans = (facts: PictureRun) =>
  findCalls(facts, { type: 'sent', kind: 'request' }, ['from']).map(
    ({ sentUs, arrivedUs, reply }): Span<keyof typeof parts> => {
      if (arrivedUs === null || !reply?.arrivedUs) throw new Error('A request has no answer.');
      return {
        fromUs: sentUs,
        parts: [
          ['travel', arrivedUs],
          ['work', reply.sentUs],
          ['travel', reply.arrivedUs],
        ],
      };
    },
  );

export const staircase = picture.callTree({
  controls: {
    distance: control.slider('Distance', [10, 3500, 7000, 11_000, 17_000], { start: 17_000, unit: 'km' }),
  },
  variant: ({ distance }) => ({ knobs: { distance } }),
  timeline: {
    parts,
    fromUs: 0,
    rows: (facts) => [
      {
        label: 'Twelve requests from Nora to London',
        lanes: 'waterfall',
        spans: getSpans(facts).map((span, i) => ({ ...span, text: `dish ${i + 1}` })),
      },
    ],
  },
  verdict(facts) {
    const [totalMs, workMs] = [facts.number('ms'), facts.number('workMs')];
    return [
      `Nora waits ${formatMs(totalMs)}.`,
      `The server works for ${formatMs(workMs)}, and all the rest is travel.`,
    ];
  },
  caption:
    'The same code takes 2.1 s in Sydney, and 61 ms at 10 km from the server. The server’s work, 5 ms per dish, is almost too short to see.',
  checks: [
    { at: { distance: 17_000 }, expect: numbers({ ms: 2100 }) },
    { at: { distance: 10 }, expect: numbers({ ms: 61 }) },
  ],
});

export const strategies = picture.callTree({
  runs: {
    Sequential: variants.sydney,
    'Faster server': variants.fastServer,
    Batched: variants.oneRequest,
    Parallel: variants.parallelRequests,
  },
  timeline: {
    parts,
    fromUs: 0,
    rows: (facts) => [{ label: facts.label, detail: formatMs(facts.number('ms')), spans: getSpans(facts) }],
  },
  verdict: () => [
    'One round trip instead of twelve saves about 1.9 s.',
    'A server that is 10× faster saves 54 ms.',
  ],
  caption:
    'Within a request, this server handles one dish at a time, so the batch takes 230 ms. It handles separate requests at the same time, so those take 175 ms.',
  checks: [
    { of: 'Sequential', expect: numbers({ ms: 2100, trips: 12 }) },
    { of: 'Faster server', expect: numbers({ ms: 2046, trips: 12 }) },
    { of: 'Batched', expect: numbers({ ms: 230, trips: 1 }) },
    { of: 'Parallel', expect: numbers({ ms: 175, trips: 1 }) },
  ],
});

export const lateAnswer = picture.callTree({
  variant: {
    ...variants.parallelRequests,
    script: [inFlight(delay(message('server', 'phone', 'answer', 4), second))],
  },
  timeline: {
    parts,
    fromUs: 0,
    rows: (facts) => [
      {
        label: 'One menu, with twelve parallel requests',
        lanes: 'waterfall',
        spans: getSpans(facts).map((span, i) => ({ ...span, text: `dish ${i + 1}` })),
      },
    ],
  },
  verdict: (facts) => [
    `Nora waits ${formatMs(facts.number('ms'))}.`,
    'Eleven dishes arrive after 175 ms, but the menu needs all twelve.',
  ],
  caption: 'Nora’s first menu. One late answer makes the whole menu late.',
  checks: [{ expect: numbers({ ms: 1175 }) }],
});

export const tail = picture.curve({
  x: {
    label: 'Parallel requests per menu',
    values: [1, 12, 25, 50, 75, 100, 125],
    start: 100,
    format: (n) => formatCount(n, 'request'),
  },
  formula: ({ x }) => {
    const slow = Math.round(100 * (1 - 0.99 ** x));
    return { slow, status: slow > 1 ? 'degraded' : 'ok' };
  },
  plots: [
    { title: 'Menus that wait for a slow answer', unit: '%', value: ({ slow }) => slow, references: [100] },
  ],
  verdict: ({ slow }) => [`${slow} % of menus are slow.`, 'Yet 99 % of the server’s answers are fast.'],
  caption:
    'The formula for n requests is 1 − 0.99^n: each answer has a 1 % chance of being slow, independently of the others. With 12 requests, 11 % of menus are slow, and with 100 requests, 63 %.',
  checks: [
    { at: { x: 12 }, expect: numbers({ slow: 11 }) },
    { at: { x: 100 }, expect: numbers({ slow: 63 }) },
  ],
});
