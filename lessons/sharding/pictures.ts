import { ms, numbers, run } from '#/course/author';
import { control, type PictureRun, picture } from '#/course/author/pictures';
import { getNodeDisk, getRoleNodes } from '#/engine/contracts/selectors';
import type { View } from '#/engine/sim';
import { formatCount } from '#/engine/text';
import { findRingOwner, placeKey } from '#/protocols/sharding/placement';
import { countModuloMoves, getMeanRingMoves, getRingMovesQuantile } from '#/protocols/sharding/resizing';
import { WRITES_PER_SECOND } from '#/protocols/sharding/shard';
import { isViral } from '#/protocols/sharding/traffic';
import type { KeyOwner, ShardingDisk } from '#/protocols/sharding/types';
import { withoutResize } from './scenario';

const SHARDS = [
  { text: 'A', tone: 'stored' },
  { text: 'B', tone: 'ok' },
  { text: 'C', tone: 'plain' },
] as const;
const NEW_SHARD_ENTRY = { text: 'D', tone: 'waiting' } as const;

const SAMPLE = { from: 200, size: 10 };
const VIRAL = { text: '★', tone: 'waiting', look: 'solid' } as const;

const sample = {
  columns: [1, SAMPLE.size],
  legend: [
    { ...VIRAL, text: 'comment on the viral video' },
    { text: 'comment on another video, with the video’s ID', tone: 'stored' },
  ],
  /** Ten consecutive comments, each in the row of its shard. */
  rows(view: View, result: PictureRun) {
    const comments = result.history.requests
      .slice(SAMPLE.from, SAMPLE.from + SAMPLE.size)
      .map(({ value }) => value as KeyOwner);
    return getRoleNodes(view, 'shard')
      .slice(0, SHARDS.length)
      .map(({ id }, i) => ({
        label: `Shard ${SHARDS[i]?.text}`,
        icon: 'database' as const,
        note: `${comments.filter(({ shard }) => shard === id).length} of ${SAMPLE.size}`,
        entries: comments.map(({ shard, key }) => {
          if (shard !== id) return null;
          return isViral(key) ? VIRAL : { text: String(key), tone: 'stored' as const };
        }),
      }));
  },
} as const;

const describeRejections = (result: PictureRun) =>
  result.number('rejected') === 0
    ? 'No comment is rejected.'
    : `Of all ${result.history.requests.length} comments in the run, ${formatCount(result.number('rejected'), 'is', 'are')} rejected.`;
const describeLoad = (result: PictureRun) =>
  [
    `Over time, the busiest shard gets ${result.number('busiestPercent')} %.`,
    describeRejections(result),
  ] as const;

export const tenComments = picture.logs({
  ...sample,
  controls: { hot: control.slider('Comments on ★', [0, 30, 60, 90], { start: 60, unit: '%' }) },
  variant: ({ hot }) => withoutResize({ knobs: { hot } }),
  verdict: describeLoad,
  caption: 'Drag the slider to 0, and each shard gets a third of the run’s comments.',
  checks: [
    { at: { hot: 0 }, expect: numbers({ busiestPercent: 33, rejected: 0 }) },
    { at: { hot: 60 }, expect: numbers({ busiestPercent: 73, rejected: { atLeast: 1 } }) },
  ],
});

export const moreShards = picture.curve({
  x: {
    label: 'Shards',
    values: [1, 2, 3, 4, 10, 100],
    start: 4,
    isEven: true,
    format: (n) => formatCount(n, 'shard'),
  },
  controls: { keys: control.choice('Traffic', { even: 'no hot key', hot: 'hot key' }, 'hot') },
  formula({ x, keys }) {
    const hot = keys === 'hot' ? 60 : 0;
    const share = Math.round(hot + (100 - hot) / x);
    return { status: share > WRITES_PER_SECOND ? ('degraded' as const) : ('ok' as const), share };
  },
  plots: [
    {
      title: 'The busiest shard’s share of comments',
      unit: '%',
      value: ({ share }) => share,
      // There are 100 comments per second, so a rate is also a percentage.
      limit: { value: WRITES_PER_SECOND, text: 'a shard’s limit' },
    },
  ],
  verdict: ({ share }) => [
    `The busiest shard gets ${share} % of the comments.`,
    share > WRITES_PER_SECOND ? 'That is more than it can write.' : 'It can write them all.',
  ],
  caption: 'From 1 to 100 shards. The hot key has 60 % of the comments. Calculated by formula.',
  checks: [
    { at: { keys: 'even', x: 3 }, expect: numbers({ share: 33 }) },
    { at: { keys: 'hot' }, expect: numbers({ share: { atLeast: 60 } }) },
  ],
});

export const keyChoice = picture.logs({
  ...sample,
  controls: { key: control.choice('Shard key', { video: 'video', user: 'user', time: 'time' }, 'user') },
  variant: ({ key }) => withoutResize({ params: { shardKey: key } }),
  verdict: (result) => [
    describeRejections(result),
    `Over time, ★’s comments land on ${formatCount(result.number('viralShards'), 'shard')}.`,
  ],
  caption: 'Choose “time”, and each second’s comments go to a single shard.',
  checks: [
    { at: { key: 'user' }, expect: numbers({ busiestPercent: 33, viralShards: 3, rejected: 0 }) },
    { at: { key: 'time' }, expect: numbers({ rejectingShards: 3 }) },
  ],
});

const RING_KEYS = Array.from({ length: 12 }, (_, i) => i + 1);

export const modulo = picture.logsByFormula({
  controls: { count: control.slider('Shards', [3, 4], { start: 4 }) },
  indexLabel: 'video',
  formula({ count: newCount }) {
    const getOwners = (count: number) =>
      RING_KEYS.map((key) => [...SHARDS, NEW_SHARD_ENTRY][placeKey(key, count, 'modulo')] ?? null);
    const [before, after] = [getOwners(3), getOwners(newCount)];
    const moved = before.filter((owner, i) => owner !== after[i]).length;
    const toNewShard = after.filter((owner) => owner === NEW_SHARD_ENTRY).length;
    return {
      rows: [
        { label: 'Before', icon: 'database', note: 'ID % 3', entries: before },
        {
          label: 'After',
          icon: 'database',
          note: `ID % ${newCount}`,
          entries: after.map((owner, i) =>
            owner && owner !== before[i] ? { ...owner, look: 'solid' as const } : owner,
          ),
        },
      ],
      status: moved > 0 ? 'degraded' : 'ok',
      wording: [
        `${moved} of 12 videos change their shard.`,
        moved > 0 ? `Only ${toNewShard} of them go to the new shard.` : 'Drag to add Shard D.',
      ],
      numbers: { moved, toNewShard },
    };
  },
  caption: 'Each video’s shard. When Shard D joins, the solid ones must be copied. Calculated by formula.',
  checks: [{ at: { count: 4 }, expect: numbers({ moved: 9, toNewShard: 3 }) }],
});

const RING = [
  { ...SHARDS[0], at: 2 },
  { ...SHARDS[1], at: 7 },
  { ...SHARDS[2], at: 11 },
] as const;

export const addShard = picture.logsByFormula({
  controls: { at: control.slider('Point of the new shard D', [3, 4, 5, 6, 8, 10], { start: 5 }) },
  indexLabel: 'key',
  formula({ at }) {
    const added = { at, ...NEW_SHARD_ENTRY, look: 'solid' } as const;
    const getOwners = (ring: readonly ((typeof RING)[number] | typeof added)[]) =>
      RING_KEYS.map((key) => {
        const { at: _, ...owner } = findRingOwner(ring, key);
        return owner;
      });
    const [before, after] = [getOwners(RING), getOwners([...RING, added])];
    const moved = RING_KEYS.filter((_, i) => before[i]?.text !== after[i]?.text);
    const oldOwners = new Set(moved.map((key) => findRingOwner(RING, key).text));
    const points = RING.map((point) => `${point.text} at ${point.at}`).join(', ');
    return {
      rows: [
        { label: 'Before', icon: 'database', note: points, entries: before },
        {
          label: 'After',
          icon: 'database',
          note: `D joins at ${at}`,
          entries: after,
          span: { from: Math.min(...moved), until: Math.max(...moved), text: 'moved', tone: 'stored' },
        },
      ],
      status: 'ok',
      wording: [
        `D takes ${formatCount(moved.length, 'key')} from ${[...oldOwners].join(', ')}. No other key moves.`,
        `With modulo, ${countModuloMoves(RING.length)} of 1,000 keys would move.`,
      ],
      numbers: { moved: moved.length, oldOwners: oldOwners.size },
    };
  },
  caption: 'Wherever the new shard lands, it takes keys from only one other shard. Calculated by formula.',
  checks: [{ expect: numbers({ oldOwners: 1 }) }, { at: { at: 5 }, expect: numbers({ moved: 3 }) }],
});

const FAIR_SHARE = getMeanRingMoves(SHARDS.length);

export const virtualNodes = picture.curve({
  x: {
    label: 'Points per shard',
    values: [1, 4, 16, 64, 256],
    start: 1,
    isEven: true,
  },
  controls: {
    end: control.choice('New shard happens to get', { high: 'many keys', low: 'few keys' }, 'high'),
  },
  formula({ x }) {
    const low = getRingMovesQuantile(SHARDS.length, x, 0.05);
    const high = getRingMovesQuantile(SHARDS.length, x, 0.95);
    return { status: high > 1.25 * FAIR_SHARE ? ('degraded' as const) : ('ok' as const), low, high };
  },
  plots: [
    {
      title: 'Keys that the fourth shard gets, of 1,000',
      unit: 'keys',
      value: (range, { end }) => range[end],
      limit: { value: FAIR_SHARE, text: 'fair share' },
    },
  ],
  verdict: ({ low, high }) => [
    `The new shard gets ${low} to ${high} keys.`,
    'Its points are random. This holds 9 times out of 10.',
  ],
  caption:
    'With one point per shard, the fourth shard usually gets 17 to 632 keys. With 256 points, it gets 228 to 273. Calculated by formula.',
  checks: [
    { at: { x: 1 }, expect: numbers({ low: 17, high: 632 }) },
    { at: { x: 256 }, expect: numbers({ low: 228, high: 273 }) },
  ],
});

const getDisk = (view: View, node: string) =>
  getNodeDisk<ShardingDisk>(view.nodes.find(({ id }) => id === node));
const countRows = (view: View, shard: string) => getDisk(view, shard).comments?.length ?? 0;
const [OLD_SHARD, NEW_SHARD] = ['shard1', 'shard3'];

export const move = picture.interleaving({
  controls: { isFenced: control.toggle('Fence the old shard') },
  actors: [
    { label: 'App', icon: 'server' },
    { label: 'Move', icon: 'database' },
  ],
  steps: {
    A1: { actor: 0, label: 'Look up the shard', word: 'look' },
    A2: { actor: 0, label: 'Write a comment', word: 'write' },
    M1: {
      actor: 1,
      label: ({ isFenced }) => (isFenced ? 'Fence, then copy' : 'Copy the rows'),
      word: 'copy',
    },
    M2: { actor: 1, label: 'Switch the map', word: 'map' },
  },
  start: 'A1 M1 A2 M2',
  stepUs: 500 * ms,
  variant: (at, { isFenced }) => ({
    params: { comments: 0, fencesOldShard: isFenced },
    // The first write gives the old shard a row to copy.
    workload: Object.entries({
      0: 'write',
      [at.A1]: 'look-up',
      [at.A2]: 'write',
      [at.M1]: 'copy',
      [at.M2]: 'switch',
    }).map(([time, f]) => ({ at: Number(time), node: 'app', op: { f } })),
  }),
  describe({ tag, before, after }) {
    const hasGrown = (shard: string) => countRows(after, shard) > countRows(before, shard);
    switch (tag) {
      case 'A1':
        return { text: `finds the ${getDisk(before, 'app').moves ? 'new' : 'old'} shard` };
      case 'A2':
        if (hasGrown(OLD_SHARD)) return { text: 'the old shard confirms it' };
        return hasGrown(NEW_SHARD)
          ? { text: 'the new shard confirms it' }
          : { text: 'refused, so the app retries', tone: 'plain' };
      case 'M1':
        return { text: `copies ${formatCount(countRows(after, NEW_SHARD), 'comment')}` };
      case 'M2':
        return {
          text: hasGrown(NEW_SHARD) ? 'the retry reaches the new shard' : 'the new shard is the owner',
        };
    }
  },
  state: {
    label: 'Comments',
    read: ({ after }) => [
      { text: `old: ${countRows(after, OLD_SHARD)}` },
      { text: `new: ${countRows(after, NEW_SHARD)}` },
    ],
  },
  harm: 'Comment lost',
  verdict: (result) =>
    result.number('lost') > 0
      ? ['A confirmed comment is lost.', 'It reached the old shard after the copy.']
      : ['The new shard has both comments.', 'The old shard confirmed nothing after the copy.'],
  caption: 'Without a fence, 4 of 6 orderings lose a confirmed comment. With a fence, none does.',
  checks: [
    { at: { isFenced: false }, count: 4, expect: numbers({ lost: 1 }) },
    { at: { isFenced: true }, expect: [run.hasStatus('ok'), run.counts('confirmed', 2)] },
  ],
});
