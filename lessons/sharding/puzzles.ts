import {
  breaks,
  definePuzzles,
  goal,
  invoke,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  sliderChoice,
  used,
  withoutNodes,
} from '#/course/author';
import chart from './chart';
import {
  burstArrives,
  hasOverflowed,
  isAllAnswered,
  isKeyTooHot,
  overflowed,
  overloadsShardB,
  rejectedAnn,
  STEADY_US,
  shardBIsHot,
  twoShardsShare,
  unanswered,
} from './conditions';
import scenario, { puzzleScenario } from './scenario';

const [ANN, BEN] = [0, 1];
const [OLD_SHARD, NEW_SHARD] = ['shard0', 'shard1'];
const hasComment = (shard: string, id: number) => now.stores(shard, 'comments', id);
const isAnnLeftBehind = [run.counts('moved', 1), hasComment(OLD_SHARD, ANN), not(hasComment(NEW_SHARD, ANN))];

const rejections = { number: 'rejected', label: 'Rejected', atMost: 0 };
const readShards = { number: 'viralShards', label: 'Shards read', atMost: 2 };
const isRejecting = breaks(rejections);

export default definePuzzles(
  {
    kind: 'live',
    id: 'overload-a-shard',
    title: 'Overload a shard',
    situation:
      'A video site spreads its videos over three database servers, called shards. Together they can write 150 comments per second, and they get only 100. Video ★ may go viral.',
    rules: 'Make a shard reject comments.',
    concept: 'Hot key',
    hints: ['Each video lives on one shard. What if the videos aren’t equally popular?'],
    scenario: withoutNodes(puzzleScenario, 'shard3'),
    variant: { knobs: { hot: 0 } },
    healthy: 'Each shard has room to spare, but video ★ may go viral.',
    slider: 'hot',
    chart,
    settleUs: 1200 * ms,
    goal: [hasOverflowed],
    solution: ['slider 60'],
    outcomes: [
      { ...overflowed, status: 'degraded' },
      { when: [isAllAnswered], text: 'Every comment is saved', status: 'ok' },
      unanswered,
    ],
    explanations: [
      {
        ...say(
          'All comments on video ★ go to Shard B. The other shards can’t take any of them.',
          ...overloadsShardB,
        ),
        keyMoment: shardBIsHot,
      },
      {
        ...say(
          'When the delay ended, late and new comments arrived in one burst. Can you cause a lasting overload too?',
          used('delay'),
        ),
        keyMoment: burstArrives,
      },
    ],
    misses: [
      say('A crashed app sends nothing, so no queue fills. Undo the crash.', run.has({ type: 'sent' }, 0)),
      say('Video ★ is busy enough, but your fault kept too many comments away from Shard B.', isKeyTooHot),
      say(
        'Unanswered isn’t rejected: only a full queue rejects comments. Can you make one shard busier?',
        not(isAllAnswered),
      ),
      say(
        'Shard B now gets {busiestPercent} comments per second, but it can write 50.',
        not(now.params({ hotPercent: 0 })),
      ),
      say('Your fault added no comments: each shard still gets 33 per second, and can write 50.'),
    ],
  },
  {
    kind: 'defend',
    id: 'survive-a-viral-video',
    replaces: ['save-every-comment'],
    title: 'Save every comment',
    situation:
      'Three shards can each write 50 comments per second. They get 100, and 60 of those are on one viral video (★). Its page must read every shard that has some of its comments.',
    rules: 'Reject no comment, and let the viral video’s page read at most two shards.',
    concept: 'Splitting a hot key',
    hints: ['The viral video alone brings 60 comments per second. How many shards does that need?'],
    scenario: puzzleScenario,
    chart,
    choices: [
      {
        label: 'Shards',
        options: [
          { id: 'three', label: '3, by video', variant: {} },
          { id: 'four', label: '4, by video', variant: { params: { shards: 4 } } },
          { id: 'user', label: '3, by user', variant: { params: { shardKey: 'user' } } },
        ],
      },
      sliderChoice('IDs for the viral video', [1, 2, 3, 4, 5, 6], 1, (parts) => [
        `${parts}`,
        { knobs: { parts } },
      ]),
    ],
    trials: [
      {
        title: 'A video goes viral',
        limits: [rejections, readShards],
        keyMoments: [
          shardBIsHot,
          twoShardsShare,
          keyMoment(
            STEADY_US,
            'Video ★ is on {viralShards} shards, and its page must ask them all.',
            breaks(readShards),
          ),
        ],
        failures: [
          say(
            'Shard D took only quiet videos. The viral video alone brings 60 comments per second, and all go to Shard B.',
            isRejecting,
            now.params({ shards: 4 }),
          ),
          say(
            'One ID always leads to one shard, so Shard B gets {busiestPercent} comments per second.',
            isRejecting,
          ),
          say(
            'The writes are even, but a video’s comments are now wherever their authors are. Its page must ask every shard.',
            breaks(readShards),
            now.params({ shardKey: 'user' }),
          ),
          say(
            'Every comment is saved, but the page must collect them from {viralShards} shards. Would fewer IDs be enough?',
            breaks(readShards),
          ),
        ],
        success:
          'Two shards share the viral video, and the busiest gets {busiestPercent} comments per second.',
      },
    ],
    outcomes: [
      { when: [isRejecting], text: 'Shard B is overloaded', status: 'degraded', reaction: rejectedAnn },
      { when: [breaks(readShards)], text: 'Reading costs too much', status: 'degraded' },
      { when: [not(isRejecting)], text: 'Every comment is saved', status: 'ok' },
    ],
    explanation:
      'With two IDs, the viral video brings 30 comments per second to each of two shards, so three shards are enough. The price is that its page must ask both.',
  },
  {
    kind: 'break',
    id: 'lose-a-comment',
    replaces: ['grow-and-go-viral'],
    isOptional: true,
    title: 'Lose a comment in a careful move',
    situation:
      'An app is moving a video from Shard A to Shard B. It has stopped sending comments: Ann’s and Ben’s were the last. It copies the saved comments, and then reads only B.',
    rules:
      'Lose Ann’s confirmed comment, but keep Ben’s. You decide when each message reaches Shard A. Saving a comment takes one Wait.',
    concept: 'Fencing the old shard',
    hints: [
      'The app has stopped sending. Has Shard A stopped saving?',
      'The copy has only what is saved at that moment. Wait to let Shard A finish a save.',
    ],
    scenario: { ...withoutNodes(scenario, 'shard2', 'shard3'), scene: 'move' },
    variant: {
      params: { comments: 0, shards: 1, fencesOldShard: false },
      workload: [
        { at: 0, node: 'app', op: { f: 'write', value: ANN } },
        { at: 0, node: 'app', op: { f: 'write', value: BEN } },
        { id: 'copy', at: 0, node: 'app', op: { f: 'copy' } },
      ],
      script: [{ when: { type: 'completed', op: 'copy' }, command: invoke('app', 'switch') }],
    },
    network: { holds: ['comment', 'export'], untilUs: 300 * ms },
    goals: [
      goal('Ann’s is confirmed, but lost', 'Ann lost no confirmed comment', ...isAnnLeftBehind),
      goal('Ben’s is on Shard B', 'Ben’s comment isn’t on Shard B', hasComment(NEW_SHARD, BEN)),
    ],
    explanations: [
      say(
        'Ann’s comment was sent before the move, but saved after the copy. Stopping the senders isn’t enough. The old shard must refuse new writes, finish those it has accepted, and only then make the copy. The app retries refused writes on the new shard.',
      ),
    ],
    deadEnds: [
      say('Ben’s comment wasn’t saved yet, so the copy doesn’t have it.', run.counts('moved', 1)),
      say('Ann’s comment is saved before the copy, so it will move too.', hasComment(OLD_SHARD, ANN)),
      say('Shard A will save Ann’s comment first, so any copy with Ben’s also has hers.'),
    ],
    outcomes: [
      {
        when: [run.counts('lost', 2)],
        decidedBy: [{ type: 'delivered', kind: 'export' }],
        text: 'Ben’s comment was left behind too',
        status: 'violated',
        reaction: { person: 'Ben', mood: 'upset', says: 'Where is my comment?' },
      },
      {
        when: isAnnLeftBehind,
        decidedBy: [{ type: 'delivered', kind: 'export' }],
        text: 'Saved after the copy: Ann’s comment is lost',
        status: 'violated',
        reaction: { person: 'Ann', mood: 'upset', says: 'It said “saved”! Where is it?' },
      },
      {
        when: [run.counts('lost', 1)],
        decidedBy: [{ type: 'delivered', kind: 'export' }],
        text: 'Ben’s comment was left behind, not Ann’s',
        status: 'violated',
        reaction: { person: 'Ben', mood: 'upset', says: 'Where is my comment?' },
      },
      {
        when: [hasComment(NEW_SHARD, ANN), hasComment(NEW_SHARD, BEN)],
        decidedBy: [{ type: 'delivered', kind: 'export' }],
        text: 'Both comments were saved before the copy',
        status: 'ok',
      },
      { when: [run.counts('lost', 0)], text: 'No confirmed comment was lost', status: 'ok' },
    ],
    fix: { variant: { params: { fencesOldShard: true } } },
  },
);
