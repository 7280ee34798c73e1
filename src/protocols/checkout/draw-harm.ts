/** What went wrong with the busy shop's money and parcels. A healthy shop has none of these marks. */

import type { Mark, Point, SceneRun, SceneTone } from '#/engine/contracts/scene';
import { getNodeDisk, getRoleNodes, getRunParams } from '#/engine/contracts/selectors';
import { formatCount } from '#/engine/text';
import { getOutbox, getPendingCustomers, type Report } from './busy-shop-spec';
import type { CheckoutParams } from './params';
import type { CheckoutDisk } from './types';

const ROW_Y = 164;

/** Twice a normal charge. Only a longer wait is drawn, so that a healthy shop doesn't flicker. */
export const SLOW_CALL_US = 200_000;

export type TextOptions = Partial<Extract<Mark, { type: 'text' }>>;

/** Draws nothing without a text. */
export const drawLabel = (at: Point, text: string | false, options?: TextOptions): Mark[] =>
  text ? [{ type: 'text', at, text, size: 15, ...options }] : [];

/** Returns the charges that no parcel will follow, as far as anyone can tell yet. */
function listUnshipped({ view, hasEnded }: SceneRun, { involved }: Report) {
  const pending = hasEnded ? new Set() : getPendingCustomers(view);
  return involved.unshipped.filter(({ value }) => !pending.has(value.from));
}

/** Draws the paid orders that have no parcel. Without an outbox, the shop has thrown away those that it saved. */
function drawParcels(run: SceneRun, report: Report): Mark[] {
  const { mark, view, now } = run;
  const { doubleParcels, involved } = report;
  const draw = (text: string, tone: SceneTone, count: number): Mark[] => [
    { type: 'glyph', at: [158, ROW_Y], glyph: 'parcel', size: 26, count },
    ...drawLabel([180, ROW_Y], text, { align: 'start', tone }),
  ];
  const unshipped = listUnshipped(run, report);
  const missing = new Set(unshipped.map(({ value }) => value.from));
  if (missing.size > 0) {
    const { orders = [] } = getNodeDisk<CheckoutDisk>(getRoleNodes(view, 'store')[0]);
    const isDropped =
      !getRunParams<CheckoutParams>(view).outbox && orders.some(({ from }) => missing.has(from));
    const tone = mark(unshipped, 'failed' as const);
    return [
      { type: 'glyph', at: [158, ROW_Y - 6], glyph: 'parcel', size: 24 },
      isDropped
        ? { type: 'glyph', at: [158, ROW_Y + 2], glyph: 'bin', size: 34 }
        : { type: 'glyph', at: [158, ROW_Y - 6], glyph: 'cross', size: 22, tone },
      ...drawLabel([180, ROW_Y - 6], `${missing.size} paid, no parcel`, { align: 'start', tone }),
      ...drawLabel([180, ROW_Y + 11], isDropped && 'never resent', { align: 'start', isLight: true }),
    ];
  }
  if (doubleParcels > 0)
    return draw(`${doubleParcels} got too many`, mark(involved.repeatedParcels, 'failed'), 2);
  const late = involved.unshipped.filter((charge) => now - charge.at > SLOW_CALL_US);
  const { length } = getOutbox(view).filter(({ from }) => late.some(({ value }) => value.from === from));
  return length > 0 ? draw(`${length} in the outbox`, 'waiting', 1) : [];
}

/** Counts what happened to the customers' money and parcels. That outlasts a crash, so it doesn't fade. */
export function drawHarm(run: SceneRun, report: Report): Mark[] {
  const { mark } = run;
  const { chargedTwice, wrongAmount, involved } = report;
  const overpaid =
    chargedTwice > 0 ? `${chargedTwice} paid again` : wrongAmount > 0 && `${wrongAmount} overpaid`;
  const lostRecords = report.lostOrders + report.lostCharges;
  return [
    ...(overpaid ? [{ type: 'glyph', at: [15, ROW_Y], glyph: 'coin', size: 24, count: 2 } as const] : []),
    ...drawLabel([32, ROW_Y], overpaid, { align: 'start', tone: mark(involved.wrongCharges, 'failed') }),
    ...drawParcels(run, report),
    ...drawLabel([3, 32], lostRecords > 0 && `${formatCount(lostRecords, 'record')} lost`, {
      align: 'start',
      tone: mark(involved.erased, 'failed'),
    }),
  ];
}
