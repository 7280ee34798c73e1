/** One timeout on three networks. The slower an app's link, the further it stands from the kitchen. */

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
  if (isWaiting(order)) return ['Waiting…', 'plain'];
  const roundTripUs = getRoundTripUs(order);
  if (roundTripUs === null) return ['Order failed', 'waiting'];
  return findTimeout(order)
    ? [`Late: ${formatDuration(roundTripUs)}`, 'waiting']
    : [`OK: ${formatDuration(roundTripUs)}`, 'ok'];
}

function drawApp(run: SceneRun, node: (typeof APPS)[number], falseAlarms: readonly OrderHistory[]): Mark[] {
  const { pick } = run;
  const { text, glyph, token } = createMarks(run, node);
  const orders = getOrderHistories(run.history).filter(({ from }) => from === node);
  const orderNumber = orders.at(-1)?.orderNumber ?? 0;
  const timeoutUs = getNodeState<AppState>(findNode(run, node))?.orders[orderNumber]?.timeoutUs;
  const [words, tone] = (isRunning(run, node) && describeLatest(orders)) || [];
  const alarmCount = falseAlarms.filter(({ from }) => from === node).length;
  const beside = { align: pick<'end' | 'middle'>('end', 'middle'), size: pick(17, 14) };
  return [
    ...drawTimer(run, node, getTimeoutTimerName(orders.find(isWaiting)?.orderNumber ?? 0)),
    glyph([0, pick(-11, -10)], node, pick(48, 38)),
    text([0, pick(26, 19)], run.getName(node), { size: pick(16, 14) }),
    ...(words
      ? [
          token(pick([-66, -14], [0, 66]), words, {
            ...beside,
            tone,
            look: words === 'Order failed' ? 'solid' : 'outline',
            tail: run.at(node, 0, pick(-14, 0)),
          }),
        ]
      : []),
    ...(timeoutUs
      ? [
          text(pick([-66, 18], [0, 92]), `timeout ${formatDuration(timeoutUs)}`, {
            ...beside,
            size: pick(15, 14),
            isLight: true,
          }),
        ]
      : []),
    ...(alarmCount > 0
      ? [
          text(pick([-66, 42], [0, 111]), formatCount(alarmCount, 'false alarm'), {
            ...beside,
            tone: 'waiting',
          }),
        ]
      : []),
  ];
}

export const alarmsScene: Scene = {
  place(pick) {
    const app = (at: Point): NodePlace => ({ at, shape: 'circle', size: pick([88, 88], [70, 70]) });
    return {
      office: app(pick([560, 56], [58, 140])),
      train: app(pick([370, 186], [172, 234])),
      ferry: app(pick([204, 316], [302, 278])),
      kitchen: { at: pick([690, 190], [170, 48]), shape: 'circle', size: pick([116, 116], [84, 84]) },
    };
  },

  draw(run) {
    const { pick, history, mark } = run;
    const { text, glyph, person } = createMarks(run, 'kitchen');
    const pizzas = getEffects(history, 'ledger');
    const { falseAlarms } = measureAlarms(history);
    return [
      ...APPS.filter((app) => findNode(run, app)).flatMap((app) => drawApp(run, app, falseAlarms)),
      person([0, pick(-14, -11)], 'Sam', 'calm', pick(72, 50)),
      text([0, pick(32, 22)], run.getName('kitchen'), { size: pick(17, 14) }),
      glyph(pick([0, 112], [122, -6]), 'pizza', pick(56, 42), { count: pizzas.length }),
      text(pick([0, 172], [122, 40]), formatCount(pizzas.length, 'pizza'), {
        tone: mark(pizzas, 'stored'),
        size: pick(17, 15),
      }),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<OrdersMessages>(message);
    return kind === 'confirmation'
      ? { glyph: 'receipt', text: String(body.orderNumber) }
      : { text: 'order', tone: 'stored', look: 'solid' };
  },
};
