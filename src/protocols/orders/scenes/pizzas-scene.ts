/** Orders over a lossy link: the app's list of statuses, opposite Sam's list of the pizzas that he baked. */

import type { Mark, Point, Scene, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import { formatCount } from '#/engine/text';
import type { AppState } from '../app';
import { isWaiting, measureOrders, type OrderHistory } from '../order-outcomes';
import type { OrderId, OrdersDisk, OrdersMessages } from '../types';
import { createMarks, getCustomerMood, isRunning } from './order-marks';

/** By row. A list with more orders has no room for faces. */
const CUSTOMER_NAMES = ['Ann', 'Ben', 'Cleo', 'Dan'];
const MAX_SLOTS = 6;
const MAX_PILE = 3;
/** How long a speech bubble stays, at least. */
const BUBBLE_US = 60_000;

/** Each list hangs from its node. `top` and `maxHeight` are those of its rows. */
const LIST = { top: 100, width: 140, maxHeight: 140 };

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
  const options = { tone, align: isApp ? 'start' : 'end', size: 15, tail: run.at(node) } as const;
  return [createMarks(run, node).token([isApp ? -34 : 34, -48], text, options)];
}

function describeStatus(order: OrderHistory): readonly [string, SceneTone] {
  if (order.status === 'confirmed') return ['done', 'ok'];
  if (isWaiting(order)) return ['waiting', 'waiting'];
  return [order.status === 'pending' ? 'forgot' : 'gave up', 'failed'];
}

function drawStatus({ mark }: SceneRun, order: OrderHistory, at: Point): Mark {
  const [text, tone] = describeStatus(order);
  const alt = `#${order.orderNumber} ${text}`;
  return { type: 'text', node: 'app', at, text, alt, size: 15, tone: mark(order.request, tone) };
}

/** @param order Undefined if the app has yet to place it. */
function drawPizzas(
  { mark, hasEnded }: SceneRun,
  order: OrderHistory | undefined,
  [x, y]: Point,
  size: number,
): Mark[] {
  const pizza = { type: 'glyph', node: 'kitchen', glyph: 'pizza', size } as const;
  const hole: Mark = { ...pizza, at: [x - 15, y], count: 0 };
  if (!order || (order.entries.length === 0 && !hasEnded)) return [hole];
  const { entries, orderNumber, request } = order;
  const alt = `${formatCount(entries.length, 'pizza')} for order ${orderNumber}`;
  const label = { node: 'kitchen', at: [x + 36, y], size: 15, alt } as const;
  if (entries.length === 0)
    return [hole, { ...label, type: 'text', text: 'none', tone: mark(request, 'waiting') }];
  const pile = entries.slice(0, MAX_PILE);
  const spread = 14 / Math.max(1, pile.length - 1);
  const tone = mark(entries, 'stored' as const);
  return [
    ...pile.map((_, i): Mark => ({ ...pizza, at: [x - 15 + spread * (i - (pile.length - 1) / 2), y] })),
    entries.length > 1
      ? { ...label, type: 'token', text: `×${entries.length}`, tone, look: 'solid', height: 20 }
      : { ...label, type: 'text', text: 'baked', tone },
  ];
}

function drawLists(run: SceneRun, slots: readonly (OrderHistory | undefined)[]): Mark[] {
  const { top, width, maxHeight } = LIST;
  const columns = [run.at('app')[0], run.at('kitchen')[0]] as const;
  const [appX, kitchenX] = columns;
  const pitch = maxHeight / Math.max(CUSTOMER_NAMES.length, slots.length);
  const height = pitch * slots.length;
  return [
    ...columns.map((x): Mark => ({ type: 'token', at: [x, top + height / 2], width, height: height + 10 })),
    ...slots.flatMap((order, i): Mark[] => {
      const y = top + pitch * (i + 0.5);
      const name = slots.length > CUSTOMER_NAMES.length ? undefined : CUSTOMER_NAMES[i];
      const mood = getCustomerMood(order ? [order] : []);
      const text = `#${order?.orderNumber ?? i + 1}`;
      return [
        ...columns.map(
          (x): Mark => ({ type: 'text', at: [x - 52, y], text, size: 15, isLight: true, alt: '' }),
        ),
        ...(order ? [drawStatus(run, order, [appX - 5, y])] : []),
        ...(name ? [{ type: 'person', at: [appX + 47, y], name, mood, size: 31 } as const] : []),
        ...drawPizzas(run, order, [kitchenX, y], pitch - 5),
      ];
    }),
  ];
}

export const pizzasScene: Scene = {
  size: [420, 246],
  maxBend: 16,
  place: () => ({
    app: { at: [72, 62], shape: 'circle', size: [68, 68] },
    kitchen: { at: [348, 62], shape: 'circle', size: [68, 68] },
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
      received && (isBaked ? `#${received.number}? I’ll bake it` : `I’ve baked #${received.number} already`);
    const [app, kitchen] = [createMarks(run, 'app'), createMarks(run, 'kitchen')];
    return [
      app.glyph([0, -11], 'phone', 36, { tone: 'stored' }),
      app.text([0, 18], run.getName('app'), { size: 15 }),
      kitchen.person([0, -10], 'Sam', 'calm', 42),
      kitchen.text([0, 20], run.getName('kitchen'), { size: 15 }),
      ...drawLists(run, slots),
      ...drawBubble(run, 'app', resent && `No reply. #${resent.number} again`, 'waiting'),
      ...drawBubble(run, 'kitchen', answer, isBaked ? 'waiting' : 'ok'),
    ];
  },

  drawMessage(message) {
    const { kind, body } = asMessage<OrdersMessages>(message);
    const text = `#${getOrderNumber(body)}`;
    return kind === 'order'
      ? { text: `order ${text}`, tone: 'stored', look: 'solid', size: 15 }
      : { text: `OK ${text}`, tone: 'ok', size: 15 };
  },

  describeEvent({ trigger, entries, before }) {
    const hasWritten = entries.some(({ type }) => type === 'persisted');
    if (trigger.type !== 'delivered') {
      const sent = entries.find((entry) => entry.type === 'sent');
      if (!sent) return null;
      return hasWritten
        ? `The app sends order #${getOrderNumber(sent.body)}.`
        : 'The app repeats unconfirmed orders.';
    }
    const number = getOrderNumber(trigger.body);
    const receiver = before.nodes.find(({ id }) => id === trigger.to);
    if (trigger.kind === 'confirmation')
      return getNodeState<AppState>(receiver)?.orders[number]?.status === 'confirmed'
        ? `The app already has an “OK” for #${number}, and ignores this one.`
        : `The app has its “OK”, and won’t send #${number} again.`;
    if (!hasWritten) return `Sam remembers #${number}, and only sends the confirmation again.`;
    return getNodeDisk<OrdersDisk>(receiver).ledger?.some(({ orderNumber }) => orderNumber === number)
      ? `Sam treats #${number} as a new order, and bakes it again.`
      : `Sam bakes #${number}, and sends an “OK”.`;
  },
};
