import { defineTimeline, ms } from '#/course/author';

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
    { on: { type: 'completed', outcome: 'ok' }, label: 'has the menu' },
    { on: { type: 'sent', kind: 'answer', nth: 1 }, label: 'first answer', tone: 'stored' },
  ],
});
