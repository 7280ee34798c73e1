/** Orders over a lossy link: the app's confirmations, opposite the pizzas that Sam has baked for each order. */

import type { Mark, Point, Scene, SceneRun } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import type { AppState } from '../app';
import { isConfirmed, isWaiting, measureOrders, type OrderHistory } from '../order-outcomes';
import type { OrderId, OrdersDisk, OrdersMessages } from '../types';
import { createMarks, isRunning } from './order-marks';

const MAX_SLOTS = 6;
const MAX_PILE = 3;
/** How long a speech bubble stays, at least. */
const BUBBLE_US = 60_000;

/** Returns the place of a slot relative to its node, and that of its label. */
function getSlot({ pick }: SceneRun, node: string, index: number, count: number): readonly [Point, Point] {
  // On a phone, one column leaves the middle free for a puzzle's waiting messages.
  const columns = pick(Math.min(count, 3), count > 2 ? 2 : 1);
  const inward = pick(0, columns > 1 ? 42 : 0) * (node === 'app' ? 1 : -1);
  const x = inward + pick(100, 82) * ((index % columns) - (columns - 1) / 2);
  const y = pick(112, 92) + pick(92, 74) * Math.floor(index / columns);
  return [
    [x, y],
    [x, y + pick(42, 34)],
  ];
}

const getOrderNumber = (body: unknown) => (body as OrderId).orderNumber;

/** Returns the order that the app has just sent again, and the repeat that Sam has just received. */
function findRepeats({ getRecentEntries, now, hasEnded }: SceneRun) {
  const entries = hasEnded ? [] : getRecentEntries(now);
  const findRepeat = (type: 'sent' | 'delivered') => {
    const orders = entries.flatMap((entry) =>
      (entry.type === 'sent' || entry.type === 'delivered') && entry.type === type && entry.kind === 'order'
        ? { ...entry, number: getOrderNumber(entry.body) }
        : [],
    );
    return orders.findLast(
      ({ at, number }, i) => now - at < BUBBLE_US && orders.findIndex((other) => other.number === number) < i,
    );
  };
  return { resent: findRepeat('sent'), received: findRepeat('delivered') };
}

function drawBubble(run: SceneRun, node: string, text: string | undefined, tone: 'ok' | 'waiting'): Mark[] {
  if (!text || !isRunning(run, node)) return [];
  const isApp = node === 'app';
  const offset = run.pick<Point>([0, -82], [isApp ? -38 : 38, -64]);
  const align = run.pick<'middle' | 'start' | 'end'>('middle', isApp ? 'start' : 'end');
  return [
    createMarks(run, node).token(offset, text, { tone, align, size: run.pick(17, 14), tail: run.at(node) }),
  ];
}

/** An order that the app has yet to place is undefined. */
type Slots = readonly (OrderHistory | undefined)[];

function drawApp(run: SceneRun, slots: Slots): Mark[] {
  const { pick, mark } = run;
  const { text, glyph } = createMarks(run, 'app');
  return [
    glyph([0, pick(-14, -11)], 'phone', pick(58, 42), { tone: 'stored' }),
    text([0, pick(32, 22)], run.getName('app'), { size: pick(18, 15) }),
    ...slots.flatMap((order, i) => {
      const [at, labelAt] = getSlot(run, 'app', i, slots.length);
      if (!order) return glyph(at, 'receipt', pick(58, 46), { count: 0 });
      const describeStatus = () => {
        if (isConfirmed(order)) return ['done', 'ok'] as const;
        if (isWaiting(order)) return ['waiting', 'waiting'] as const;
        return [order.status === 'pending' ? 'forgot' : 'gave up', 'plain'] as const;
      };
      const [status, statusTone] = describeStatus();
      const tone = mark(order.request, statusTone);
      return [
        glyph(at, 'receipt', pick(58, 46), { count: isConfirmed(order) ? 1 : 0, tone }),
        text(labelAt, `#${order.orderNumber} ${status}`, { tone, size: pick(16, 14) }),
      ];
    }),
  ];
}

function drawKitchen(run: SceneRun, slots: Slots): Mark[] {
  const { pick, mark, hasEnded } = run;
  const { text, glyph, person, token } = createMarks(run, 'kitchen');
  const [size, textSize] = [pick(60, 46), pick(16, 14)];
  return [
    person([0, pick(-13, -10)], 'Sam', 'calm', pick(68, 48)),
    text([0, pick(32, 22)], run.getName('kitchen'), { size: pick(18, 15) }),
    ...slots.flatMap((order, i) => {
      const [[x, y], labelAt] = getSlot(run, 'kitchen', i, slots.length);
      const hole = glyph([x, y], 'pizza', size, { count: 0 });
      if (!order || (order.entries.length === 0 && !hasEnded)) return hole;
      const { entries, orderNumber, request } = order;
      if (entries.length === 0)
        return [
          hole,
          text(labelAt, `#${orderNumber} none`, { tone: mark(request, 'waiting'), size: textSize }),
        ];
      const pile = entries.slice(0, MAX_PILE);
      const spread = (0.56 * size) / Math.max(1, pile.length - 1);
      const label = { tone: mark(entries, 'stored' as const), size: textSize };
      return [
        ...pile.map((_, k) => glyph([x + spread * (k - (pile.length - 1) / 2), y], 'pizza', size)),
        entries.length > 1
          ? token(labelAt, `#${orderNumber} ×${entries.length}`, { ...label, look: 'solid', height: 22 })
          : text(labelAt, `#${orderNumber}`, { ...label, alt: `1 pizza for order ${orderNumber}` }),
      ];
    }),
  ];
}

export const pizzasScene: Scene = {
  place: (pick) => ({
    app: { at: pick([158, 104], [44, 86]), shape: 'circle', size: pick([108, 108], [76, 76]) },
    kitchen: { at: pick([602, 104], [316, 86]), shape: 'circle', size: pick([108, 108], [76, 76]) },
  }),

  draw(run) {
    const { histories } = measureOrders(run.history);
    // An app that loses its disk starts over. Then the oldest orders give way, and harmed ones last.
    const rank = ({ request, entries }: OrderHistory) => (run.mark([request, ...entries], null) ? 1 : 0);
    const shown = histories.toSorted((a, b) => rank(a) - rank(b)).slice(-MAX_SLOTS);
    const orders = histories.filter((order) => shown.includes(order));
    const slotCount = Math.min(MAX_SLOTS, Math.max(orders.length, Number(run.params.orders)));
    const slots = Array.from({ length: slotCount }, (_, i) => orders[i]);
    const { resent, received } = findRepeats(run);
    const isBaked = histories.some(({ entries }) => entries.some(({ event }) => event === received?.event));
    const answer =
      received && (isBaked ? `#${received.number}? Coming up` : `I’ve baked #${received.number} already`);
    return [
      ...drawApp(run, slots),
      ...drawKitchen(run, slots),
      ...drawBubble(run, 'app', resent && `No reply. #${resent.number} again`, 'waiting'),
      ...drawBubble(run, 'kitchen', answer, isBaked ? 'waiting' : 'ok'),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<OrdersMessages>(message);
    const text = `#${getOrderNumber(body)}`;
    return kind === 'order'
      ? { text: `order ${text}`, tone: 'stored', look: 'solid' }
      : { glyph: 'receipt', text, tone: 'ok' };
  },

  describeEvent({ trigger, entries, before }) {
    const hasWritten = entries.some(({ type }) => type === 'persisted');
    if (trigger.type !== 'delivered') {
      const sent = entries.find((entry) => entry.type === 'sent');
      if (!sent) return null;
      return hasWritten
        ? `The app sends order #${getOrderNumber(sent.body)}.`
        : 'The app repeats each unconfirmed order.';
    }
    const number = getOrderNumber(trigger.body);
    const receiver = before.nodes.find(({ id }) => id === trigger.to);
    if (trigger.kind === 'confirmation')
      return getNodeState<AppState>(receiver)?.orders[number]?.status === 'confirmed'
        ? `The app already has a confirmation for #${number}, and ignores this one.`
        : `The app has its confirmation, and won’t send #${number} again.`;
    if (!hasWritten) return `Sam remembers #${number}, and only sends the confirmation again.`;
    return getNodeDisk<OrdersDisk>(receiver).ledger?.some(({ orderNumber }) => orderNumber === number)
      ? `Sam treats #${number} as a new order, and bakes it again.`
      : `Sam bakes #${number}, and sends a confirmation.`;
  },
};
