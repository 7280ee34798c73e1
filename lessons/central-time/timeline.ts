import { defineTimeline, ms, run } from '#/course/author';

/** Shows the race to B between A's update and the cancellation, and how a commit wait holds the cancellation back. */
export default defineTimeline({
  lanes: { shop: 'Shop', A: 'A', B: 'B', bank: 'Billing' },
  untilUs: 138 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'gossip', from: 'A', message: 1 }, isDeciding: true },
    { on: { type: 'sent', kind: 'write', from: 'bank' }, isDeciding: true },
    { on: { type: 'sent', kind: 'write' }, label: '' },
    { on: { type: 'sent', kind: 'gossip' } },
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
    { on: { type: 'completed', node: 'shop', outcome: 'ok' }, label: '“done”: asks the bank' },
    {
      on: { type: 'completed', node: 'bank', outcome: 'ok' },
      label: '“done”, but it loses',
      tone: 'harm',
      when: [run.counts('discarded', 1)],
    },
    { on: { type: 'completed', observation: 'timeout' }, label: 'gives up', tone: 'waiting' },
  ],
});
