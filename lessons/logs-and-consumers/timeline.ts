import { defineTimeline, second } from '#/course/author';
import { isRepeated, payment, paymentOf } from './conditions';

/** Shows that the committed offset stays at 0 while A pays, so that B starts with refunds that are already paid. */
export default defineTimeline({
  lanes: { broker: 'Broker', A: 'A', B: 'B', database: 'Database' },
  untilUs: 6.5 * second,
  arrows: [
    { on: { type: 'sent', kind: 'batch' }, label: 'from #{offset}', isDeciding: true },
    { on: { type: 'sent', kind: 'commit' }, isDeciding: true },
    { on: { type: 'sent', kind: 'write' }, label: '' },
    { on: { type: 'sent', kind: 'read' }, label: '' },
  ],
  bars: [
    { from: { type: 'started', node: 'broker' }, until: [], label: 'committed 0', tone: 'stored' },
    { from: { type: 'persisted', key: 'committed' }, until: [], label: 'committed {offset}', tone: 'ok' },
  ],
  marks: [
    ...[0, 1, 2].map(
      (offset) => ({ on: { ...paymentOf(offset), nth: 1 }, label: '#{offset}', tone: 'ok' }) as const,
    ),
    { on: payment, label: '#{offset} again', tone: 'harm', when: [isRepeated] },
    { on: { type: 'timer fired', node: 'broker' }, label: 'stops waiting', tone: 'failed' },
    { on: { type: 'delivered', kind: 'offset', message: 1 }, label: 'reads offset {offset}' },
    { on: { type: 'sent', kind: 'rejected' }, label: 'refuses' },
  ],
});
