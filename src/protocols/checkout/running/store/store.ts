/** The busy shop without an end. Its designs differ in `timeouts`, `tries`, `deduplicates`, `outbox` and `metrics`. */

import type { ProtocolModule } from '#/engine/contracts';
import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { RunningSystem } from '#/engine/running/running-system';
import { constantLatency, defineScenario, link } from '#/engine/scenario/builders';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { defineProtocol } from '#/engine/sim';
import { formatDuration } from '#/engine/text';
import { ms, second } from '#/engine/units';
import { checkout } from '../..';
import { DEFAULT_PARAMS } from '../../params';
import { readCount } from '../parcels';
import { customers, warehouse } from '../roles';
import type { StoreParams } from './explain-purchase';
import { payments, type StoreDisk, type StoreMessages, shop } from './roles';
import { createStoreJudge, type StoreFacts, type StoreTag } from './store-judge';
import { storeScene } from './store-scene';

const PAYMENTS_LINK = ['shop', 'payments'] as const;
const WAREHOUSE_LINK = ['shop', 'warehouse'] as const;
const LINK_RULES = { ...constantLatency(120 * ms), fifo: true };
const MESSAGE_NAMES: Readonly<Record<string, string>> = { confirmed: 'thanks' };

const scenario = defineScenario({
  protocol: 'checkout',
  name: 'store',
  title: 'A shop with four workers',
  summary: 'Customers keep buying lamps. For each order, a worker calls Payments, and then the warehouse.',
  seed: 1,
  nodes: [
    { id: 'customers', role: 'customer', label: 'Customers' },
    { id: 'shop', role: 'shop', label: 'Shop' },
    { id: 'payments', role: 'payments', label: 'Payments' },
    { id: 'warehouse', role: 'warehouse', label: 'Warehouse' },
  ],
  links: ['customers', 'payments', 'warehouse'].map((node) => link('shop', node, LINK_RULES)),
  stop: { atUs: second },
  playbackUsPerSecond: 500 * ms,
  knobs: [],
});

interface StoreOptions {
  /** The service whose link the slider `loss` sets. */
  readonly lossyService: 'payments' | 'warehouse';
  /** Whether the stage and the explanations show what the team can see. */
  readonly dashboard: boolean;
}

/** Creates the system for one lesson. A design with an outbox must have keys, because the judge counts no extra lamps. */
export function createStore({ lossyService, dashboard }: StoreOptions): RunningSystem<StoreFacts, StoreTag> {
  // `retries` makes the warehouse confirm each order.
  const params: StoreParams = { ...DEFAULT_PARAMS, retries: true, dashboard };
  const module: ProtocolModule = {
    ...checkout,
    protocol: defineProtocol<StoreMessages, StoreParams, StoreDisk>({
      name: checkout.protocol.name,
      roles: { customer: customers, shop, payments, warehouse },
      assumes: checkout.protocol.assumes,
      params,
    }),
  };
  return {
    module,
    scenario: scenario as Scenario,
    scene: storeScene,
    nameMessage: ({ kind }) => MESSAGE_NAMES[kind] ?? kind,
    lanes: ['customers', 'shop', 'payments', 'warehouse'],
    clientGroups: [{ label: 'Orders', nodes: ['customers'] }],
    statusNames: {
      right: 'paid once and shipped',
      unknown: 'shop still trying',
      error: 'no sale',
      wrong: dashboard ? 'paid, never shipped' : 'paid twice or never shipped',
    },
    gapUs: params.purchaseIntervalUs,
    recentCount: 4,
    getRequests: () => [{ node: 'customers', op: { f: 'buy', value: 'lamp' } }],
    actions: {},
    gauges: {
      doubled: { isTotal: true, read: ({ doubledCount }) => readCount(doubledCount, 'failed') },
      lost: { isTotal: true, read: ({ lostCount }) => readCount(lostCount, 'failed') },
      errors: { isTotal: true, read: ({ errorCount }) => readCount(errorCount, 'waiting') },
      flagged: {
        isTotal: true,
        read: ({ flaggedCount }) =>
          flaggedCount === null
            ? { value: null, text: '–', tone: 'plain' }
            : readCount(flaggedCount, 'waiting'),
      },
    },
    sliders: {
      loss: {
        ...createLossSlider([['shop', lossyService]]),
        label: lossyService === 'payments' ? 'Messages lost (Payments)' : 'Messages lost (warehouse)',
      },
      // At its maximum, four workers are still enough for a shop that never retries.
      delay: {
        label: 'Payments takes',
        min: 300,
        max: 1300,
        step: 200,
        defaultValue: 500,
        format: formatMs,
        getCommands: (roundTripMs) => [setDelay([PAYMENTS_LINK], roundTripMs / 2)],
        describeLimit: ({ delay = 0 }) => ({
          text: `A timeout ends a call after ${formatDuration(params.timeoutUs)}.`,
          isCrossed: delay * ms > params.timeoutUs,
        }),
      },
    },
    crashable: { shop: [62, -38], payments: [30, -30], warehouse: [-52, 20] },
    cuttable: [PAYMENTS_LINK, WAREHOUSE_LINK],
    createJudge: (design, report) => createStoreJudge({ ...params, ...design }, report),
  };
}
