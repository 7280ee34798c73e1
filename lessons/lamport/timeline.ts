import { defineTimeline, ms } from '#/course/author';
import { isByClock, isMisplaced, JOBS, logs } from './conditions';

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
    ...['payment', 'kitchen'].flatMap((node) =>
      JOBS.map((job) => ({
        on: logs(node, job),
        label: '{text} {clock:ms}',
        tone: 'harm' as const,
        when: [isByClock, isMisplaced(node, job)],
      })),
    ),
    { on: line, label: '{text} {clock:ms}', tone: 'stored', when: [isByClock] },
    { on: line, label: '{text} {number}', tone: 'stored' },
  ],
});
