import { defineTimeline } from '#/course/author';

export const ALL_LANES = { office: 'Office', train: 'Train', kitchen: 'Sam', ferry: 'Ferry' };

export const timeoutOf = (order: number) =>
  ({ type: 'timer fired', name: `wait for order ${order}` }) as const;

/**
 * Shows whether each app's wait lasts until Sam's answer has come back on its link.
 * @param orders The numbers of the orders to show. The last one decides.
 */
export const createTimeline = (lanes: Record<string, string>, orders: readonly number[], untilUs: number) =>
  defineTimeline({
    lanes,
    untilUs,
    arrows: orders.flatMap((order) => [
      { on: { type: 'sent', kind: 'order', contains: order }, label: '' },
      { on: { type: 'sent', kind: 'confirmation', contains: order }, isDeciding: order === orders.at(-1) },
    ]),
    bars: orders.map((order) => ({
      from: { type: 'timer set', name: timeoutOf(order).name },
      until: [{ type: 'delivered', contains: order }, timeoutOf(order), { type: 'crashed' }],
      label: 'waits',
      tone: 'waiting',
    })),
    marks: [
      ...orders.map((order) => ({ on: timeoutOf(order), label: '“Order failed”', tone: 'failed' }) as const),
      { on: { type: 'persisted', key: 'ledger' }, label: 'bakes', tone: 'stored' },
    ],
  });
