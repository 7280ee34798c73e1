/** The busy shop with its four workers, the two services that they call, and what its team can see. */

import type { Mark, SceneRun } from '#/engine/contracts';
import { asMessage, getNodeState, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import { formatCount } from '#/engine/text';
import { drawLabel } from '../../draw-harm';
import type { StoreParams } from './explain-purchase';
import type { StoreMessages, StoreState } from './roles';
import type { StoreFacts } from './store-judge';

const WORKERS = ['Raj', 'Kim', 'Dan', 'Ivy'];

function drawWorkers({ workers }: StoreFacts, { at }: SceneRun): Mark[] {
  const node = 'shop';
  return WORKERS.flatMap((name, index): Mark[] => {
    const worker = workers[index];
    const dx = 33 * index - 49.5;
    const mood = worker?.isStuck ? 'waiting' : 'calm';
    const person: Mark = { type: 'person', node, at: at(node, dx, 0), name, mood, size: 34, alt: '' };
    if (!worker) return [person];
    const label: Mark = {
      type: 'token',
      node,
      at: at(node, dx, 26),
      ...(worker.isStuck ? { text: '∞', look: 'solid', tone: 'waiting' } : { glyph: 'mail', look: 'tint' }),
      alt: `a worker ${worker.isStuck ? 'waits for ever' : 'is busy'} with #${worker.number}`,
      size: 14,
      width: 30,
      height: 18,
    };
    return [person, label];
  });
}

/** Says what the shop does without a worker. A crashed shop does nothing. */
function drawBackground({ workers }: StoreFacts, { at, view }: SceneRun): Mark[] {
  const purchases = getNodeState<StoreState>(getRoleNodes(view, 'shop')[0])?.purchases ?? [];
  const count = (step: string) => purchases.filter((other) => !other.hasWorker && other.step === step).length;
  const stuckCount = workers.filter(({ isStuck }) => isStuck).length;
  const lines = [
    ...(stuckCount > 0 ? [`${stuckCount} waiting for ever`] : []),
    ...(count('paying') > 0 ? [formatCount(count('paying'), 'unknown charge')] : []),
    ...(getRunParams<StoreParams>(view).outbox && count('shipping') > 0
      ? [`${count('shipping')} still in outbox`]
      : []),
  ];
  return lines.flatMap((text, index) => drawLabel(at('shop', 0, 51 + 17 * index), text, { tone: 'waiting' }));
}

const drawService = ({ at, getName }: SceneRun, node: string, total: string): Mark[] => [
  ...drawLabel(at(node, 0, -9), getName(node), { node }),
  ...drawLabel(at(node, 0, 10), total, { node, size: 14, isLight: true }),
];

function drawAlerts({ errorCount, flaggedCount, overdueCount }: StoreFacts): Mark[] {
  const draw = (y: number, text: string, count: number): Mark => ({
    type: 'token',
    at: [4, y],
    align: 'start',
    text,
    tone: count > 0 ? 'failed' : 'ok',
    look: 'solid',
    size: 14,
    height: 21,
  });
  return [
    draw(12, `Dashboard: ${formatCount(errorCount, 'error')}`, errorCount),
    ...(flaggedCount === null ? [] : [draw(36, `Check: ${overdueCount} overdue`, overdueCount)]),
  ];
}

export const storeScene: RunningSystem<StoreFacts>['scene'] = {
  size: [400, 180],
  place: () => ({
    customers: { at: [22, 94], shape: 'none', size: [36, 40] },
    shop: { at: [146, 94], shape: 'box', size: [140, 78] },
    payments: { at: [352, 40], shape: 'box', size: [90, 46] },
    warehouse: { at: [352, 144], shape: 'box', size: [90, 46] },
  }),
  draw: (facts, run) => [
    {
      type: 'person',
      node: 'customers',
      at: run.at('customers'),
      name: 'Ann',
      mood: 'calm',
      size: 40,
      alt: '',
    },
    ...drawLabel([2, 126], 'Customers', { node: 'customers', align: 'start', size: 14 }),
    ...drawLabel(run.at('shop', 0, -27), 'Shop', { node: 'shop' }),
    ...drawWorkers(facts, run),
    ...drawBackground(facts, run),
    ...drawService(run, 'payments', `${facts.paidCount} paid`),
    ...drawService(run, 'warehouse', `${facts.shippedCount} shipped`),
    ...(getRunParams<StoreParams>(run.view).dashboard ? drawAlerts(facts) : []),
  ],
  drawMessage(message) {
    switch (asMessage<StoreMessages>(message).kind) {
      case 'order':
        return { glyph: 'mail', size: 19 };
      case 'charge':
        return { glyph: 'card', size: 19 };
      case 'receipt':
        return { glyph: 'receipt', size: 19 };
      case 'ship':
        return { glyph: 'parcel', size: 19 };
      case 'shipped':
      case 'confirmed':
        return { tone: 'ok' };
      case 'error':
        return { tone: 'failed' };
    }
  },
};
