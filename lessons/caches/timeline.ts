import { defineTimeline, ms } from '#/course/author';

const cachedPrices = [10, 12].map(
  (price) =>
    ({
      from: { type: 'delivered', kind: 'set', contains: price },
      until: [{ type: 'delivered', kind: 'delete' }, { type: 'crashed' }],
      label: `has $${price}`,
      tone: price === 10 ? 'waiting' : 'stored',
    }) as const,
);
const bars = [
  ...cachedPrices,
  { from: { type: 'persisted', node: 'database' }, until: [], label: 'has $12', tone: 'stored' } as const,
];
const lanes = { database: 'Database', web: 'Web', cache: 'Cache', admin: 'Admin' };
const deletion = { on: { type: 'sent', kind: 'delete' }, isDeciding: true } as const;
const rejection = {
  on: { type: 'sent', kind: 'rejected', nth: 1 },
  label: 'rejects',
  tone: 'failed',
} as const;

/** Shows which reaches the cache first: the reader's old “set $10”, or the writer's delete. */
export default defineTimeline({
  lanes,
  untilUs: 1100 * ms,
  arrows: [
    { on: { type: 'sent', kind: 'set', contains: 10 }, isDeciding: true },
    deletion,
    ...['miss', 'query', 'row', 'set', 'hit'].map((kind) => ({ on: { type: 'sent', kind } }) as const),
  ],
  bars,
  marks: [
    { on: { type: 'sent', kind: 'row', contains: 10, nth: 1 }, label: 'reads $10' },
    { on: { type: 'sent', kind: 'row', contains: 12, message: 1 }, label: 'reads $12' },
    { on: { type: 'sent', kind: 'write', nth: 1 }, label: 'writes $12' },
  ],
});

/** Shows whether the crowd comes while the cache has no entry, and the queries that follow. */
export const crowdTimeline = defineTimeline({
  lanes,
  untilUs: 1100 * ms,
  arrows: [
    deletion,
    { on: { type: 'sent', kind: 'query', message: 1 } },
    { on: { type: 'sent', kind: 'row', message: 1 } },
    { on: { type: 'sent', kind: 'query' }, label: '' },
    ...['miss', 'set', 'hit'].map((kind) => ({ on: { type: 'sent', kind } }) as const),
  ],
  bars,
  marks: [
    { on: { type: 'invoked', node: 'web', nth: 2 }, label: 'crowd comes' },
    { on: { type: 'delivered', kind: 'miss', message: 2 }, label: 'no entry', tone: 'waiting' },
    rejection,
  ],
});
