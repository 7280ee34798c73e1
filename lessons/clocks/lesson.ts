import {
  answer,
  ask,
  claim,
  defineStory,
  exhibit,
  ms,
  option,
  possibility,
  row,
  run,
  step,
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
  { text: 'Watch the story. Where does Ann’s “off” go?' },
  {
    text: 'Drag the hand of A’s clock until it is as slow as B’s. Are two wrong clocks worse than one?',
    answer: 'No: Ann’s “off” wins now, because only the difference between the clocks matters.',
    drags: 'hand',
    knobs: { 'a-clock': [-150, -50] },
    numbers: { discarded: [0, 0] },
  },
  {
    text: 'Only B’s clock is slow again. Pull the link between Ann and B. Can a slower network save her write?',
    answer:
      'Yes, by luck: her write reaches B so late that even B’s slow clock gives it the newer timestamp.',
    drags: 'link',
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
      .because('“Off” comes later, but B’s slow clock gives it the earlier timestamp.')
      .rightIf('B’s clock is right', variants.accurateClocks),
    option('on', 'On at both', expectLamps('on')).because(
      '“On” has the timestamp 420, and “off” only 380, so both replicas keep “on”.',
    ),
    option('apart', 'On at A, off at B', expectLamps('on', 'off'))
      .because('Both replicas follow the same rule, so they agree. They agree on the wrong value.')
      .rightIf(
        'both clocks are right, and the link between A and B is cut',
        variants.partitionAccurateClocks,
        ['b-clock', 'script'],
      ),
  ],
});

export const quiz = [
  ask.predict('fast-clocks', 'Clocks that are fast', variants.bothFast, {
    question:
      'A’s and B’s clocks are both 100 ms fast. Ann turns the lamp on at A, and 60 ms later off at B. The later timestamp wins. What happens to her “off”?',
    section: 'Only the difference between the clocks counts',
    hints: ['Add each clock’s error to the time of its write. Which timestamp is larger?'],
    reason: 'A write is lost if the earlier write’s clock is ahead by more than the time between the writes.',
    pauseBefore: { type: 'delivered', kind: 'write', to: 'B' },
    options: [
      option('kept', 'It is kept, and she hears “done”', expectLamps('off')).because(
        'Both clocks are wrong by the same amount, so the order stays: “off” gets 580, and “on” 520.',
      ),
      option('lost', 'It is lost, but she hears “done”', [
        ...expectLamps('on'),
        run.endsWith('ann-turns-it-off', 'ok'),
      ])
        .because(
          'A wrong clock alone loses nothing. The timestamps are compared only with each other, and B’s 580 beats A’s 520.',
        )
        .rightIf('B’s clock is right', variants.aFast),
      option('refused', 'It is refused, and she gets an error', run.endsWith('ann-turns-it-off', 'failed'))
        .because(
          'B can’t know that its clock is wrong. It keeps the larger timestamp, 580 against 520, and always says “done”.',
        )
        .neverRight('These replicas say “done” even for a write that they throw away.'),
    ],
    twin: {
      difference: 'B’s clock is right',
      variant: variants.aFast,
      question:
        'A’s clock is 100 ms fast, but B’s has been corrected. Ann turns the lamp on at A, and 60 ms later off at B. The later timestamp wins. What happens to her “off”?',
      options: [
        option('kept', 'It is kept, and she hears “done”', expectLamps('off')),
        option('lost', 'It is lost, but she hears “done”', [
          ...expectLamps('on'),
          run.endsWith('ann-turns-it-off', 'ok'),
        ]),
        option('refused', 'It is refused, and she gets an error', run.endsWith('ann-turns-it-off', 'failed')),
      ],
      key: 'lost',
      because:
        'A is 100 ms ahead of B, more than the 60 ms between the writes. “On” gets 520, and “off” only 480.',
    },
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
        'B stamps `packed` with 12:00:10. Another write gets a later timestamp.',
      ),
      answer('shipped', '`shipped`').wrong(
        '`shipped` is the last write with a correct timestamp, but the store can’t know which clock is right.',
      ),
      answer('delivered', '`delivered`').wrong(
        '`delivered` is the last write, but C stamps it 12:00:28. Work out the other timestamps in the same way.',
      ),
    ],
  }),
  ask.possibilities('trusted-durations', 'Choosing the right clock', {
    question:
      '`wall()` reads the local wall clock, which NTP can set forwards or back. `mono()` reads the local monotonic clock, which counts the time since the machine started.',
    section: 'Measure durations with a monotonic clock',
    hints: ['Can the clock be set between the two readings? Do both readings come from the same clock?'],
    reason: 'A duration is reliable only if both readings come from the same monotonic clock.',
    exhibit: exhibit.code('timing.ts', [
      '// start and end in the same process',
      'queryTime = wall() - wallAtStart;',
      'renderTime = mono() - monoAtStart;',
      '',
      '// the job was stamped on another machine',
      'travelTime = mono() - job.monoAtSend;',
    ]),
    items: [
      possibility('query', 'Can `queryTime` be negative?').yes(
        'If the wall clock is set back during the query, the result includes that jump.',
      ),
      possibility('render', 'Can `renderTime` be negative?').no(
        'This monotonic clock only counts up, even when NTP sets the time.',
      ),
      possibility('travel', 'Can `travelTime` be negative?').yes(
        'Each machine’s monotonic clock began to count at another moment, so the difference means nothing.',
      ),
    ],
  }),
];

export const reserve = [
  ask.transfer('merged-logs', 'Two lines from two servers', {
    question:
      'Each server stamps its log with its own wall clock. NTP keeps each clock within 50 ms of the right time. What do these lines tell you about the real order?',
    section: 'Only the difference between the clocks counts',
    hints: ['What is the earliest and the latest real time of each line?'],
    reason:
      'Timestamps from two clocks give the order only if they are further apart than the clocks can be.',
    exhibit: exhibit.log('Logs of two servers, sorted by timestamp', [
      '10:00:00.100 server A  auction closed',
      '10:00:00.170 server B  bid received',
    ]),
    options: [
      answer('sorted', 'The bid was later: its timestamp is larger.').wrong(
        'The two timestamps come from different clocks, and neither clock is exact.',
      ),
      answer('margin', 'The bid was later: 70 ms is more than 50 ms.').wrong(
        '50 ms is the error of one clock. Two clocks are involved.',
      ),
      answer('unknown', 'Either event may have been the later one.').right(
        'If A is 50 ms slow and B is 50 ms fast, the bid came 30 ms before the close. With exact clocks, it came after.',
      ),
      answer('reversed', 'The close was later: B’s clock is fast.').wrong(
        'Nothing in the log says which clock is fast.',
      ),
    ],
  }),
];
