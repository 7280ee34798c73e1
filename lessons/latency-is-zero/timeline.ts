import { defineTimeline, ms, now } from '#/course/author';

/** Shows that Nora's wait is a chain of round trips, each of which begins when the one before has ended. */
export default defineTimeline({
  lanes: { phone: 'Nora', server: 'London' },
  untilUs: 2500 * ms,
  arrows: [
    { on: { type: 'sent', message: 1 }, label: '', isDeciding: true },
    { on: { type: 'sent' }, label: '' },
  ],
  bars: [
    {
      from: { type: 'invoked' },
      until: [{ type: 'completed' }, { type: 'crashed' }],
      label: 'waits',
      tone: 'waiting',
    },
  ],
  marks: [
    // Parallel requests share one arrow.
    ...[1, 6].map((batchSize) => ({
      on: { type: 'sent', kind: 'request', nth: 1 } as const,
      label: `${12 / batchSize} requests`,
      when: [now.params({ strategy: 'parallel', batchSize })],
    })),
    { on: { type: 'completed', outcome: 'ok' }, label: 'has the menu' },
    { on: { type: 'timer fired', node: 'phone', nth: 1 }, label: 'asks again', tone: 'waiting' },
    { on: { type: 'sent', kind: 'answer', nth: 1 }, label: 'first answer', tone: 'stored' },
  ],
});
