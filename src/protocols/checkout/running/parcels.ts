/** A shop that keeps selling lamps. Its designs differ in `retries`, `notification` and `deduplicates`. */

import type { ProtocolModule } from '#/engine/contracts';
import { createLossSlider, formatMs, setDelay } from '#/engine/running/network-sliders';
import type { Reading, RunningSystem, SliderValues } from '#/engine/running/running-system';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import { type Command, defineProtocol, nodeId } from '#/engine/sim';
import { ms } from '#/engine/units';
import { checkout } from '..';
import { DEFAULT_PARAMS } from '../params';
import outboxScenario from '../scenarios/outbox';
import { createParcelsJudge, type ParcelFacts, type ParcelTag } from './parcels-judge';
import { parcelsScene } from './parcels-scene';
import {
  BATCH_SIZE,
  customers,
  MAX_UNCONFIRMED,
  type ParcelDisk,
  type ParcelMessages,
  type ShopParams,
  shop,
  warehouse,
} from './roles';

const WAREHOUSE_LINK = ['shop', 'warehouse'] as const;
const PARAMS: ShopParams = {
  ...DEFAULT_PARAMS,
  notifyDelayUs: 150 * ms,
  retries: false,
  maxUnconfirmed: MAX_UNCONFIRMED,
  batchSize: BATCH_SIZE,
};
const MESSAGE_NAMES: Readonly<Record<string, string>> = { shipped: 'confirm', error: 'rejected' };
const REBOOT: readonly Command[] = [
  { verb: 'crash', node: nodeId('shop'), disk: 'kept' },
  { verb: 'restart', node: nodeId('shop') },
];

const module: ProtocolModule = {
  ...checkout,
  protocol: defineProtocol<ParcelMessages, ShopParams, ParcelDisk>({
    name: checkout.protocol.name,
    roles: { customer: customers, shop, warehouse },
    assumes: checkout.protocol.assumes,
    params: PARAMS,
  }),
};

/** Reads a count, which has its tone only above 0. */
export const readCount = (value: number, tone: Reading['tone']): Reading => ({
  value,
  text: String(value),
  tone: value > 0 ? tone : 'plain',
});

function describeRoundTrip({ delay = 0 }: SliderValues) {
  const resendMs = PARAMS.resendIntervalUs / ms;
  return {
    text: `A round trip takes ${formatMs(2 * delay)}. A repeat leaves after ${formatMs(resendMs)}.`,
    isCrossed: 2 * delay > resendMs,
  };
}

export const parcels: RunningSystem<ParcelFacts, ParcelTag> = {
  module,
  scenario: {
    ...(outboxScenario as Scenario),
    playbackUsPerSecond: 400 * ms,
    workload: [],
    script: [],
    knobs: [],
  },
  scene: parcelsScene,
  nameMessage: ({ kind }) => MESSAGE_NAMES[kind] ?? kind,
  lanes: ['customers', 'shop', 'warehouse'],
  clientGroups: [{ label: 'Orders', nodes: ['customers'] }],
  statusNames: {
    right: 'one lamp sent',
    unsynced: 'lamp still to send',
    error: 'no sale',
    wrong: 'lost order or extra lamp',
  },
  gapUs: 600 * ms,
  recentCount: 4,
  getRequests: () => [{ node: 'customers', op: { f: 'buy', value: 'lamp' } }],
  actions: {
    reboot: {
      label: 'Restart the shop mid-order',
      requests: [],
      react: (entry) => (entry.type === 'delivered' && entry.kind === 'order' ? REBOOT : []),
    },
  },
  gauges: {
    lost: { isTotal: true, read: ({ lostCount }) => readCount(lostCount, 'failed') },
    extra: { isTotal: true, read: ({ extraCount }) => readCount(extraCount, 'failed') },
    waiting: { read: ({ waitingCount }) => readCount(waitingCount, 'waiting') },
  },
  sliders: {
    loss: createLossSlider([WAREHOUSE_LINK]),
    // No round trip is a multiple of the resend interval, so that no outcome hangs on two events in one microsecond.
    delay: {
      label: 'Delay to warehouse',
      min: 120,
      max: 600,
      step: 80,
      defaultValue: 200,
      format: formatMs,
      getCommands: (delayMs) => [setDelay([WAREHOUSE_LINK], delayMs)],
      describeLimit: describeRoundTrip,
    },
  },
  crashable: { shop: [56, -36], warehouse: [13, 12] },
  cuttable: [WAREHOUSE_LINK],
  createJudge: (design, report) => createParcelsJudge({ ...PARAMS, ...design }, report),
};
