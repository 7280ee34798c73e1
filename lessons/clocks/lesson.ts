import {
  answer,
  ask,
  candidate,
  claim,
  defineStory,
  exhibit,
  ms,
  option,
  row,
  run,
  step,
  tuneNearMiss,
} from '#/course/author';
import * as variants from './scenario';

/** The replica with the slow clock throws the newest write away. */
export const story = defineStory(variants.bSlow, [
  step('A stores “on”', { type: 'persisted', node: 'A' }, { afterUs: 12 * ms }).caption(
    'Ann turns the lamp on. A’s clock said 420 ms, so A stores “on” with the timestamp 420, and sends B a copy.',
  ),
  step(
    'Ann turns it off',
    { type: 'sent', kind: 'write', to: 'B' },
    { afterUs: 10 * ms, asks: 'What will the lamp be in the end?' },
  ).caption('60 ms later, Ann sends “off”. It goes to B, whose clock is 100 ms slow.'),
  step(
    '“Off” looks older',
    { type: 'delivered', kind: 'write', to: 'B' },
    { afterUs: 15 * ms, answers: true },
  ).caption(
    'B’s slow clock stamps “off” with 380. That is before 420, so B throws it away, and still says “done”.',
  ),
  step('The lamp stays on', { type: 'delivered', kind: 'gossip', to: 'A' }).caption(
    'A follows the same rule. No message was lost and nothing crashed: a slow clock deleted the newest write.',
  ),
]);

export const tasks = [
  {},
  { knobs: { 'a-clock': [-150, -50], 'b-clock': [-150, -50] }, numbers: { discarded: [0, 0] } },
  {
    knobs: { 'a-clock': [-20, 300], 'b-clock': [-300, -90] },
    commands: [{ verb: 'rule', nodes: ['ann', 'B'] }],
    numbers: { discarded: [0, 0] },
  },
];

const expectLamps = (a: string, b = a) => [run.hasFacts({ storedValues: [a, b] })];
const expectNoWriteLost = run.satisfies('no write loses to an older one');

export const claims = [
  claim.threshold('skew-against-gap', 'b-clock', {
    text: '“Off” is lost exactly when B’s clock lags A’s by more than the time between the two writes.',
    over: { from: -300, to: 300, step: 10 },
    check: expectNoWriteLost,
    rows: [
      row('60 ms apart', variants.withGap(variants.accurateClocks, 60)).holdsFrom(-60),
      row('250 ms apart', variants.withGap(variants.accurateClocks, 250)).holdsFrom(-250),
      row('60 ms apart, A 100 ms fast', variants.aFast).holdsFrom(40),
    ],
  }),
  claim.sweep('one-clock', {
    text: 'If both writes go to A, “off” is kept, however wrong the clocks are.',
    variant: variants.oneReplica,
    knobs: { 'a-clock': [-300, 0, 300], 'b-clock': [-300, -100, 0, 300] },
    checks: [expectNoWriteLost, ...expectLamps('off')],
  }),
];

export const prediction = ask.predict('bet', 'B’s clock is slow', variants.bSlow, {
  question:
    'Ann turns the lamp on at A, and 60 ms later off at B. B’s clock is 100 ms slow. Each replica keeps the write with the later timestamp. What is the lamp in the end?',
  section: 'A later write can get an earlier timestamp',
  hints: [
    'Which timestamp does each replica store next to the value?',
    'The store keeps the later timestamp, even if a clock is wrong.',
    'A gives “on” the timestamp 420. When “off” arrives at B, B’s clock reads 380.',
  ],
  reason: 'The latest timestamp wins, not the latest write.',
  options: [
    option('off', 'Off at both', expectLamps('off'))
      .because(
        '“Off” comes later, but B’s slow clock gives it the earlier timestamp.',
        'timestamps-give-order',
      )
      .rightIf('B’s clock is right', variants.accurateClocks),
    option('on', 'On at both', expectLamps('on')).because(
      '“On” has the timestamp 420, and “off” only 380, so both replicas keep “on”.',
    ),
    option('apart', 'On at A, off at B', expectLamps('on', 'off'))
      .because('Both replicas follow the same rule, so they agree. They agree on the wrong value.')
      .rightIf(
        'both clocks are right, and the link between A and B is cut',
        variants.partitionAccurateClocks,
      ),
  ],
});

export const quiz = [
  ask.diagnose('what-ann-knows', 'What “done” can hide', variants.bSlow, {
    question:
      'You are Ann. You turned the lamp on, then off, and heard “done” both times. Which of these may be true?',
    section: 'Nobody gets an error',
    hints: [
      'You see only the two answers.',
      'Does a replica say “done” if it throws the write away?',
      'The clocks change which value is kept. They don’t change the answers.',
    ],
    reason: '“Done” means that a replica took your write. It doesn’t mean that your write is still there.',
    node: 'ann',
    candidates: [
      candidate('right', 'Both clocks are right, and the lamp is off.', variants.accurateClocks).possible(
        'You hear “done” twice.',
      ),
      candidate('b-slow', 'B’s clock is 100 ms slow, and the lamp is still on.', variants.bSlow).possible(
        'You hear “done” twice, at the same moments.',
        'timestamps-give-order',
      ),
      candidate('a-fast', 'A’s clock is 100 ms fast, and the lamp is still on.', variants.aFast).possible(
        'You hear “done” twice, at the same moments.',
      ),
      candidate('answer-lost', 'B’s answer to “off” was lost.', variants.answerLost).impossible(
        'With a lost answer, you would have heard “done” only once.',
      ),
    ],
  }),
  ask.transfer('fast-node', 'Writes after a fast clock', {
    question:
      'The store keeps the write with the latest timestamp. Each server stamps writes with its own clock. A’s clock is 30 s fast, B’s is right, and C’s is 10 s slow. Which status do all replicas have in the end?',
    exhibit: exhibit.log('Writes to one order, in real time', [
      '12:00:00 via A  status=paid       ok',
      '12:00:10 via B  status=packed     ok',
      '12:00:25 via B  status=shipped    ok',
      '12:00:38 via C  status=delivered  ok',
    ]),
    section: 'Only the difference between the clocks counts',
    hints: ['Work out the timestamp that each write gets.'],
    reason:
      'A write with a timestamp from the future hides later writes until the other clocks have caught up. Each of them still gets “ok”.',
    isScale: true,
    options: [
      answer('paid', '`paid`').right(
        'Its timestamp is 12:00:30, the latest of the four. Three acknowledged writes are lost.',
      ),
      answer('packed', '`packed`').wrong(
        '`packed` gets the right time, but 12:00:10 is earlier than the 12:00:30 that A gave to `paid`.',
      ),
      answer('shipped', '`shipped`').wrong(
        '`shipped` is the last write with a correct timestamp, but the store can’t know which clock is right.',
      ),
      answer('delivered', '`delivered`').wrong(
        '`delivered` is the last write, but C stamps it 12:00:28. That is 2 s before the timestamp of `paid`.',
      ),
    ],
  }),
  ask.transfer('which-clock', 'Choosing the right clock', {
    question:
      'NTP can set the wall clock of any machine forwards or back. `wall()` reads the local wall clock, and `mono()` the local monotonic clock. Which results can be wrong by seconds or more, or even negative?',
    exhibit: exhibit.code('timing.ts', [
      '// start and end in the same process',
      'queryTime = wall() - wallAtStart;',
      'renderTime = mono() - monoAtStart;',
      '',
      '// the job was stamped on another machine',
      'queueTime = wall() - job.wallAtSend;',
      'travelTime = mono() - job.monoAtSend;',
    ]),
    section: 'Measure durations with a monotonic clock',
    hints: ['Can the clock be set between the two readings? Do both readings come from the same clock?'],
    reason: 'A duration is reliable only if both readings come from the same monotonic clock.',
    isMultiple: true,
    options: [
      answer('query', '`queryTime`').right(
        'If the wall clock is set during the query, the result includes that jump.',
      ),
      answer('render', '`renderTime`').wrong(
        'Both readings of `renderTime` come from one clock that is never set.',
      ),
      answer('queue', '`queueTime`').right('The result includes the skew between the two wall clocks.'),
      answer('travel', '`travelTime`').right(
        'Each machine’s monotonic clock began to count at another moment, so the difference means nothing.',
      ),
    ],
  }),
  ask.tune('how-long-apart', 'Time between two writes', variants.withClocks(0, -130), {
    question:
      'B’s clock is 130 ms slow, and you can’t correct it. How soon after “on” may Ann turn the lamp off, so that “off” isn’t lost?',
    section: 'Only the difference between the clocks counts',
    hints: [
      '“Off” needs a timestamp that isn’t earlier than the one of “on”.',
      'B’s clock takes 130 ms away from the timestamp of “off”.',
      'The time between the writes has to make up for those 130 ms.',
    ],
    knobs: ['gap'],
    must: {
      'no acknowledged write is lost': run.satisfies('no write loses to an older one'),
      'Ann waits at most 140 ms': run.counts('gapMs', { atMost: 140 }),
    },
    solution: { gap: 130 },
    nearMisses: [
      tuneNearMiss({ gap: 120 }).because('“Off” gets a timestamp 10 ms before the one of “on”.'),
      tuneNearMiss({ gap: 200 }).because('Nothing is lost, but Ann waits longer than she needs to.'),
    ],
    reason: 'Two clocks can put two writes in order only if the writes are further apart than the clocks.',
  }),
];
