import { defineTimeline, ms, not, run } from '#/course/author';
import { bakesNothing, flipsBit, forwardedOrder, isForged, orderArrives, routerKey } from './conditions';

const baked = { type: 'persisted', key: 'ledger' } as const;
const hasKey = { until: [{ type: 'crashed' }], label: 'has a secret', tone: 'plain' } as const;

/** Shows who has a secret key, and what the router does to the order with or without one. */
export default defineTimeline({
  lanes: { phone: 'Nora', router: 'Router', kitchen: 'Sam' },
  untilUs: 480 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'order' }, label: 'order', isDeciding: true },
    { on: { ...routerKey, kind: 'certificate' }, label: 'router’s key', isDeciding: true },
    { on: { type: 'sent', kind: 'hello', from: 'phone' }, label: 'public key' },
    { on: { type: 'sent', kind: 'certificate', from: 'kitchen' }, label: 'public key' },
    { on: { type: 'sent', kind: 'confirmation' } },
    { on: { type: 'sent' }, label: '' },
  ],
  bars: [
    { from: { type: 'sent', kind: 'order', from: 'phone' }, ...hasKey },
    { from: { type: 'delivered', kind: 'hello', to: 'kitchen' }, ...hasKey },
    ...['hello', 'certificate'].map(
      (kind) =>
        ({
          from: { ...routerKey, kind },
          until: hasKey.until,
          label: 'fakes a key',
          tone: 'fault',
        }) as const,
    ),
  ],
  marks: [
    { on: forwardedOrder, label: 'flips a bit', tone: 'fault', when: flipsBit },
    { on: forwardedOrder, label: 'rewrites it', tone: 'fault', when: [isForged, not(...flipsBit)] },
    { on: forwardedOrder, label: 'reads the card', tone: 'harm', when: [run.counts('cards', 1)] },
    { on: baked, label: 'bakes {amount}', tone: 'harm', when: [isForged] },
    { on: baked, label: 'bakes 1', tone: 'ok' },
    { on: orderArrives, label: 'rejects it', tone: 'plain', when: [bakesNothing] },
    { on: { type: 'completed', observation: 'error' }, label: '“not Sam’s key”', tone: 'failed' },
    { on: { type: 'completed', observation: 'timeout' }, label: 'gives up', tone: 'failed' },
  ],
});
