import { allOf, defineSandbox, ms, not, now, run, say, used, withoutNodes } from '#/course/author';
import chart from './chart';
import {
  burstArrives,
  hasOverflowed,
  isAllAnswered,
  overflowed,
  overloadsShardB,
  shardBIsHot,
  twoShardsShare,
  unanswered,
} from './conditions';
import { puzzleScenario } from './scenario';

const isSplit = now.params({ parts: 2 });
const isOnlyUnanswered = [not(hasOverflowed), not(isAllAnswered)];
const isAllSaved = [not(hasOverflowed), isAllAnswered];
const hasNoHotKey = now.params({ hotPercent: 0 });
const overflowsInBurst = [hasOverflowed, used('delay')];
const readsTwoShards = run.counts('viralShards', 2);
const BURST = 'When the delay ended, comments came in a burst. Shards only spread a steady load.';

export default defineSandbox({
  replays: 'overload-a-shard',
  attack: ['slider 60'],
  rules: 'Try to overload a shard.',
  healthy: 'Video ★ has two IDs, on Shards B and C. So far, it gets no comments.',
  scenario: withoutNodes(puzzleScenario, 'shard3'),
  variant: { knobs: { hot: 0, parts: 2 } },
  slider: 'hot',
  chart,
  settleUs: 1200 * ms,
  switches: [
    {
      id: 'split',
      label: 'Two IDs for video ★',
      off: { knobs: { parts: 1 } },
      attack: ['off split', 'slider 80'],
      round: {
        goal: 'Video ★ has only one ID. Overload its shard.',
        start: ['off split'],
        prompt: 'For 4 s, the site gets 100 comments per second. Give more of them to ★ with the slider.',
        misses: [
          say('Video ★ gets no comments yet, so the three shards share the load evenly.', hasNoHotKey),
          say(
            'Shard B gets {busiestPercent} comments per second, and can write 50. Make ★ more popular.',
            ...isAllSaved,
          ),
        ],
        cures: [
          {
            ...say(
              'Shards B and C took ★’s comments in turn, so both could keep up. The price: ★’s page must now ask two shards.',
              ...isAllSaved,
              readsTwoShards,
            ),
            keyMoment: twoShardsShare,
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'Every shard has room for its comments',
    keptIf: not(hasOverflowed),
    failures: [{ ...say('A full shard rejected comments'), reaction: overflowed.reaction }],
  },
  price: {
    text: 'All get answers, and ★ stays on one shard',
    keptIf: allOf(isAllAnswered, not(readsTwoShards)),
    failures: [
      {
        ...say('{unanswered} of 400 comments got no answer in time', not(isAllAnswered)),
        reaction: unanswered.reaction,
      },
      say('Video ★ was spread over two shards'),
    ],
  },
  reasons: [
    ...[
      say(
        'One ID leads to one shard, so Shard B gets more comments than it can write. Your fault cost some answers too.',
        not(isSplit),
        ...overloadsShardB,
        not(isAllAnswered),
      ),
      say(
        'One ID always leads to one shard, so Shard B gets {busiestPercent} comments per second. It can write only 50.',
        not(isSplit),
        ...overloadsShardB,
      ),
    ].map((reason) => ({ ...reason, keyMoment: shardBIsHot })),
    ...[
      say(`${BURST} Some answers were late or lost too.`, ...overflowsInBurst, not(isAllAnswered)),
      say(`${BURST} Two IDs put ★ on two shards.`, ...overflowsInBurst, readsTwoShards),
      say(BURST, ...overflowsInBurst),
    ].map((reason) => ({ ...reason, keyMoment: burstArrives })),
    say('Video ★ got no comments, so there was no hot key. Try the slider.', ...isAllSaved, hasNoHotKey),
    {
      ...say(
        'The busiest shard gets {busiestPercent} comments per second, and can write 50. But ★’s page must ask two shards.',
        ...isAllSaved,
        readsTwoShards,
      ),
      keyMoment: twoShardsShare,
    },
    say(
      'Luckily, video ★ still fits on one shard: Shard B gets {busiestPercent} comments per second, and can write 50.',
      ...isAllSaved,
    ),
    say(
      'No shard was overloaded, and no saved comment is lost. But the app can’t pass comments on while it is down.',
      ...isOnlyUnanswered,
      run.counts('unstarted', { atLeast: 1 }),
    ),
    say(
      'Shards aren’t replicas: if a comment can’t reach its shard, no other takes it. No saved comment is lost.',
      ...isOnlyUnanswered,
      run.has({ type: 'dropped', kind: 'comment' }),
    ),
    say(
      'No shard was overloaded, and no saved comment is lost. But some answers were late or missing.',
      ...isOnlyUnanswered,
    ),
  ],
});
