import { defineTimeline, run, second } from '#/course/author';

const oldName = { until: [], label: 'address', tone: 'plain' } as const;
const newName = { until: [], label: 'deliverTo', tone: 'stored' } as const;
const baked = { type: 'persisted', key: 'ledger' } as const;

/** Shows whether an order that left with one name arrives while Sam reads that name. */
export default defineTimeline({
  lanes: { phone: 'Phone', kitchen: 'Sam', web: 'Web' },
  untilUs: 7 * second,
  arrows: [
    // The third order is the last before the apps' usual deployment.
    { on: { type: 'sent', kind: 'order', message: 3 }, label: '', isDeciding: true },
    { on: { type: 'sent', kind: 'order' }, label: '' },
  ],
  bars: [
    { from: { type: 'started' }, ...oldName },
    { from: { type: 'persisted', key: 'field' }, ...newName },
    { from: { type: 'persisted', key: 'reads', contains: false }, ...newName },
    { from: { type: 'persisted', key: 'reads' }, until: [], label: 'both', tone: 'ok' },
  ],
  marks: [
    { on: { ...baked, contains: null }, label: 'can’t read it', tone: 'harm' },
    // Marking the orders around the change keeps their arrows whole. A tick must not hide a lost address.
    { on: { ...baked, contains: 3 }, label: '✓', tone: 'ok', when: [run.counts('lost', 0)] },
    { on: { ...baked, contains: 4 }, label: '✓', tone: 'ok', when: [run.counts('lost', 0)] },
  ],
});
