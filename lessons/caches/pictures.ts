import { ms, now, numbers, run, second } from '#/course/author';
import { control, type PictureRun, picture, still } from '#/course/author/pictures';
import { findStaleReads, getCachedPrice, getReads, getStoredPrice } from '#/protocols/cache-aside/spec';
import { EFFECTS, formatPrice, INITIAL_PRICE, type Invalidation } from '#/protocols/cache-aside/types';
import { createRace, createStampede, STEP_US } from '#/protocols/cache-aside/variants';

const createRead = (at: number) => ({ at, node: 'web', op: { f: 'read' } });

const STALE = [run.hasStatus('violated'), run.hasFacts({ cachedPrice: 10, price: 12 })];

/** The writer's steps are `W1` and `W2`. Which of them is the write depends on the design. */
function drawRace<Choice extends Invalidation>(
  designs: Record<Choice, string>,
  start: NoInfer<Choice>,
  caption: string,
  staleOrders: Record<Choice, number>,
) {
  const isWrite = (tag: string, design: string) => tag === (design === 'delete first' ? 'W2' : 'W1');
  const getLabel =
    (tag: string) =>
    ({ design }: { design: string }) =>
      isWrite(tag, design) ? 'Writes $12' : 'Deletes the entry';
  const getWord =
    (tag: string) =>
    ({ design }: { design: string }) =>
      isWrite(tag, design) ? 'write' : 'delete';
  return picture.interleaving({
    controls: {
      design: control.choice<Invalidation>('Design', designs as Record<Invalidation, string>, start),
    },
    actors: [
      { label: 'Reader', icon: 'server' },
      { label: 'Writer', icon: 'monitor' },
    ],
    steps: {
      R1: { actor: 0, label: 'Queries', word: 'query' },
      R2: { actor: 0, label: 'Sets the entry', word: 'set' },
      W1: { actor: 1, label: getLabel('W1'), word: getWord('W1') },
      W2: { actor: 1, label: getLabel('W2'), word: getWord('W2') },
    },
    start: 'R1 W1 W2 R2',
    stepUs: STEP_US,
    variant(at, { design }) {
      const change = isWrite('W1', design)
        ? { write: at.W1, delete: at.W2 }
        : { write: at.W2, delete: at.W1 };
      return createRace({ read: at.R1, set: at.R2, ...change }, design);
    },
    describe({ tag, before, after, run: result }, { design, order }) {
      const cached = getCachedPrice(after);
      if (tag === 'R1') {
        const price = formatPrice(getStoredPrice(after));
        return { text: design === 'leases' ? `has a lease, reads ${price}` : `reads ${price} after a miss` };
      }
      if (tag === 'R2') {
        if (cached === null) return { text: 'refused: the lease is cancelled', tone: 'ok' };
        return {
          text: `stores ${formatPrice(cached)}`,
          tone: result.mark(result.effects(EFFECTS.filled), 'plain'),
        };
      }
      if (isWrite(tag, design)) return { text: 'changes the database' };
      if (getCachedPrice(before) !== null) return { text: 'empties the cache' };
      const isLeased = design === 'leases' && order.indexOf('R1') < order.indexOf(tag);
      return { text: isLeased ? 'cancels the lease' : 'finds nothing to delete' };
    },
    state: {
      label: 'Prices',
      read({ after, run: result }) {
        const [cached, stored] = [getCachedPrice(after), getStoredPrice(after)];
        const tone = cached === stored ? 'plain' : result.mark(result.effects(EFFECTS.filled), 'waiting');
        return [
          { text: `DB ${formatPrice(stored)}` },
          cached === null
            ? { text: 'no entry', look: 'hole' }
            : { text: `cache ${formatPrice(cached)}`, tone },
        ];
      },
    },
    harm: 'Stale cache',
    verdict({ status, finished }) {
      if (status !== 'ok')
        return ['The cache keeps $10, but the price is $12.', 'No delete is left to remove it.'];
      return getCachedPrice(finished.view) === null
        ? ['The cache is empty.', 'The next reader will fetch $12.']
        : ['The cache has $12.', 'The reader queried after the write.'];
    },
    caption,
    checks: (Object.entries(staleOrders) as [Choice, number][]).flatMap(([design, count]) => [
      { at: { design }, expect: STALE, count },
      { at: { design }, expect: [run.hasStatus('ok')], count: 6 - count },
    ]),
  });
}

export const staleSet = drawRace(
  { 'write first': 'write first', 'delete first': 'delete first' },
  'write first',
  'Reorder the steps. If the writer writes first, 1 of the 6 orderings leaves the old price in the cache. If it deletes first, 4 do.',
  { 'write first': 1, 'delete first': 4 },
);

export const leases = drawRace(
  { 'write first': 'without leases', leases: 'with leases' },
  'leases',
  'With leases, none of the 6 orderings leaves a stale entry.',
  { 'write first': 1, leases: 0 },
);

const TTL_END_US = 8 * second;

export const expiry = picture.callTree({
  controls: {
    ttl: control.slider('TTL', [1, 2, 4, 0], { start: 2, format: (ttl) => (ttl ? `${ttl} s` : 'none') }),
  },
  variant: ({ ttl }) => ({
    knobs: { ttl },
    workload: [
      createRead(100 * ms),
      { at: 700 * ms, node: 'admin', op: { f: 'change', value: 12 } },
      ...Array.from({ length: 11 }, (_, i) => createRead((2000 + 500 * i) * ms)),
    ],
  }),
  timeline: {
    parts: {
      current: { label: 'current price', tone: 'ok', look: 'tint' },
      stale: { label: 'old price', tone: 'waiting' },
    },
    fromUs: 0,
    untilUs: TTL_END_US,
    rows(result) {
      const changedUs = result.effects('changes')[0]?.at ?? TTL_END_US;
      const stale = findStaleReads(result.history);
      return [
        {
          label: 'Database',
          spans: [
            { fromUs: 0, parts: [['current', changedUs]], text: '$10' },
            { fromUs: changedUs, parts: [['current', TTL_END_US]], text: '$12' },
          ],
        },
        {
          label: 'Cache',
          spans: result.effects<number>(EFFECTS.filled).map(({ at, value }) => {
            const untilUs = result.effects(EFFECTS.emptied).find((end) => end.at > at)?.at ?? TTL_END_US;
            const part = value === INITIAL_PRICE ? 'stale' : 'current';
            return { fromUs: at, parts: [[part, untilUs]], text: formatPrice(value) };
          }),
        },
        {
          label: 'Later reads',
          spans: getReads(result.history)
            .slice(1)
            .map((read) => ({
              fromUs: read.startedAt,
              parts: [[stale.includes(read) ? 'stale' : 'current', read.endedAt ?? TTL_END_US]],
            })),
        },
      ];
    },
  },
  verdict: (result, { ttl }) => [
    `${result.number('staleReads')} of 11 later reads saw the old price.`,
    ttl ? `The stale entry expired after ${ttl} s.` : 'The stale entry never expires.',
  ],
  caption: 'A stale set lasts until its entry expires. Drag the TTL. A wide read is a miss.',
  checks: [
    { at: { ttl: 2 }, expect: numbers({ staleReads: 3, answeredReads: 12 }) },
    { at: { ttl: [1, 2, 4] }, expect: [run.hasStatus('degraded'), run.satisfies('the cache catches up')] },
    { at: { ttl: 0 }, expect: STALE },
  ],
});

const REFILL_US = 200 * ms;
const CONNECTIONS = 8;

const stampedeTimeline = {
  parts: {
    waiting: { label: 'a visitor waits', tone: 'waiting', look: 'tint' },
    query: { label: 'the database works', tone: 'waiting' },
    rejected: { label: 'rejected', tone: 'failed', look: 'hole' },
    cached: { label: 'the entry is cached', tone: 'ok' },
  },
  fromUs: 0,
  untilUs: 400 * ms,
  rows(result: PictureRun) {
    const queries = [...result.effects(EFFECTS.queried), ...result.effects(EFFECTS.rejected)];
    const missed = getReads(result.history).filter(({ startedAt }) => startedAt < REFILL_US);
    return [
      {
        label: 'Reads that wait',
        detail: `${missed.length} in all`,
        isThin: true,
        lanes: 10,
        spans: missed.map(({ startedAt, endedAt }) => ({
          fromUs: startedAt,
          parts: [['waiting', endedAt ?? startedAt]] as const,
        })),
      },
      {
        label: 'Queries',
        detail: `${queries.length} in all`,
        isThin: true,
        lanes: 10,
        spans: queries.map(({ at, name }) => ({
          fromUs: at,
          parts: [
            [
              name === EFFECTS.rejected ? 'rejected' : 'query',
              at + Number(result.finished.view.params.queryUs),
            ],
          ] as const,
        })),
      },
      {
        label: 'Cache',
        spans: result
          .effects(EFFECTS.filled)
          .slice(0, 1)
          .map(({ at }) => ({ fromUs: at, parts: [['cached', 400 * ms]] as const })),
      },
    ];
  },
} as const;

function describeQueries(result: PictureRun): readonly [string, string] {
  const rejected = result.number('rejectedQueries');
  const queries = result.number('queries') + rejected;
  if (queries === 1) return ['The database gets 1 query.', 'Its result serves every visitor.'];
  return [
    `The database gets the same query ${queries} times.`,
    rejected > 0 ? `It rejects ${rejected}, and those visitors get an error.` : 'It still has room for them.',
  ];
}

const OVERLOADED = [run.hasStatus('degraded'), ...numbers({ queries: 8, rejectedQueries: 2 })];

export const stampede = picture.callTree({
  controls: { rate: control.slider('Reads per second', [5, 10, 25, 50], { start: 50 }) },
  variant: ({ rate }) => createStampede(rate, 'none', CONNECTIONS),
  timeline: stampedeTimeline,
  verdict: describeQueries,
  caption:
    'Every read misses until the first query has filled the cache. At 50 reads per second, that makes 10 queries.',
  checks: [{ at: { rate: 50 }, expect: OVERLOADED }],
});

export const oneQuery = picture.callTree({
  controls: {
    defence: control.choice('Defence', { none: 'none', coalescing: 'coalescing', leases: 'leases' }, 'none'),
  },
  variant: ({ defence }) => createStampede(50, defence, CONNECTIONS),
  timeline: stampedeTimeline,
  verdict: describeQueries,
  caption: 'The database can run 8 queries at once. Choose a defence, and the 10 queries become 1.',
  checks: [
    { at: { defence: 'none' }, expect: OVERLOADED },
    { at: { defence: ['coalescing', 'leases'] }, expect: [run.hasStatus('ok'), run.counts('queries', 1)] },
  ],
});

export const sharedOldAnswer = still({
  checks: [
    {
      quote: 'The second visitor gets $10,',
      expect: [
        run.hasFacts({ answeredReads: 2, price: 12, stale: [{ id: 'web/1.2' }] }),
        run.has({ type: 'delivered', kind: 'row' }, 1),
        run.has({ type: 'delivered', kind: 'row', contains: 10 }, 1),
      ],
    },
    {
      quote: 'although the cache never had it.',
      expect: [
        run.has({ type: 'delivered', kind: 'miss' }),
        run.has({ type: 'delivered', to: 'cache', contains: 10 }, 0),
        now.node('cache', { state: { price: null } }),
      ],
    },
  ],
});
