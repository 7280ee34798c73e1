/** The scene of the small shop. Each customer's answer, order and parcel line up, so that a gap stands out. */

import { getMood } from '#/engine/contracts/mood';
import type { Mark, Point, Scene, SceneEvent, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { asMessage, getNodeDisk, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import { getCustomerName, getOrderNumber } from './customer';
import { getUnsentOrders } from './outbox';
import type { CheckoutParams } from './params';
import { NOTIFY_TIMER } from './small-shop';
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
  const { notifyDelayUs } = getRunParams<CheckoutParams>(run.view);
  const lastSave = getEffects<Order>(run.history, 'orders').at(-1);
  if (crash && lastSave && crash.at < lastSave.at + notifyDelayUs) return true;
  const handler = entries.filter(({ event }) => event === crash?.event);
  const hasSaved = handler.some((entry) => entry.type === 'persisted' && entry.key === 'orders');
  const hasSent = handler.some((entry) => entry.type === 'sent' && entry.kind === 'ship');
  return (
    handler.some((entry) => entry.type === 'delivered' && entry.kind === 'order') && hasSaved !== hasSent
  );
}

const isBetweenSteps = (run: SceneRun): boolean =>
  getShop(run)?.timers.some(({ name }) => name.startsWith(NOTIFY_TIMER)) ?? false;

/** Draws the shop's program. Between its steps, or after a crash there, it shows which step ran, and doesn't fade. */
function drawSteps({ at, view }: SceneRun, isHalfDone: boolean): Mark[] {
  return STEPS[getRunParams<CheckoutParams>(view).notification].map((text, i): Mark => {
    const step = {
      type: 'token',
      at: at('shop', 0, 25 * i - 1),
      text,
      size: 14,
    } as const;
    const box = { ...step, width: 110, height: 22 };
    if (!isHalfDone) return { ...box, node: 'shop', look: 'tint' };
    return i === 0
      ? { ...box, tone: 'ok', look: 'solid', alt: `done: ${text}` }
      : { ...box, tone: 'waiting', look: 'ghost', alt: `not done: ${text}` };
  });
}

export const placeShopNodes = (shopX: number): ReturnType<Scene['place']> => ({
  customers: { at: [26, 54], shape: 'circle', size: [46, 46] },
  shop: { at: [shopX, 54], shape: 'box', size: [120, 82] },
  warehouse: { at: [354, 54], shape: 'circle', size: [46, 46] },
});

/** @param isHalfDone Whether the shop has taken only the first of its two steps for an order. */
export const drawShopNodes = (run: SceneRun, isHalfDone: boolean): Mark[] => [
  { type: 'glyph', node: 'customers', at: run.at('customers'), glyph: 'phone', size: 30 },
  {
    type: 'text',
    node: 'customers',
    at: run.at('customers', 16, 36),
    text: run.getName('customers'),
    size: 15,
  },
  { type: 'text', node: 'shop', at: run.at('shop', 0, -24), text: run.getName('shop') },
  { type: 'glyph', node: 'warehouse', at: run.at('warehouse'), glyph: 'lamp-on', size: 30 },
  {
    type: 'text',
    node: 'warehouse',
    at: run.at('warehouse', -18, 36),
    text: run.getName('warehouse'),
    size: 15,
  },
  ...drawSteps(run, isHalfDone),
];

const COLUMNS = { customers: 19, shop: 156, warehouse: 284 };
type Column = keyof typeof COLUMNS;

/** Draws one customer's line. Orders and parcels outlast a crash, so they don't fade with their nodes. */
function drawLine(run: SceneRun, name: string, index: number, y: number): Mark[] {
  const { mark, view, history, hasEnded } = run;
  const isOwn = ({ orderNumber }: Order) => orderNumber === index + 1;
  const find = (key: string) => getEffects<Order>(history, key).filter(({ value }) => isOwn(value));
  const [saves, parcels] = [find('orders'), find('parcels')];
  const disk = getNodeDisk<CheckoutDisk>(getShop(run));
  const orderCount = disk.orders?.filter(isOwn).length ?? 0;
  const request = history.requests.find(({ id }) => getOrderNumber(String(id)) === index + 1);
  const size = 32;
  const getPlace = (column: Column): Point => [COLUMNS[column], y];
  const drawNote = (column: Column, text: string | false, tone?: SceneTone): Mark[] => {
    if (!text) return [];
    const at: Point = [COLUMNS[column] + 20, column === 'customers' ? y + 8 : y];
    return [{ type: 'text', at, text, tone, size: 15, align: 'start', alt: `${name}: ${text}` }];
  };
  const drawBlank = (column: Column, text: string) =>
    drawNote(column, text).map((note) => ({ ...note, isLight: true, alt: '' }));

  const x = COLUMNS.customers;
  const isThanked = request?.outcome === 'ok';
  const unansweredText = request?.outcome === 'open' ? 'waiting' : 'no answer';
  const unansweredTone = request?.outcome === 'open' ? 'waiting' : 'failed';
  const answer = isThanked ? 'thanked' : unansweredText;
  const answerTone = request ? mark(request, isThanked ? ('ok' as const) : unansweredTone) : 'plain';
  const isOrderMissing = orderCount === 0 && saves.length + parcels.length > 0;
  const orderTone = mark(saves.length > 0 ? saves : parcels, 'waiting' as const);
  const parcelTone = mark(parcels.length > 0 ? parcels : saves, 'waiting' as const);
  const isInOutbox = getUnsentOrders(disk).some(isOwn);
  const isOnItsWay = view.messages.some(({ kind, body }) => kind === 'ship' && isOwn(body as Order));
  const isOver = hasEnded || !(isInOutbox || isOnItsWay || request?.outcome === 'open');
  const isParcelMissing = parcels.length === 0 && saves.length > 0 && isOver;
  const missingText =
    disk.sent?.some(isOwn) && getRunParams<CheckoutParams>(view).remembersOnlyHighest
      ? 'ignored'
      : 'no parcel';
  const savedTone = orderCount > 0 ? 'stored' : undefined;
  const drawOrderNote = (): Mark[] => {
    if (isOrderMissing) return drawNote('shop', saves.length > 0 ? 'order lost' : 'no order', orderTone);
    if (orderCount === 0) return drawBlank('shop', 'not saved');
    if (orderCount > 1) return drawNote('shop', `${orderCount} orders`, orderTone);
    return isInOutbox ? drawNote('shop', 'in outbox', 'waiting') : drawNote('shop', 'saved', 'stored');
  };
  return [
    {
      type: 'person',
      at: [x, y],
      name,
      mood: isParcelMissing && !isInOutbox && !isOnItsWay ? 'upset' : getMood(request),
      size: 35,
    },
    {
      type: 'text',
      text: name,
      at: [x + 20, y - 8],
      align: 'start',
      size: 15,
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
      ? drawNote('warehouse', isParcelMissing ? missingText : `${parcels.length} parcels`, parcelTone)
      : []),
    ...(parcels.length === 1 ? drawNote('warehouse', 'sent', mark(parcels, 'ok')) : []),
    ...(parcels.length === 0 && !isParcelMissing ? drawBlank('warehouse', 'not sent') : []),
  ];
}

/** Draws each order's number and the warehouse's highest, if that is all that it remembers. */
function drawOrderNumbers(run: SceneRun, lineYs: readonly number[]): Mark[] {
  const { view, history, at } = run;
  if (!getRunParams<CheckoutParams>(view).remembersOnlyHighest) return [];
  const highest = getEffects<Order>(history, 'parcels').at(-1)?.value.orderNumber;
  const text = highest ? `highest: #${highest}` : 'highest: none';
  const numbers = lineYs.map(
    (y, i): Mark => ({
      type: 'text',
      at: [COLUMNS.shop - 27, y],
      text: `#${i + 1}`,
      alt: `${getCustomerName(i + 1)}: order ${i + 1}`,
    }),
  );
  return [...numbers, { type: 'text', at: at('warehouse', -26, 54), text, tone: 'stored', size: 15 }];
}

function describeEvent({ trigger, entries, after }: SceneEvent): string | null {
  const isWarehouseDown = getRoleNodes(after, 'warehouse')[0]?.status === 'crashed';
  const loss = isWarehouseDown ? ' The warehouse is down.' : '';
  if (trigger.type === 'timer fired' && trigger.node === 'shop') return 'The shop repeats its outbox.';
  if (trigger.type === 'restarted') return `The ${trigger.node} is back.`;
  if (trigger.type !== 'delivered') return null;
  const { kind, body } = asMessage<CheckoutMessages>(trigger);
  if (kind === 'order')
    return `The shop saves and sends ${getCustomerName(body.orderNumber)}’s order, #${body.orderNumber}.${loss}`;
  // The sentences on ignored orders leave no room for their confirmations.
  if (kind === 'shipped' && !after.params.remembersOnlyHighest)
    return `${getCustomerName(body.orderNumber)}’s order is confirmed, and no longer in the outbox.`;
  if (kind !== 'ship') return null;
  if (entries.some(({ type }) => type === 'persisted')) return `The warehouse ships #${body.orderNumber}.`;
  const last = getNodeDisk<CheckoutDisk>(getRoleNodes(after, 'warehouse')[0]).parcels?.at(-1);
  return last && after.params.remembersOnlyHighest
    ? `#${body.orderNumber} is ignored: the highest is #${last.orderNumber}.`
    : `The warehouse only confirms #${body.orderNumber}.`;
}

/** Creates the scene with a line for each of the first customers, at these heights. */
const createScene = (lineYs: readonly number[], height: number): Scene => ({
  size: [380, height],
  maxBend: 8,

  place: () => placeShopNodes(190),

  draw: (run) => [
    ...drawShopNodes(run, isInterrupted(run) || isBetweenSteps(run)),
    ...drawOrderNumbers(run, lineYs),
    ...lineYs.flatMap((y, i) => drawLine(run, getCustomerName(i + 1), i, y)),
  ],

  drawMessage(message, { params }) {
    const { kind, body } = asMessage<CheckoutMessages>(message);
    if (kind === 'order')
      return { text: getCustomerName(body.orderNumber), glyph: 'banknote', tone: 'stored', size: 14 };
    if (kind === 'ship')
      return {
        text: `ship to ${getCustomerName(body.orderNumber)}`,
        tone: 'stored',
        look: 'solid',
        size: 14,
      };
    if (kind === 'confirmed') return { text: 'thanks', tone: 'ok', size: 14 };
    // Only an outbox waits for the acknowledgement.
    return kind === 'shipped' && params.notification === 'outbox'
      ? { text: `confirm ${getCustomerName(body.orderNumber)}`, tone: 'ok', size: 14 }
      : null;
  },

  describeEvent,
});

export const parcelsScene = createScene([134, 171, 208, 245], 264);
/** Has room between its lines for what a customer says. */
export const twoParcelsScene = createScene([134, 206], 226);
