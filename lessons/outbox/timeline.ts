import { defineTimeline, ms, not, run } from '#/course/author';
import { CUSTOMERS, hasExtra, hasOutbox, isSaved, saving, shipping, shopCrash, telling } from './shop';

/**
 * Shows where “ship it” is kept after the order's save: only in memory, where a crash ends it, or in the outbox until it
 * is confirmed. The bar and the bold arrows follow one order.
 */
export default function createTimeline(orderNumber: number, untilMs: number) {
  const order = { from: 'customers', orderNumber };
  return defineTimeline({
    lanes: { customers: 'Customers', shop: 'Shop', warehouse: 'Warehouse' },
    untilUs: untilMs * ms,
    arrows: [
      { on: telling(orderNumber), label: 'ship', isDeciding: true },
      { on: { type: 'sent', kind: 'ship' }, label: 'ship' },
      { on: { type: 'sent', kind: 'shipped' }, label: '' },
      { on: { type: 'sent', kind: 'order' } },
      { on: { type: 'sent', kind: 'confirmed' }, label: '' },
    ],
    bars: [
      {
        from: { ...saving(orderNumber), contains: { ...order, message: true } },
        until: [{ type: 'persisted', key: 'sent', contains: order }],
        label: 'outbox',
        tone: 'stored',
      },
      {
        from: saving(orderNumber),
        until: [telling(orderNumber), { type: 'crashed' }],
        label: 'unsent',
        tone: 'waiting',
      },
    ],
    marks: CUSTOMERS.flatMap(({ name, number }) => [
      { on: saving(number), label: `${name}: saved`, tone: 'stored' },
      { on: { ...shipping(number), nth: 1 }, label: `${name}’s lamp`, tone: 'ok' },
      {
        on: shopCrash,
        label: 'forgets “ship”',
        tone: 'harm',
        when: [isSaved(number), run.has(telling(number), 0), run.has(shopCrash, 1), not(hasOutbox)],
      },
      { on: shipping(number), label: 'again', tone: 'harm', when: [hasExtra] },
    ]),
  });
}
