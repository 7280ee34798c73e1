import { defineTimeline, run, second } from '#/course/author';

const book = { type: 'persisted', key: 'books' } as const;

/** Shows that the job stays hidden until a delete or the timeout, whether its worker is still working or not. */
export default defineTimeline({
  lanes: { A: 'Worker A', queue: 'Queue', B: 'Worker B', printer: 'Printer' },
  untilUs: 17 * second,
  arrows: [
    { on: { type: 'sent', kind: 'job' }, label: '', isDeciding: true },
    { on: { type: 'sent', kind: 'delete' }, isDeciding: true },
    { on: { type: 'sent', kind: 'heartbeat' } },
    { on: { type: 'sent', kind: 'print' }, label: '' },
    { on: { type: 'sent', kind: 'printed' }, label: '' },
  ],
  bars: [
    {
      from: { type: 'persisted', key: 'job', contains: 'hidden' },
      until: [{ type: 'persisted', key: 'job' }],
      label: 'job hidden',
      tone: 'waiting',
    },
    {
      from: { type: 'timer set', name: 'work' },
      until: [{ type: 'timer set', name: 'poll' }, { type: 'crashed' }],
      label: 'has job',
      tone: 'stored',
    },
  ],
  marks: [
    { on: { type: 'timer fired', name: 'visibility' }, label: 'timeout', tone: 'waiting' },
    { on: { ...book, nth: 1 }, label: 'book', tone: 'ok' },
    { on: book, label: 'extra book', tone: 'harm', when: [run.counts('books', { atLeast: 2 })] },
  ],
});
