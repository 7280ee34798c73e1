import { defineTimeline, ms, run } from '#/course/author';
import { isByClock } from './conditions';

const line = { type: 'persisted', key: 'log' } as const;

/** Shows the true order of the lines, along which their stamps should only grow. */
export default defineTimeline({
  lanes: { shop: 'Shop', payment: 'Payment', kitchen: 'Kitchen' },
  untilUs: 820 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'job', contains: 'pizza' }, isDeciding: true },
    { on: { type: 'sent', kind: 'job' } },
  ],
  bars: [],
  marks: [
    ...['payment', 'kitchen'].map((node) => ({
      on: { ...line, node },
      label: '{text} {clock:ms}',
      tone: 'harm' as const,
      when: [isByClock, run.counts(`misplaced of ${node}`, 2)],
    })),
    { on: line, label: '{text} {clock:ms}', tone: 'stored', when: [isByClock] },
    { on: line, label: '{text} #{number}', tone: 'stored' },
  ],
});
