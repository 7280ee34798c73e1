import { definePuzzles, ms, now, run, say } from '#/course/author';
import scenario from './scenario';

const hasRejections = run.counts('rejected', { atLeast: 1 });

export default definePuzzles({
  kind: 'defend',
  id: 'grow-and-go-viral',
  title: 'Grow, and survive a viral video',
  rules:
    'Add a fourth shard, moving under half of the keys. Then a video gets 60 comments per second. Save them all: a shard can write 50. Readers need one query per key, and can afford 3.',
  concept: 'Consistent hashing, split keys',
  hints: [
    'How many IDs have the same remainder for 3 shards and for 4? On a ring, which keys does a new shard take?',
    'One key lives on one shard, however many shards there are. But a reader must fetch every key of the video.',
  ],
  scenario: { ...scenario, stop: { atUs: 2_800 * ms }, playbackUsPerSecond: 500 * ms },
  variant: { params: { comments: 250 } },
  choices: [
    {
      label: 'Place keys by',
      options: [
        { id: 'modulo', label: 'ID % shards', variant: { knobs: { placement: 'modulo' } } },
        { id: 'ring', label: 'A hash ring', variant: { knobs: { placement: 'ring' } } },
      ],
    },
    {
      label: 'Keys for the viral video',
      options: [1, 2, 4, 6].map((parts) => ({
        id: `keys-${parts}`,
        label: String(parts),
        variant: { knobs: { parts } },
      })),
    },
  ],
  trials: [
    {
      title: 'A fourth shard',
      variant: {
        knobs: { hot: 0 },
        workload: [{ id: 'add-shard', at: 300 * ms, node: 'app', op: { f: 'add-shard' } }],
      },
      failures: [
        say(
          '{moved} keys moved, which is more than half. Most IDs have a different remainder for 4 shards than for 3.',
          run.counts('moved', { atLeast: 7 }),
        ),
      ],
      success: 'Only {moved} keys moved, all of them to the new shard.',
    },
    {
      title: 'A viral video',
      variant: { params: { shards: 4 }, workload: [] },
      failures: [
        say(
          '{rejected} comments were rejected. The video is one key, so one shard gets all 60 of its comments per second.',
          hasRejections,
          now.params({ parts: 1 }),
        ),
        say('{rejected} comments were rejected, because too many busy keys share a shard.', hasRejections),
        say(
          'No comment was rejected, but reading the video now takes {parts} queries. The limit is 3.',
          run.counts('parts', { atLeast: 4 }),
        ),
      ],
      success: 'Two shards each take 30 of the video’s comments per second, and reading it takes 2 queries.',
    },
  ],
  explanation:
    'These are two problems. A ring moves few keys when you add a shard, but can’t spread one busy key. Splitting the key can, and every read pays for it. Here the two keys landed on different shards. A hash doesn’t guarantee that, so check.',
});
