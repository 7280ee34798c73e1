/** The broker's offsets, what each consumer is doing, and the latest payments. */

import type { Mark, SceneRun } from '#/engine/contracts';
import { getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { ConsumerState } from '../consumer';
import { describeConsumer, refundsScene } from '../scene';
import { storesOffsetInDatabase } from '../types';
import type { RefundFacts } from './refunds-judge';
import { type EndlessDisk, MAX_LAG } from './roles';

const PAID_Y = 156;

const getDisk = ({ view }: SceneRun, role: string) => getNodeDisk<EndlessDisk>(getRoleNodes(view, role)[0]);

function drawBroker({ lag }: RefundFacts, run: SceneRun): Mark[] {
  const node = 'broker';
  const { committed = 0 } = getDisk(run, node);
  return [
    { type: 'text', node, at: run.at(node, 0, -32), text: 'Broker', size: 15 },
    {
      type: 'dots',
      node,
      at: run.at(node, -27, -14),
      size: 9,
      step: [11, 0],
      rows: { length: MAX_LAG / 2, step: [0, 11] },
      items: Array.from({ length: MAX_LAG }, (_, index) =>
        index < lag ? { tone: 'stored' } : { look: 'tint' },
      ),
    },
    { type: 'text', node, at: run.at(node, 0, 16), text: 'committed', size: 14, isLight: true },
    { type: 'text', node, at: run.at(node, 0, 33), text: String(committed), size: 15, tone: 'stored' },
  ];
}

function drawConsumers(run: SceneRun): Mark[] {
  const owner = getDisk(run, 'broker').assignment?.consumer;
  return getRoleNodes(run.view, 'consumer').flatMap((consumer): Mark[] => {
    const node = consumer.id;
    const state = getNodeState<ConsumerState>(consumer);
    const isReplaced = node !== owner && state !== null && state.batch.length > 0;
    const otherRole = isReplaced ? ': replaced' : '';
    return [
      { type: 'body', node, tone: node === owner ? 'stored' : 'plain' },
      {
        type: 'text',
        node,
        at: run.at(node, 0, -8),
        text: node + (node === owner ? ': owner' : otherRole),
        size: 14,
      },
      {
        type: 'text',
        node,
        at: run.at(node, 0, 9),
        text: state ? describeConsumer(state) : '',
        size: 14,
        isLight: true,
      },
    ];
  });
}

function drawDatabase({ settled }: RefundFacts, run: SceneRun): Mark[] {
  const node = 'database';
  const offset = `offset ${getDisk(run, node)['stored offset'] ?? 0}`;
  return [
    { type: 'text', node, at: run.at(node), text: 'Database', size: 14 },
    storesOffsetInDatabase(run.params)
      ? { type: 'text', node, at: run.at(node, 0, 19), text: offset, size: 14, tone: 'stored' }
      : { type: 'glyph', node, at: run.at(node, 0, 20), glyph: 'coin', size: 20, alt: '' },
    { type: 'text', at: [4, PAID_Y], text: 'Paid', size: 15, align: 'start' },
    ...settled.flatMap(({ offset, paymentCount }, index): Mark[] => {
      const x = 56 + 82 * index;
      const tone = paymentCount === 1 ? undefined : 'failed';
      const text = `#${offset}${paymentCount < 2 ? '' : `×${paymentCount}`}`;
      return [
        {
          type: 'glyph',
          at: [x, PAID_Y],
          glyph: paymentCount > 0 ? 'coin' : 'cross',
          size: 18,
          tone,
          alt: '',
        },
        { type: 'text', at: [x + 11, PAID_Y], text, size: 14, align: 'start', tone },
      ];
    }),
  ];
}

export const endlessRefundsScene: RunningSystem<RefundFacts>['scene'] = {
  size: [380, 168],
  place: () => ({
    broker: { at: [42, 66], shape: 'box', size: [78, 92] },
    A: { at: [168, 24], shape: 'box', size: [92, 40] },
    B: { at: [168, 102], shape: 'box', size: [92, 40] },
    database: { at: [340, 64], shape: 'database', size: [74, 74] },
  }),
  draw: (facts, run) => [...drawBroker(facts, run), ...drawConsumers(run), ...drawDatabase(facts, run)],
  drawMessage(message, run) {
    if (message.kind === 'read') return { tone: 'plain' };
    return message.kind === 'written' || message.kind === 'offset'
      ? { tone: 'ok' }
      : refundsScene.drawMessage(message, run);
  },
};
