/**
 * Sam's shop, whose few threads show the menu and call Payments. Its designs differ in `lookupTimeoutUs` and `breaker`.
 * It has no queue, so it refuses a visitor who finds no free thread.
 */

import { range } from 'd3-array';
import type { ProtocolModule } from '#/engine/contracts';
import { asMessage } from '#/engine/contracts/selectors';
import { createLossSlider } from '#/engine/running/network-sliders';
import type { RunningSystem, Slider } from '#/engine/running/running-system';
import { constantLatency, defineScenario, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol, type EntryOf } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { service } from '..';
import { dependency } from '../dependency';
import { DEFAULT_PARAMS, type ServiceParams } from '../params';
import { guardedServer } from '../server';
import type { ServiceDisk, ServiceMessages } from '../types';
import { createShopJudge, type ShopFacts, type ShopTag } from './shop-judge';
import { shopScene } from './shop-scene';
import { BREAKER, THREADS } from './visit';
import { visitors } from './visitors';

/** The timeouts that a design can have for its calls to Payments. */
export const SHORT_TIMEOUT_US = 2 * second;
export const LONG_TIMEOUT_US = 5 * second;

const GAP_US = second;
const TRIP_US = 300 * ms;
const MENU_WORK_US = 100 * ms;
const PAYMENTS_LINK = ['shop', 'payments'] as const;
const NOUNS: Readonly<Record<string, string>> = { lookup: 'call', found: 'reply' };
const REJECTION_TEXTS = { full: 'no thread', open: 'refused', late: 'unknown' };

const module: ProtocolModule = {
  ...service,
  protocol: defineProtocol<ServiceMessages, ServiceParams, ServiceDisk>({
    name: service.protocol.name,
    roles: { client: visitors, service: guardedServer, dependency },
    assumes: service.protocol.assumes,
    params: DEFAULT_PARAMS,
  }),
  labels: { ...service.labels, getMessage: (kind) => ({ noun: NOUNS[kind] ?? kind }) },
};

const scenario = defineScenario({
  protocol: 'service',
  name: 'shop',
  title: 'A shop that keeps running',
  summary:
    'Visitors read the menu or pay. Both need one of the shop’s threads, and a payment needs Payments too.',
  seed: 28,
  nodes: [
    { id: 'readers', role: 'client', label: 'Readers' },
    { id: 'buyers', role: 'client', label: 'Buyers' },
    { id: 'shop', role: 'service', label: 'Shop' },
    { id: 'payments', role: 'dependency', label: 'Payments' },
  ],
  links: [
    link('readers', 'shop', constantLatency(TRIP_US)),
    link('buyers', 'shop', constantLatency(TRIP_US)),
    link(...PAYMENTS_LINK, constantLatency(TRIP_US)),
  ],
  params: {
    // A visitor waits for longer than any answer of a running shop takes.
    timeoutUs: LONG_TIMEOUT_US + second,
    workers: THREADS,
    queueCapacity: 0,
    workUs: MENU_WORK_US,
    workDistribution: 'constant',
    breakerWindow: BREAKER.window,
    breakerFailures: BREAKER.failures,
    breakerOpenUs: 4 * second,
    breakerProbes: 1,
  },
  stop: { atUs: 60 * second },
  playbackUsPerSecond: second,
  knobs: [],
  actions: [],
});

const describeLimit: Slider['describeLimit'] = ({ time = 0, visitors: count = 0 }) => {
  const [short, long] = [SHORT_TIMEOUT_US, LONG_TIMEOUT_US].map(formatDuration);
  const timeUs = time * ms;
  const duration = formatDuration(timeUs);
  // Half of the visitors pay.
  const canFill = Math.ceil(((count / 2) * timeUs) / GAP_US) >= THREADS;
  const threads = `can block all ${THREADS} threads`;
  if (timeUs < SHORT_TIMEOUT_US)
    return canFill
      ? { text: `With so many visitors, ${duration} ${threads}.`, isCrossed: true }
      : { text: `The timeouts are ${short} and ${long}. A shop has ${THREADS} threads.`, isCrossed: false };
  const missed = timeUs < LONG_TIMEOUT_US ? `the ${short} timeout` : 'both timeouts';
  return { text: `${duration} misses ${missed}${canFill ? `, and ${threads}` : ''}.`, isCrossed: true };
};

function nameMessage(message: EntryOf<'sent'>): string {
  const { kind, body, to } = asMessage<ServiceMessages>(message);
  if (kind === 'request') return body.heavy ? 'pay' : 'menu?';
  if (kind === 'answer') return to === 'buyers' ? 'paid' : 'menu';
  return kind === 'rejection' ? REJECTION_TEXTS[body.reason] : (NOUNS[kind] ?? kind);
}

export const shop: RunningSystem<ShopFacts, ShopTag> = {
  module,
  scenario: scenario as Scenario,
  scene: shopScene,
  nameMessage,
  lanes: ['readers', 'buyers', 'shop', 'payments'],
  clientGroups: [
    { label: 'Menu', nodes: ['readers'] },
    { label: 'Pay', nodes: ['buyers'] },
  ],
  statusNames: { right: 'served', error: 'not served', unknown: 'payment unknown' },
  gapUs: GAP_US,
  recentCount: 5,
  // Buyers and readers take turns.
  getRequests: (_, { visitors: count = 0 }) =>
    range(count).map((turn) => ({
      node: turn % 2 === 0 ? 'buyers' : 'readers',
      op: { f: 'call', value: turn % 2 === 0 ? 'heavy' : 'quick' },
      afterUs: Math.round((turn * GAP_US) / count),
    })),
  gauges: {
    unconfirmed: {
      isTotal: true,
      read: ({ unconfirmedCount: value }) => ({
        value,
        text: String(value),
        tone: value > 0 ? 'failed' : 'plain',
      }),
    },
  },
  actions: {},
  sliders: {
    // Each value frees a thread just before a payment arrives. Otherwise the menu's share would follow the rhythm of
    // the regular traffic, and could rise as Payments gets slower.
    time: {
      label: 'Payments replies in',
      min: 900,
      max: 6900,
      step: 1000,
      defaultValue: 900,
      format: (timeMs) => formatDuration(timeMs * ms),
      getCommands: (timeMs) => [
        { verb: 'set', param: 'heavyFactor', value: (timeMs * ms - 2 * TRIP_US) / MENU_WORK_US },
      ],
      describeLimit,
    },
    visitors: {
      label: 'Visitors per second',
      min: 2,
      max: 6,
      step: 2,
      defaultValue: 2,
      format: String,
      getCommands: () => [],
    },
    loss: createLossSlider([PAYMENTS_LINK]),
  },
  crashable: { shop: [76, -76], payments: [0, 46] },
  cuttable: [PAYMENTS_LINK],
  createJudge: createShopJudge,
};
