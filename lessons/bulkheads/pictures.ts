import { ms, numbers, second } from '#/course/author';
import {
  control,
  findCalls,
  formatDuration,
  type PictureRun,
  picture,
  type Span,
  type Wording,
} from '#/course/author/pictures';
import * as variants from './scenario';

const NORMAL_REVIEW_US = 50 * ms;
const VISITORS_PER_SECOND = 30;
/** An instant, drawn wide enough to see. */
const TICK_US = 30 * ms;

const formatReviewTime = (factor: number): string => formatDuration(factor * NORMAL_REVIEW_US);

const parts = {
  order: { label: 'works on an order', tone: 'ok' },
  review: { label: 'waits for reviews', tone: 'waiting', look: 'tint' },
  failed: { tone: 'failed' },
} as const;

type Spans = readonly Span<keyof typeof parts>[];

const getReviews = (facts: PictureRun): Spans =>
  findCalls(facts, { type: 'sent', kind: 'lookup' }, ['job']).map(({ sentUs, reply }) => ({
    fromUs: sentUs,
    parts: [['review', reply?.arrivedUs ?? facts.runner.scenario.stop.atUs]],
  }));

/** The shop's only timers are its work on orders. */
function getOrders({ finished: { trace } }: PictureRun): Spans {
  const startedUs = new Map<string, number>();
  return trace.flatMap((entry): Spans => {
    if (entry.node !== 'shop') return [];
    if (entry.type === 'timer set') startedUs.set(entry.name, entry.at);
    if (entry.type !== 'timer fired') return [];
    return [{ fromUs: Number(startedUs.get(entry.name)), parts: [['order', entry.at]] }];
  });
}

/** Draws each failed order at the time when it was placed. Orders that are too close to tell apart share a tick. */
function getFailuresRow({ history }: PictureRun) {
  const slots = history.requests
    .filter(({ node, outcome }) => node === 'customers' && outcome !== 'ok' && outcome !== 'open')
    .map(({ startedAt }) => startedAt - (startedAt % TICK_US));
  const spans: Spans = [...new Set(slots)].map((fromUs) => ({
    fromUs,
    parts: [['failed', fromUs + TICK_US]],
  }));
  return { label: 'Failed orders', spans };
}

const getSharedRows = (facts: PictureRun) => [
  { label: 'Six workers', lanes: 6, spans: [...getOrders(facts), ...getReviews(facts)] },
  getFailuresRow(facts),
];

const getSplitRows = (facts: PictureRun, forOrders: number, forReviews: number) => [
  { label: 'Workers for orders', lanes: forOrders, spans: getOrders(facts) },
  { label: 'Workers for reviews', lanes: forReviews, spans: getReviews(facts) },
  getFailuresRow(facts),
];

function describeOrders(facts: PictureRun): string {
  const failed = facts.number('failed orders');
  return failed === 0 ? 'No order fails.' : `${failed} of ${facts.number('orders')} orders fail.`;
}

function describeDemand(facts: PictureRun, factor: number): Wording {
  const needed = (VISITORS_PER_SECOND * factor * NORMAL_REVIEW_US) / second;
  return [
    describeOrders(facts),
    `Reviews alone need ${needed} workers on average, and the shop has ${facts.number('workers')}.`,
  ];
}

const reviewTime = (factors: readonly number[]) =>
  control.slider('A review takes', factors, { start: 40, format: formatReviewTime });

const aroundSlowdown = {
  parts,
  fromUs: 2 * second,
  untilUs: 6 * second,
  moments: (_: PictureRun, { slower }: { slower: number }) =>
    slower > 1 ? [{ atUs: 3 * second, text: 'reviews get slow' }] : [],
};

export const shared = picture.callTree({
  controls: { slower: reviewTime([1, 2, 10, 40]) },
  variant: ({ slower }) => ({ knobs: { slower, workers: 6 } }),
  timeline: {
    ...aroundSlowdown,
    rows: getSharedRows,
  },
  verdict: (facts, { slower }) => describeDemand(facts, slower),
  caption: 'This is part of a longer run. Drag the average review time down until the orders get through.',
  checks: [
    { at: { slower: [1, 2] }, expect: numbers({ 'failed orders': 0 }) },
    { at: { slower: 10 }, expect: numbers({ 'failed orders': { atLeast: 1 } }) },
    { at: { slower: 40 }, expect: numbers({ 'failed orders': { atLeast: 200 } }) },
  ],
});

export const separate = picture.callTree({
  controls: { slower: reviewTime([1, 10, 40]) },
  variant: ({ slower }) => ({ knobs: { ...variants.separatePools.knobs, slower } }),
  timeline: { ...aroundSlowdown, rows: (facts) => getSplitRows(facts, 3, 3) },
  verdict: (facts) => [
    `${describeOrders(facts)} ${facts.number('visitors without reviews')} visitors see no reviews.`,
    'Reviews can take only their own three workers.',
  ],
  caption:
    'The same six workers and the same requests. Drag the review time: no setting makes an order fail.',
  checks: [{ expect: numbers({ 'failed orders': 0 }) }],
});

export const idle = picture.callTree({
  controls: { forOrders: control.slider('Workers for orders', [1, 3, 5], { start: 3 }) },
  variant: ({ forOrders }) => variants.withPhotos(forOrders, 8 - forOrders),
  timeline: {
    parts,
    fromUs: 2 * second,
    untilUs: 6 * second,
    rows: (facts, { forOrders }) => getSplitRows(facts, forOrders, 8 - forOrders),
  },
  verdict: (facts) => [
    describeOrders(facts),
    `Visitors without reviews: ${facts.number('visitors without reviews')}.`,
  ],
  caption:
    'A gap in a lane is an idle worker. With 1 or 5 workers for orders, one side fails while the other has gaps.',
  checks: [
    { at: { forOrders: 1 }, expect: numbers({ 'failed orders': { atLeast: 50 } }) },
    {
      at: { forOrders: 3 },
      expect: numbers({ 'failed orders': 0, 'visitors without reviews': { atMost: 5 } }),
    },
    { at: { forOrders: 5 }, expect: numbers({ 'visitors without reviews': { atLeast: 50 } }) },
  ],
});
