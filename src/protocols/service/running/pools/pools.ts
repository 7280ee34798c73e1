/**
 * Sam's shop, whose six workers take orders and fetch reviews. Its designs differ in `layout` and `lookupTimeoutUs`.
 * It has the roles of `../shop.ts`, and no queue either.
 */

import { createLossSlider } from '#/engine/running/network-sliders';
import type { RunningSystem, Slider } from '#/engine/running/running-system';
import { constantLatency, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { EntryOf } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms, second } from '#/engine/units';
import bulkheads from '../../scenarios/bulkheads';
import { shop } from '../shop';
import { REVIEW_WORKERS, WORKERS } from './pool-visit';
import { createPoolsJudge, type PoolsFacts, type PoolsTag } from './pools-judge';
import { poolsScene } from './pools-scene';

/** The timeout that a design can have for its calls to Reviews. */
export const TIMEOUT_US = 3600 * ms;

const GAP_US = 500 * ms;
const TRIP_US = 300 * ms;
const ORDER_WORK_US = 700 * ms;
const REVIEWS_LINK = ['shop', 'reviews'] as const;
const MESSAGE_NAMES: Readonly<Record<string, string>> = {
  lookup: 'call',
  found: 'reply',
  answer: 'OK',
  rejection: 'error',
};

const describeLimit: Slider['describeLimit'] = ({ time = 0 }) => {
  const neededCount = (time * ms) / GAP_US;
  const timeout = formatDuration(TIMEOUT_US);
  return {
    text: `Reviews need ${neededCount} workers, and ${time * ms > TIMEOUT_US ? `miss the ${timeout} timeout` : `orders need ${ORDER_WORK_US / GAP_US}`}.`,
    isCrossed: neededCount > REVIEW_WORKERS,
  };
};

function nameMessage({ kind, from }: EntryOf<'sent'>): string {
  return MESSAGE_NAMES[kind] ?? (from === 'customers' ? 'order' : 'reviews?');
}

export const pools: RunningSystem<PoolsFacts, PoolsTag> = {
  module: shop.module,
  scenario: {
    ...(bulkheads as Scenario),
    links: [
      link('customers', 'shop', constantLatency(TRIP_US)),
      link('readers', 'shop', constantLatency(TRIP_US)),
      link(...REVIEWS_LINK, constantLatency(TRIP_US)),
    ] as Scenario['links'],
    params: {
      // A visitor waits for longer than the slowest answer takes.
      timeoutUs: 5 * second,
      workers: WORKERS,
      heavyWorkers: REVIEW_WORKERS,
      queueCapacity: 0,
      workUs: ORDER_WORK_US,
      workDistribution: 'constant',
    },
    playbackUsPerSecond: second,
    script: [],
    knobs: [],
  },
  scene: poolsScene,
  nameMessage,
  lanes: ['customers', 'readers', 'shop', 'reviews'],
  clientGroups: [
    { label: 'Orders', nodes: ['customers'] },
    { label: 'Reviews', nodes: ['readers'] },
  ],
  statusNames: { right: 'served', error: 'got an error', unknown: 'got no answer' },
  gapUs: GAP_US,
  recentCount: 10,
  getRequests: () => [
    { node: 'readers', op: { f: 'call', value: 'heavy' } },
    { node: 'customers', op: { f: 'call', value: 'quick' }, afterUs: GAP_US / 2 },
  ],
  actions: {},
  gauges: {},
  sliders: {
    // Each value, like the timeout, frees a worker just before an order arrives, and an order frees one just before a
    // visitor arrives. In any other rhythm, one kind of the regular traffic would take every shared worker.
    time: {
      label: 'Reviews replies in',
      min: 700,
      max: 4200,
      step: 500,
      defaultValue: 700,
      format: (timeMs) => formatDuration(timeMs * ms),
      getCommands: (timeMs) => [
        { verb: 'set', param: 'heavyFactor', value: (timeMs * ms - 2 * TRIP_US) / ORDER_WORK_US },
      ],
      describeLimit,
    },
    loss: { ...createLossSlider([REVIEWS_LINK]), max: 50 },
  },
  crashable: { shop: [73, -76], reviews: [0, 46] },
  cuttable: [REVIEWS_LINK],
  createJudge: createPoolsJudge,
};
