import { anyOf, defineTimeline, ms, not, run } from '#/course/author';

const PAIR = ['Nora', 'Ben'];
const writeOf = (contains: string) => ({ type: 'persisted', key: 'writes', contains }) as const;
const isOverwritten = anyOf(...PAIR.map((name) => run.has(writeOf(name), { atLeast: 2 })));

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
    // The others would bury the two that collide.
    {
      on: { type: 'sent', kind: 'order', from: 'B', message: 1 },
      label: 'orders',
      when: [not(isOverwritten)],
    },
    { on: { type: 'sent', kind: 'order' }, label: '', when: [not(isOverwritten)] },
  ],
  bars: [],
  marks: [
    ...PAIR.flatMap(
      (contains) =>
        [
          { on: { type: 'sent', kind: 'order', contains }, label: '{customer} gets {id}', tone: 'stored' },
          { on: { ...writeOf(contains), nth: 2 }, label: 'overwrites {replaced}', tone: 'harm' },
        ] as const,
    ),
    ...PAIR.map((name) => ({
      on: { ...writeOf(name), nth: 1 },
      label: `saves ${name}`,
      when: [run.has(writeOf(name), { atLeast: 2 })],
    })),
    { on: { type: 'sent', kind: 'rejected' }, label: 'rejects {customer}', tone: 'failed' },
  ],
});
