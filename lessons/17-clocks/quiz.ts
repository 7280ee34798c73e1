import { ask, maybe, option, run } from '#/author';
import * as world from './worlds';

const bobSaw = (saw: string) => [run.answers('bob-looks', saw)];

export const bet = ask.predict('bet', 'A’s clock is fast', world.aFast, {
  question:
    'Now B’s clock is right, and A’s clock is 120 ms fast. Ann turns the lamp on at A, and 60 ms later off at B. What does Bob see when he looks at B?',
  hints: [
    'Which timestamp does each replica store next to the value?',
    'The store keeps the later timestamp, even if that clock is wrong.',
    'A gives “on” the timestamp 540. When “off” arrives at B, B’s clock reads 480.',
  ],
  reason: 'The latest timestamp wins, not the latest write.',
  options: [
    option('off', 'Off. B’s clock is right, so B knows which write is newer.', bobSaw('off'))
      .because('B compares its timestamp with A’s. A’s is wrong, and it is later.', 'M6')
      .rightIf('A’s clock is right too', world.right),
    option('on', 'On. Ann’s “off” is gone.', bobSaw('on')).because(
      '“On” has the timestamp 540, and “off” only 480. So B keeps “on”.',
    ),
    option('apart', 'Off at B, but A still says on. They never agree.', [
      run.answers('bob-looks', 'off'),
      run.breaks('replicas agree'),
    ])
      .because('Both replicas follow the same rule, so they soon agree. They agree on the wrong value.')
      .rightIf('both clocks are right, and the link between A and B is cut', world.cutAndRight),
  ],
});

export default [
  ask.predict('fast-here', 'B’s clock is fast', world.bFast, {
    question:
      'A’s clock is right, and B’s clock is 120 ms fast. Ann turns the lamp on at A, and 60 ms later off at B. What does Bob see at B?',
    hints: [
      'Does a wrong clock always lose a write?',
      'Compare the two timestamps. Which one is later?',
      '“On” gets 420. “Off” arrives at 480, and B’s clock reads 600.',
    ],
    reason:
      'A fast clock doesn’t lose its own writes. It hides the writes that other replicas take after it.',
    options: [
      option('on', 'On. B’s clock is wrong, so B’s write is lost.', bobSaw('on'))
        .because(
          'B’s clock is wrong in the other direction. “Off” gets a timestamp that is too late, and wins.',
        )
        .rightIf('B’s clock is 120 ms slow', world.bSlow),
      option('off', 'Off.', bobSaw('off')).because('“Off” has the later timestamp, 600 against 420.'),
    ],
  }),
  ask.diagnose('what-ann-knows', 'What “done” can hide', world.bSlow, {
    question:
      'You are Ann. You turned the lamp on, then off, and heard “done” both times. Which of these may be true?',
    hints: [
      'You see only the two answers.',
      'Does a replica say “done” if it throws the write away?',
      'The clocks change which value is kept. They don’t change the answers.',
    ],
    reason: '“Done” means that a replica took your write. It doesn’t mean that your write is still there.',
    node: 'ann',
    worlds: [
      maybe('right', 'Both clocks are right, and the lamp is off.', world.right).because(
        'You hear “done” twice.',
      ),
      maybe('b-slow', 'B’s clock is 120 ms slow, and the lamp is still on.', world.bSlow).because(
        'You hear “done” twice, at the same moments.',
        'M6',
      ),
      maybe('a-fast', 'A’s clock is 120 ms fast, and the lamp is still on.', world.aFast).because(
        'You hear “done” twice, at the same moments.',
      ),
      maybe('answer-lost', 'B’s answer to “off” was lost.', world.answerLost).because(
        'Then you would have heard “done” only once.',
      ),
    ],
  }),
  ask.tune(
    'how-long-apart',
    'Time between two writes',
    { knobs: { 'b-clock': -130 } },
    {
      question:
        'B’s clock is 130 ms slow, and you can’t correct it. How soon after “on” may Ann turn the lamp off, so that “off” isn’t lost?',
      hints: [
        '“Off” needs a timestamp that isn’t earlier than the one of “on”.',
        'B’s clock takes 130 ms away from the timestamp of “off”.',
        'The time between the writes has to make up for those 130 ms.',
      ],
      knobs: ['gap'],
      must: {
        'no acknowledged write is lost': run.keeps('no acknowledged write is lost'),
        'Ann waits at most 140 ms': run.counts('between', { atMost: 140 }),
      },
      solution: { gap: 130 },
      decoys: [
        { knobs: { gap: 120 }, because: '“Off” gets a timestamp 10 ms before the one of “on”.' },
        { knobs: { gap: 200 }, because: 'Nothing is lost, but Ann waits longer than she needs to.' },
      ],
      reason: 'Two clocks can put two writes in order only if the writes are further apart than the clocks.',
    },
  ),
];
