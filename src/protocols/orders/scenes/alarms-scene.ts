/** One timeout on three networks. Each app has a row, with its latest result, its timeout and its false alarms. */

import type { Mark, NodePlace, Point, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { asMessage, getNodeState } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { formatCount, formatDuration } from '#/engine/text';
import { type AppState, getTimeoutTimerName } from '../app';
import {
  findTimeout,
  getOrderHistories,
  getRoundTripUs,
  isWaiting,
  type OrderHistory,
} from '../order-outcomes';
import { measureAlarms } from '../spec';
import type { OrdersMessages } from '../types';
import { createMarks, drawTimer, findNode, isRunning } from './order-marks';

const APPS = ['office', 'train', 'ferry'] as const;

/** Returns what an app says about the order that it has last heard of, or given up. */
function describeLatest(orders: readonly OrderHistory[]): readonly [string, SceneTone] | null {
  const getLastEvent = ({ changes, placedEvent }: OrderHistory) => changes.at(-1)?.event ?? placedEvent;
  const order = orders.toSorted((a, b) => getLastEvent(a) - getLastEvent(b)).at(-1);
  if (!order || order.isForgotten) return null;
  if (isWaiting(order)) return ['Waiting…', 'waiting'];
  const roundTripUs = getRoundTripUs(order);
  if (roundTripUs === null || findTimeout(order)) return ['Order failed', 'failed'];
  return [`OK: ${formatDuration(roundTripUs)}`, 'ok'];
}

function drawApp(run: SceneRun, node: (typeof APPS)[number], falseAlarms: readonly OrderHistory[]): Mark[] {
  const { text, glyph, token } = createMarks(run, node);
  const orders = getOrderHistories(run.history).filter(({ from }) => from === node);
  const orderNumber = orders.at(-1)?.orderNumber ?? 0;
  const timeoutUs = getNodeState<AppState>(findNode(run, node))?.orders[orderNumber]?.timeoutUs;
  const [words, tone] = (isRunning(run, node) && describeLatest(orders)) || [];
  const alarmCount = falseAlarms.filter(({ from }) => from === node).length;
  const beside = { align: 'end', size: 15 } as const;
  const marks = [
    ...drawTimer(run, node, getTimeoutTimerName(orders.find(isWaiting)?.orderNumber ?? 0)),
    glyph([0, -11], node, 30),
    text([0, 13], run.getName(node), { size: 15 }),
  ];
  const look = words === 'Order failed' ? 'solid' : 'outline';
  if (words) marks.push(token([-43, -21], words, { ...beside, tone, look, height: 24 }));
  if (timeoutUs)
    marks.push(text([-43, 3], `timeout ${formatDuration(timeoutUs)}`, { ...beside, isLight: true }));
  if (alarmCount > 0)
    marks.push(text([-43, 22], formatCount(alarmCount, 'false alarm'), { ...beside, tone: 'failed' }));
  return marks;
}

const placeCircle = (at: Point): NodePlace => ({ at, shape: 'circle', size: [60, 60] });

export const alarmsScene: Scene = {
  size: [390, 236],
  maxBend: 24,
  place(_pick, nodes) {
    const apps = nodes.filter(({ role }) => role === 'app');
    const rows = apps.map(({ id }, i) => [
      id,
      placeCircle([164, 40 + (156 * i) / Math.max(1, apps.length - 1)]),
    ]);
    return { ...Object.fromEntries(rows), kitchen: placeCircle([356, 118]) };
  },

  draw(run) {
    const { history, mark } = run;
    const { text, glyph, person } = createMarks(run, 'kitchen');
    const pizzas = getEffects(history, 'ledger');
    const { falseAlarms } = measureAlarms(history);
    const pauseUs = Number(run.view.params.workUs);
    const pause = pauseUs > 0 && isRunning(run, 'kitchen') ? `Sam pauses ${formatDuration(pauseUs)}` : '';
    return [
      ...APPS.filter((app) => findNode(run, app)).flatMap((app) => drawApp(run, app, falseAlarms)),
      person([0, -9], 'Sam', 'calm', 36),
      text([0, 17], run.getName('kitchen'), { size: 15 }),
      text([30, -106], pause, { align: 'end', size: 15, tone: 'fault' }),
      glyph([-6, 70], 'pizza', 34, { count: Math.min(2, pizzas.length), alt: '' }),
      text([-6, 102], formatCount(pizzas.length, 'pizza'), { tone: mark(pizzas, 'stored'), size: 15 }),
    ];
  },

  drawMessage(message) {
    const { kind } = asMessage<OrdersMessages>(message);
    return kind === 'confirmation'
      ? { text: 'OK', tone: 'ok', size: 15 }
      : { text: 'order', tone: 'stored', look: 'solid', size: 15 };
  },
};
