/** The shelf below the busy shop. Each customer's parcel stands under their coin, so that a gap stands out. */

import type { Mark, Point, QueueMark, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { getNodeDisk, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { getEffects } from '#/engine/contracts/spec';
import type { View } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { getOutbox, getPendingCustomers, type Report } from './busy-shop-spec';
import { formatCustomer } from './crowd';
import type { CheckoutParams } from './params';
import type { CheckoutDisk, Order } from './types';

/** With more customers than columns, several share one. */
export const SHELF = { left: 3, width: 414, columns: 30, coinY: 160, parcelY: 174, labelY: 197 };
const PITCH = SHELF.width / SHELF.columns;

/** Twice a normal charge. Only a longer wait is drawn, so that a healthy shop doesn't flicker. */
export const SLOW_CALL_US = 200_000;

export type TextOptions = Partial<Extract<Mark, { type: 'text' }>>;

/** Draws nothing without a text. */
export const drawLabel = (at: Point, text: string | false, options?: TextOptions): Mark[] =>
  text ? [{ type: 'text', at, text, size: 15, ...options }] : [];

/** Returns the position of each column of the shelf that has one of these orders. */
function listColumns(view: View, orders: readonly Order[]): readonly number[] {
  const { purchases } = getRunParams<CheckoutParams>(view);
  const customers = new Set(orders.map(({ from }) => from));
  const perColumn = Math.ceil(purchases / SHELF.columns);
  const buyers = Array.from({ length: purchases }, (_, buyer) => buyer).filter((buyer) =>
    customers.has(formatCustomer(buyer)),
  );
  return [...new Set(buyers.map((buyer) => SHELF.left + PITCH * (Math.floor(buyer / perColumn) + 0.5)))];
}

/** Draws the coins and parcels. A column has no parcel while one of its customers has paid for nothing. */
export function drawPurchases({ view }: SceneRun): QueueMark[] {
  const { charges = [] } = getNodeDisk<CheckoutDisk>(getRoleNodes(view, 'payments')[0]);
  const { parcels = [] } = getNodeDisk<CheckoutDisk>(getRoleNodes(view, 'warehouse')[0]);
  const shipped = new Set(parcels.map(({ from }) => from));
  const gaps = listColumns(
    view,
    charges.filter(({ from }) => !shipped.has(from)),
  );
  const draw = (glyph: 'coin' | 'parcel', xs: readonly number[], y: number) =>
    xs.map((x): QueueMark => ({ type: 'glyph', at: [x, y], glyph, size: 13 }));
  return [
    ...draw('coin', listColumns(view, charges), SHELF.coinY),
    ...draw(
      'parcel',
      listColumns(view, parcels).filter((x) => !gaps.includes(x)),
      SHELF.parcelY,
    ),
  ];
}

/** Returns the charges that no parcel will follow, as far as anyone can tell yet. */
function listUnshipped({ view, hasEnded }: SceneRun, { involved }: Report) {
  const pending = hasEnded ? new Set() : getPendingCustomers(view);
  return involved.unshipped.filter(({ value }) => !pending.has(value.from));
}

/** Draws the shelf, with a cross for each missing parcel, and a red ground behind what is wrong or doubled. */
export function drawShelf(run: SceneRun, report: Report): Mark[] {
  const { wrongCharges, repeatedParcels } = report.involved;
  const unshipped = listUnshipped(run, report);
  const getColumns = (effects: readonly { readonly value: Order }[]) =>
    listColumns(
      run.view,
      effects.map(({ value }) => value),
    );
  const drawGround = (effects: typeof repeatedParcels, y: number) =>
    getColumns(effects).map(
      (x): Mark => ({
        type: 'token',
        at: [x, y],
        width: PITCH + 2,
        height: 16,
        look: 'solid',
        tone: run.mark(effects, 'failed' as const),
      }),
    );
  return [
    {
      type: 'token',
      at: [SHELF.left, SHELF.parcelY + 10],
      align: 'start',
      width: SHELF.width,
      height: 5,
      look: 'solid',
    },
    ...drawGround(wrongCharges, SHELF.coinY - 1),
    ...drawGround(repeatedParcels, SHELF.parcelY),
    ...getColumns(unshipped).map(
      (x): Mark => ({
        type: 'glyph',
        at: [x, SHELF.parcelY],
        glyph: 'cross',
        size: 15,
        tone: run.mark(unshipped, 'failed' as const),
      }),
    ),
    // Free places, so that no flag stands where the coins and parcels will be.
    {
      type: 'dots',
      at: [SHELF.left + 15, SHELF.coinY + 5],
      items: [null, null],
      size: 30,
      step: [SHELF.width - 30, 0],
    },
  ];
}

/** Counts what happened to the customers' money and parcels. That outlasts a crash, so it doesn't fade. */
export function drawTotals(run: SceneRun, report: Report): Mark[] {
  const { mark, view, history } = run;
  const { chargedTwice, wrongAmount, doubleParcels, involved } = report;
  const y = SHELF.labelY;
  const countCustomers = (orders: readonly Order[]) => new Set(orders.map(({ from }) => from)).size;
  function describeParcels(): readonly [string | false, SceneTone] {
    const unshipped = listUnshipped(run, report);
    const missing = countCustomers(unshipped.map(({ value }) => value));
    if (missing > 0) return [`${missing} paid, no parcel`, mark(unshipped, 'failed')];
    if (doubleParcels > 0) return [`${doubleParcels} got too many`, mark(involved.repeatedParcels, 'failed')];
    const late = involved.unshipped.filter((charge) => run.now - charge.at > SLOW_CALL_US);
    const count = getOutbox(view).filter(({ from }) => late.some(({ value }) => value.from === from)).length;
    return [count > 0 && `${count} in the outbox`, 'waiting'];
  }
  const [parcelText, parcelTone] = describeParcels();
  const overpaid =
    chargedTwice > 0 ? `${chargedTwice} paid again` : wrongAmount > 0 && `${wrongAmount} overpaid`;
  const lostRecords = report.lostOrders + report.lostCharges;
  return [
    { type: 'glyph', at: [11, y], glyph: 'coin', size: 16 },
    ...drawLabel([21, y], `${report.paid} paid`, { align: 'start' }),
    { type: 'glyph', at: [90, y], glyph: 'parcel', size: 16 },
    ...drawLabel([100, y], `${getEffects(history, 'parcels').length} shipped`, { align: 'start' }),
    ...drawLabel([238, y], overpaid, { tone: mark(involved.wrongCharges, 'failed') }),
    ...drawLabel([417, y], parcelText, { align: 'end', tone: parcelTone }),
    ...drawLabel([3, 32], lostRecords > 0 && `${formatCount(lostRecords, 'record')} lost`, {
      align: 'start',
      tone: mark(involved.erased, 'failed'),
    }),
  ];
}
