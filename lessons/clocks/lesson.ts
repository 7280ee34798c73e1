import { answer, ask, claim, exhibit, listSteps, option, possibility, run } from '#/course/author';
import * as variants from './scenario';

const expectLamps = (value: string) => [run.hasFacts({ storedValues: [value, value] })];
const expectNoWriteLost = run.satisfies('no write loses to an older one');

export const claims = [
  ...[
    { variant: variants.withGap(variants.accurateClocks, 60), keptFrom: -60 },
    { variant: variants.withGap(variants.accurateClocks, 250), keptFrom: -250 },
    { variant: variants.aFast, keptFrom: 40 },
  ].flatMap(({ variant, keptFrom }, i) => [
    claim.sweep(`skew-beyond-gap-${i}`, {
      text: '“Off” is lost if B’s clock lags A’s by more than the time between the two writes.',
      variant,
      knobs: { 'b-clock': listSteps(-300, keptFrom, 10) },
      checks: [run.violates('no write loses to an older one')],
    }),
    claim.sweep(`skew-within-gap-${i}`, {
      text: '“Off” is kept if B’s clock lags A’s by no more than that.',
      variant,
      knobs: { 'b-clock': listSteps(keptFrom, 301, 10) },
      checks: [expectNoWriteLost],
    }),
  ]),
  claim.sweep('one-clock', {
    text: 'If both writes go to A, “off” is kept, however wrong the clocks are.',
    variant: variants.oneReplica,
    knobs: { 'a-clock': [-300, 0, 300], 'b-clock': [-300, -100, 0, 300] },
    checks: [expectNoWriteLost, ...expectLamps('off')],
  }),
];

const expectLost = (count: number) => run.counts('discarded', count);
const twoRounds = (a: number, b: number) => variants.withRounds(variants.withClocks(a, b), [150, 60]);

export const quiz = [
  ask.predict('two-wrong-clocks', 'Two wrong clocks', twoRounds(300, 200), {
    replaces: ['fast-clocks'],
    situation:
      'Replica A’s clock is 300 ms fast, and B’s 200 ms fast. Twice, Ann writes “on” at A and then “off” at B: first 150 ms apart, then 60 ms apart. The later timestamp wins.',
    question: 'Which “off” is lost?',
    section: 'What counts is how far apart the clocks are',
    hints: ['How far apart are the two clocks? Compare that with the time between “on” and “off”.'],
    reason: 'A write at the slower clock is lost if the skew is larger than the time between the writes.',
    pauseBefore: { type: 'delivered', kind: 'write', to: 'A' },
    options: [
      option('neither', 'Neither of them', expectLost(0))
        .because(
          'Both clocks are fast, but B’s is 100 ms slower than A’s. The second wait, 60 ms, is shorter than that skew.',
        )
        .rightIf('both clocks are 300 ms fast', twoRounds(300, 300)),
      option('first', 'Only the first', [expectLost(1), ...expectLamps('off')])
        .because(
          'The longer wait is the safer one: 150 ms is more than the skew of 100 ms, and 60 ms is less.',
        )
        .neverRight('A skew that is larger than 150 ms is also larger than 60 ms.'),
      option('second', 'Only the second', [expectLost(1), ...expectLamps('on')]).because(
        'The skew is 100 ms. That is less than the first wait of 150 ms, but more than the second of 60 ms.',
      ),
      option('both', 'Both of them', expectLost(2))
        .because(
          'The clocks are only 100 ms apart, so the first “off” won after its wait of 150 ms. The picture ends with the second, which lost.',
        )
        .rightIf('B’s clock is right', twoRounds(300, 0)),
    ],
    twin: {
      difference: 'both clocks are slow, and Ann tries three times',
      variant: variants.withRounds(variants.withClocks(-200, -300), [180, 80, 60]),
      changes: ['a-clock', 'b-clock', 'workload'],
      situation:
        'Replica A’s clock is 200 ms slow, and B’s 300 ms slow. Three times, Ann writes “on” at A and then “off” at B: 180, 80 and 60 ms apart. The later timestamp wins.',
      question: 'How often is “off” lost?',
      isScale: true,
      options: [
        option('never', 'Never', expectLost(0)),
        option('once', 'Once', expectLost(1)),
        option('twice', 'Twice', expectLost(2)),
        option('always', 'Three times', expectLost(3)),
      ],
      key: 'twice',
      because: 'B’s clock is 100 ms slower than A’s. Only the wait of 180 ms is longer than that.',
    },
  }),
  ask.possibilities('negative-durations', 'Choosing the right clock', {
    replaces: ['trusted-durations'],
    question:
      '`wall()` reads the local wall clock, which NTP can set forwards or back. `mono()` reads the local monotonic clock, which counts the time since the machine started.',
    section: 'Measure durations with a monotonic clock',
    hints: ['Can the clock be set between the two readings? Do both readings come from the same clock?'],
    reason: 'A duration is reliable only if both readings come from the same monotonic clock.',
    exhibit: exhibit.code('timing.ts', [
      '// start and end in the same process',
      'renderTime = mono() - monoAtStart;',
      'queryTime = wall() - wallAtStart;',
      '',
      '// the job was stamped on another machine',
      'travelTime = mono() - job.monoAtSend;',
    ]),
    items: [
      possibility('render', 'Can `renderTime` be negative?').no(
        'Both readings come from a clock that only counts up.',
      ),
      possibility('query', 'Can `queryTime` be negative?').yes(
        'If the wall clock is set back during the query, the result includes that jump.',
      ),
      possibility('travel', 'Can `travelTime` be negative?').yes(
        'Each machine’s monotonic clock began to count at another moment, so the difference means nothing.',
      ),
    ],
  }),
  ask.transfer('fast-node', 'Writes after a fast clock', {
    situation:
      'The store keeps the write with the latest timestamp. Each server stamps writes with its own clock. Server A’s clock is 30 s fast, B’s is right, and C’s is 10 s slow.',
    question: 'Which status do all replicas have in the end?',
    exhibit: exhibit.log('Writes to one row, with their real times', [
      '12:00:00 via A  status=paid       ok',
      '12:00:10 via B  status=packed     ok',
      '12:00:25 via B  status=shipped    ok',
      '12:00:38 via C  status=delivered  ok',
    ]),
    section: 'What counts is how far apart the clocks are',
    hints: ['Work out the timestamp that each write gets.'],
    reason:
      'A write with a timestamp from the future beats other servers’ writes until their clocks catch up. Those writes get “ok”, but are lost.',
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
  ask.breakingPoint(
    'slow-enough',
    'One fast clock, one slow',
    (slowMs) => variants.withGap(variants.withClocks(60, -slowMs), 170),
    {
      situation:
        'Replica A’s clock is 60 ms fast. Ann writes “on” at A, and 170 ms later “off” at B. The later timestamp wins.',
      question: 'How slow must B’s clock be for “off” to be lost?',
      section: 'What counts is how far apart the clocks are',
      hints: ['How far apart must the two clocks be? How far apart are they if B’s clock is right?'],
      reason:
        '“Off” is lost once the skew is more than the 170 ms between the writes. That takes a clock at B that is over 170 − 60 = 110 ms slow.',
      label: 'B’s clock is slow by',
      unit: 'ms',
      from: 0,
      to: 300,
      step: 20,
      key: 120,
      mistakes: { 'forgets the fast clock': 170, 'adds the fast clock': 230 },
      formerlyRight: [100, 140],
      safe: {
        text: 'The lamp ends up off',
        checks: expectLamps('off'),
        because: 'Then the clocks are less than 170 ms apart, so “off” still has the later timestamp.',
      },
      broken: {
        text: '“Off” is thrown away',
        checks: expectLamps('on'),
        because: 'A smaller error is enough, because the errors of a fast clock and a slow clock add up.',
      },
    },
  ),
  ask.transfer('merged-logs', 'Two lines from two servers', {
    situation:
      'Each server stamps its log with its own wall clock. NTP keeps each clock within 50 ms of the right time.',
    question: 'What do these lines tell you about the real order?',
    section: 'What counts is how far apart the clocks are',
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
  ask.transfer('time-server', 'Asking a time server', {
    situation: 'You ask a time server for the time. A message takes at least 15 ms in each direction.',
    question: 'What can the server’s clock read at the moment when its answer arrives?',
    exhibit: exhibit.log('Your log, timed with a monotonic clock', [
      ' 0 ms  sent: what time is it?',
      '40 ms  received: it is 1,000 ms',
    ]),
    section: 'Better clocks only make the loss rarer',
    hints: [
      'The server read its clock when it answered. How short, and how long, can the way back have been?',
    ],
    reason:
      'Cristian’s method picks the middle. Its error is at most half the round trip, minus the shortest delay: 20 − 15 = 5 ms.',
    options: [
      answer('half', 'Exactly 1,020 ms').wrong(
        '1,020 ms is the best guess, but the two directions needn’t take equally long.',
      ),
      answer('both', 'From 1,015 to 1,025 ms').right(
        'The answer took at least 15 ms. So did your request, which leaves at most 25 ms for the answer.',
      ),
      answer('reply', 'From 1,015 to 1,040 ms').wrong(
        'The answer can’t have taken all 40 ms, because your request needed some of that time.',
      ),
      answer('trip', 'From 1,030 to 1,040 ms').wrong(
        'That counts both directions. The server read its clock after your request had arrived.',
      ),
    ],
  }),
];

export const finalQuestion = ask.transfer('three-error-bounds', 'Three servers, three clocks', {
  situation:
    'Each server stamps its log with its own wall clock, and reports the most that this clock can be wrong.',
  question: 'Which order do the timestamps prove?',
  exhibit: exhibit.log('Three logs, sorted by timestamp', [
    '09:00:00.100 ±10 ms  auth   key revoked',
    '09:00:00.130 ±25 ms  files  report downloaded',
    '09:00:00.165 ±40 ms  mail   report sent',
  ]),
  section: 'What counts is how far apart the clocks are',
  hints: ['Write down the earliest and the latest real time of each line. Which ranges overlap?'],
  reason:
    'Two timestamps prove an order only if they differ by more than the errors of both clocks together.',
  options: [
    answer('revoke-download', 'Only that the key was revoked before the download.').wrong(
      '30 ms is more than either clock’s error. But one clock can be slow while the other is fast.',
    ),
    answer('revoke-mail', 'Only that the key was revoked before the mail.').right(
      'These lines are 65 ms apart, and their clocks at most 10 + 40 ms. The other pairs are too close.',
    ),
    answer('all', 'The order of all three events, as it is listed.').wrong(
      'Sorting compares the numbers, but each number comes from another clock, with its own error.',
    ),
    answer('none', 'No order, because all three clocks differ.').wrong(
      'Different clocks can prove an order, if you know how far apart they can be.',
    ),
  ],
});
