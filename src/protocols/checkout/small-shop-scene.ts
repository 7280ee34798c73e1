/** The scene of the small shop. Each customer's answer, order and parcel line up, so that a gap stands out. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Point, Scene, SceneEvent, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { CUSTOMER_NAMES, getCustomerName, getOrderNumber } from './customer';
import { getUnsentOrders } from './outbox';
import type { CheckoutParams } from './params';
import type { CheckoutDisk, CheckoutMessages, Order } from './types';

const STEPS: Readonly<Record<CheckoutParams['notification'], readonly [string, string]>> = {
  'after saving': ['save order', 'tell warehouse'],
  'before saving': ['tell warehouse', 'save order'],
  outbox: ['save + outbox', 'send outbox'],
};

const getShop = ({ view }: SceneRun) => getRoleNodes(view, 'shop')[0];

/** Whether the shop is down, and crashed after only one of its two steps for an order. */
function isInterrupted(run: SceneRun): boolean {
  if (getShop(run)?.status !== 'crashed') return false;
  const entries = run.getRecentEntries(run.now).filter(({ node }) => node === 'shop');
  const crash = entries.findLast(({ type }) => type === 'crashed');
  const handler = entries.filter(({ event }) => event === crash?.event);
  const hasSaved = handler.some((entry) => entry.type === 'persisted' && entry.key === 'orders');
  const hasSent = handler.some((entry) => entry.type === 'sent' && entry.kind === 'ship');
  return (
    handler.some((entry) => entry.type === 'delivered' && entry.kind === 'order') && hasSaved !== hasSent
  );
}

/** Draws the shop's program. After a crash in between, it shows which step ran, and doesn't fade. */
function drawSteps(run: SceneRun): Mark[] {
  const { at, pick, view } = run;
  const isHalfDone = isInterrupted(run);
  return STEPS[getRunParams<CheckoutParams>(view).notification].map((text, i): Mark => {
    const step = {
      type: 'token',
      at: at('shop', 0, 1 + pick(33, 30) * i),
      text,
      size: pick(16, 14),
    } as const;
    const box = { ...step, width: pick(136, 110), height: pick(28, 26) };
    if (!isHalfDone) return { ...box, node: 'shop', look: 'tint' };
    return i === 0
      ? { ...box, tone: 'ok', look: 'solid', alt: `done: ${text}` }
      : { ...box, tone: 'waiting', look: 'ghost', alt: `not done: ${text}` };
  });
}

const getLinePlace = ({ at, pick }: SceneRun, node: string, index: number) =>
  pick<Point>([at(node)[0] - 36, 184 + 53 * index], [166 + 55 * index, at(node)[1] - 14]);

/** Draws one customer's line. Orders and parcels outlast a crash, so they don't fade with their nodes. */
function drawLine(run: SceneRun, name: string, index: number): Mark[] {
  const { pick, mark, view, history, hasEnded } = run;
  const isOwn = ({ orderNumber }: Order) => orderNumber === index + 1;
  const find = (key: string) => getEffects<Order>(history, key).filter(({ value }) => isOwn(value));
  const [saves, parcels] = [find('orders'), find('parcels')];
  const disk = getNodeDisk<CheckoutDisk>(getShop(run));
  const orderCount = disk.orders?.filter(isOwn).length ?? 0;
  const request = history.requests.find(({ id }) => getOrderNumber(String(id)) === index + 1);
  const size = pick(44, 40);
  const getPlace = (node: string) => getLinePlace(run, node, index);
  const drawNote = (node: string, text: string | false, tone?: SceneTone): Mark[] => {
    if (!text) return [];
    const [x, y] = getPlace(node);
    const note = { type: 'text', tone, size: pick(17, 14), alt: `${name}: ${text}` } as const;
    return pick<Mark[]>(
      [{ ...note, text, at: [x + 32, y], align: 'start' }],
      text
        .split(' ')
        .map((word, i) => ({ ...note, text: word, at: [x, y + 31 + 15 * i], alt: i === 0 ? note.alt : '' })),
    );
  };

  const [x, y] = getPlace('customers');
  const isThanked = request?.outcome === 'ok';
  const unansweredText = request?.outcome === 'open' ? 'waiting' : 'no answer';
  const answer = isThanked ? 'told “OK”' : unansweredText;
  const answerTone = request ? mark(request, isThanked ? ('ok' as const) : ('waiting' as const)) : 'plain';
  const isOrderMissing = orderCount === 0 && saves.length + parcels.length > 0;
  const orderTone = mark(saves.length > 0 ? saves : parcels, 'waiting' as const);
  const parcelTone = mark(parcels.length > 0 ? parcels : saves, 'waiting' as const);
  const isInOutbox = getUnsentOrders(disk).some(isOwn);
  const isOnItsWay = view.messages.some(({ kind, body }) => kind === 'ship' && isOwn(body as Order));
  const isOver = hasEnded || !(isInOutbox || isOnItsWay || request?.outcome === 'open');
  const isParcelMissing = parcels.length === 0 && saves.length > 0 && isOver;
  const savedTone = orderCount > 0 ? 'stored' : undefined;
  const drawOrderNote = (): Mark[] => {
    if (isOrderMissing) return drawNote('shop', saves.length > 0 ? 'order lost' : 'no order', orderTone);
    if (orderCount === 0) return [];
    if (orderCount > 1) return drawNote('shop', `${orderCount} orders`, orderTone);
    return isInOutbox ? drawNote('shop', 'in outbox', 'waiting') : drawNote('shop', 'saved', 'stored');
  };
  return [
    {
      type: 'person',
      at: [x, y],
      name,
      mood: getMood(request),
      size: pick(48, 42),
    },
    {
      type: 'text',
      text: name,
      at: pick([x - 26, y], [x, y - 29]),
      align: pick('end', 'middle'),
      size: pick(17, 15),
    },
    ...drawNote('customers', request !== undefined && answer, answerTone),
    {
      type: 'glyph',
      glyph: 'receipt',
      at: getPlace('shop'),
      size,
      count: orderCount,
      tone: isOrderMissing ? orderTone : savedTone,
    },
    ...drawOrderNote(),
    {
      type: 'glyph',
      glyph: 'parcel',
      at: getPlace('warehouse'),
      size,
      count: parcels.length,
      tone: isParcelMissing ? parcelTone : undefined,
    },
    ...(isParcelMissing || parcels.length > 1
      ? drawNote('warehouse', isParcelMissing ? 'no parcel' : `${parcels.length} parcels`, parcelTone)
      : drawNote('warehouse', parcels.length > 0 && 'sent', mark(parcels, 'ok'))),
  ];
}

/** Draws each order's number and the warehouse's highest, if that is all that it remembers. */
function drawOrderNumbers(run: SceneRun): Mark[] {
  const { view, history, at, pick } = run;
  if (!getRunParams<CheckoutParams>(view).remembersOnlyHighest) return [];
  const highest = getEffects<Order>(history, 'parcels').at(-1)?.value.orderNumber;
  const text = highest ? `highest: #${highest}` : 'highest: none';
  const numbers = CUSTOMER_NAMES.map((name, i): Mark => {
    const [x, y] = getLinePlace(run, 'shop', i);
    return {
      type: 'text',
      at: pick([x - 40, y], [x, y - 32]),
      text: `#${i + 1}`,
      alt: `${name}: order ${i + 1}`,
    };
  });
  return [
    ...numbers,
    { type: 'text', at: at('warehouse', 0, pick(50, 32)), text, tone: 'stored', size: pick(17, 15) },
  ];
}

function describeEvent({ trigger, entries, after }: SceneEvent): string | null {
  const isWarehouseDown = getRoleNodes(after, 'warehouse')[0]?.status === 'crashed';
  const loss = isWarehouseDown ? ' The warehouse is down.' : '';
  if (trigger.type === 'timer fired' && trigger.node === 'shop') return 'The shop repeats its outbox.';
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<CheckoutMessages>(trigger);
  if (kind === 'order')
    return `The shop saves and sends ${getCustomerName(body.orderNumber)}’s order, #${body.orderNumber}.${loss}`;
  if (kind !== 'ship') return null;
  return entries.some(({ type }) => type === 'persisted')
    ? `The warehouse ships #${body.orderNumber}.`
    : `The warehouse only confirms #${body.orderNumber}.`;
}

export const smallShopScene: Scene = {
  offersCrashPoints: true,

  place: (pick) => ({
    customers: { at: pick([112, 86], [68, 54]), shape: 'box', size: pick([132, 64], [112, 40]) },
    shop: { at: pick([380, 86], [68, 206]), shape: 'box', size: pick([160, 116], [124, 102]) },
    warehouse: { at: pick([664, 86], [68, 358]), shape: 'box', size: pick([132, 64], [112, 40]) },
  }),

  draw: (run) => [
    ...run.view.nodes.map(({ id }): Mark => {
      const at = run.at(id, 0, id === 'shop' ? run.pick(-32, -27) : 0);
      return { type: 'text', node: id, at, text: run.getName(id), size: run.pick(19, 17) };
    }),
    ...drawSteps(run),
    ...drawOrderNumbers(run),
    ...CUSTOMER_NAMES.flatMap((name, i) => drawLine(run, name, i)),
  ],

  drawMessage(message, { params }) {
    const { kind, body } = asMessage<CheckoutMessages>(message);
    if (kind === 'order')
      return { text: getCustomerName(body.orderNumber), glyph: 'banknote', tone: 'stored' };
    if (kind === 'ship')
      return { text: `ship to ${getCustomerName(body.orderNumber)}`, tone: 'stored', look: 'solid' };
    if (kind === 'confirmed') return { text: 'thanks', tone: 'ok' };
    // Only an outbox waits for the acknowledgement.
    return kind === 'shipped' && params.notification === 'outbox'
      ? { text: `got ${getCustomerName(body.orderNumber)}’s`, tone: 'ok' }
      : null;
  },

  describeEvent,
};
