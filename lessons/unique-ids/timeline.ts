import { defineTimeline, ms } from '#/course/author';

const PAIR = ['Nora', 'Ben'];

/** Shows that among many orders, two leave in the same millisecond, and the second takes the row of the first. */
export default defineTimeline({
  lanes: { A: 'A', database: 'Database', B: 'B' },
  untilUs: 1_350 * ms,
  arrows: [
    ...PAIR.map((contains) => ({
      on: { type: 'sent', kind: 'order', contains } as const,
      label: '',
      isDeciding: true,
    })),
    { on: { type: 'sent', kind: 'order' }, label: '' },
  ],
  bars: [],
  marks: [
    ...PAIR.flatMap(
      (contains) =>
        [
          { on: { type: 'sent', kind: 'order', contains }, label: '{customer} gets {id}', tone: 'stored' },
          {
            on: { type: 'persisted', key: 'writes', contains, nth: 2 },
            label: 'overwrites {replaced}',
            tone: 'harm',
          },
        ] as const,
    ),
    { on: { type: 'sent', kind: 'rejected' }, label: 'rejects {customer}', tone: 'waiting' },
  ],
});
