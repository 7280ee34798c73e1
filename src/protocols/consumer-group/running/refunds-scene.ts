/** A window of the log above its payments, in the same columns, and what each consumer is doing. */

import { range } from 'd3-array';
import type { Mark, Point, SceneRun } from '#/engine/contracts';
import { getNodeDisk, getNodeState, getRoleNodes } from '#/engine/contracts/selectors';
import type { RunningSystem } from '#/engine/running/running-system';
import type { ConsumerState } from '../consumer';
import { describeConsumer, refundsScene } from '../scene';
import { storesOffsetInDatabase } from '../types';
import type { RefundFacts } from './refunds-judge';
import type { EndlessDisk } from './roles';

const COLUMN_COUNT = 8;
const COLUMN_WIDTH = 37;
/** From the middle of the broker or the database. Their names stand left of the columns. */
const NAME_X = -150;
const FIRST_COLUMN_X = -94;
/** Keeps a pointer's label on the stage. */
const MAX_POINTER_X = 316;

const getDisk = ({ view }: SceneRun, role: string) => getNodeDisk<EndlessDisk>(getRoleNodes(view, role)[0]);

/** Returns the first offset in sight. The committed offset is in the middle, unless that hides the latest payment. */
function getFirstOffset({ settled }: RefundFacts, run: SceneRun): number {
  const { committed = 0 } = getDisk(run, 'broker');
  const latest = settled.at(-1)?.offset ?? 0;
  return Math.max(0, Math.min(committed - COLUMN_COUNT / 2, latest), latest + 2 - COLUMN_COUNT);
}

const getColumn = ({ at }: SceneRun, node: string, column: number, dy = 0): Point =>
  at(node, FIRST_COLUMN_X + COLUMN_WIDTH * column, dy);

/** Draws a label `dy` above or below a column. It has a tail only if that column is in sight. */
function drawPointer(run: SceneRun, node: string, column: number, dy: number, text: string): Mark {
  const nearest = Math.max(0, Math.min(column, COLUMN_COUNT - 1));
  const [x, y] = getColumn(run, node, nearest);
  const isUsed = (node === 'database') === storesOffsetInDatabase(run.params);
  return {
    type: 'token',
    node,
    at: [Math.min(x, MAX_POINTER_X), y + dy],
    text,
    size: 14,
    height: 18,
    ...(nearest === column && { tail: [x, y] }),
    ...(isUsed && { tone: 'stored', look: 'solid' }),
  };
}

function drawBroker({ lag }: RefundFacts, run: SceneRun, first: number): Mark[] {
  const node = 'broker';
  const { committed = 0 } = getDisk(run, node);
  return [
    { type: 'text', node, at: run.at(node, NAME_X, -8), text: 'Broker', size: 14 },
    { type: 'text', node, at: run.at(node, NAME_X, 8), text: `lag ${lag}`, size: 14, isLight: true },
    ...range(first, Math.min(first + COLUMN_COUNT, committed + lag)).flatMap((offset, column): Mark[] => [
      { type: 'glyph', node, at: getColumn(run, node, column, -7), glyph: 'receipt', size: 17, alt: '' },
      {
        type: 'text',
        node,
        at: getColumn(run, node, column, 10),
        text: String(offset),
        size: 14,
        alt: '',
        tone: offset < committed ? 'plain' : 'stored',
        isLight: offset < committed,
      },
    ]),
    drawPointer(run, node, committed - first, -32, `committed ${committed}`),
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

function drawPayment(
  run: SceneRun,
  { offset, paymentCount }: RefundFacts['settled'][number],
  first: number,
): Mark[] {
  const node = 'database';
  const getAt = (dy: number) => getColumn(run, node, offset - first, dy);
  if (paymentCount === 0)
    return [
      { type: 'text', node, at: getAt(0), text: '$0', size: 15, tone: 'failed', alt: `#${offset} skipped` },
    ];
  const coin = { type: 'glyph', node, glyph: 'coin', size: 18, alt: `#${offset} paid` } as const;
  if (paymentCount === 1) return [{ ...coin, at: getAt(0) }];
  return [
    { ...coin, at: getAt(-7) },
    { type: 'text', node, at: getAt(10), text: `×${paymentCount}`, size: 14, tone: 'failed' },
  ];
}

function drawDatabase({ settled }: RefundFacts, run: SceneRun, first: number): Mark[] {
  const node = 'database';
  const stored = getDisk(run, node)['stored offset'] ?? 0;
  return [
    { type: 'text', node, at: run.at(node, NAME_X), text: 'Database', size: 14 },
    ...settled
      .filter(({ offset }) => first <= offset && offset < first + COLUMN_COUNT)
      .flatMap((refund) => drawPayment(run, refund, first)),
    ...(storesOffsetInDatabase(run.params)
      ? [drawPointer(run, node, stored - first, 32, `stored ${stored}`)]
      : []),
  ];
}

export const endlessRefundsScene: RunningSystem<RefundFacts>['scene'] = {
  size: [380, 216],
  place: () => ({
    broker: { at: [190, 43], shape: 'box', size: [374, 36] },
    A: { at: [49, 108], shape: 'box', size: [92, 38] },
    B: { at: [331, 108], shape: 'box', size: [92, 38] },
    database: { at: [190, 173], shape: 'box', size: [374, 36] },
  }),
  draw(facts, run) {
    const first = getFirstOffset(facts, run);
    return [...drawBroker(facts, run, first), ...drawConsumers(run), ...drawDatabase(facts, run, first)];
  },
  drawMessage(message, run) {
    if (message.kind === 'read') return { tone: 'plain' };
    return message.kind === 'written' || message.kind === 'offset'
      ? { tone: 'ok' }
      : refundsScene.drawMessage(message, run);
  },
};
