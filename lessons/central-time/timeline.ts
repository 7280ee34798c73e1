import { defineTimeline, ms } from '#/course/author';
import { bothHave, cancelArrives, isLost } from './conditions';

/** Shows the race to B between A's update and the cancellation, and how a commit wait holds the cancellation back. */
export default defineTimeline({
  lanes: { shop: 'Shop', A: 'A', B: 'B', bank: 'Billing' },
  untilUs: 138 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'gossip', from: 'A', message: 1 }, isDeciding: true },
    { on: { type: 'sent', kind: 'write', from: 'bank' }, isDeciding: true },
    { on: { type: 'sent', kind: 'write' }, label: '' },
    { on: { type: 'sent', kind: 'gossip' }, label: '' },
    { on: { type: 'sent', kind: 'done' }, label: '' },
    { on: { type: 'sent', kind: 'time request' }, label: '' },
    { on: { type: 'sent', kind: 'time' } },
  ],
  bars: [
    {
      from: { type: 'delivered', kind: 'write' },
      until: [{ type: 'sent', kind: 'done' }, { type: 'crashed' }],
      label: 'waits',
      tone: 'waiting',
    },
  ],
  marks: [
    { on: cancelArrives, label: 'looks older', tone: 'harm', when: [isLost] },
    { on: cancelArrives, label: 'wins', tone: 'ok', when: [bothHave('cancelled')] },
    { on: { type: 'completed', node: 'shop', outcome: 'ok' }, label: 'asks the bank' },
    {
      on: { type: 'completed', node: 'bank', outcome: 'ok' },
      label: 'false “done”',
      tone: 'harm',
      when: [isLost],
    },
    { on: { type: 'completed', observation: 'timeout' }, label: 'gives up', tone: 'failed' },
  ],
});
