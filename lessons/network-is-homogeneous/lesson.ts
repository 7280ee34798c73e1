import {
  answer,
  ask,
  claim,
  defineStory,
  event,
  exhibit,
  ms,
  numbers,
  option,
  run,
  step,
  tuneNearMiss,
} from '#/course/author';
import * as variants from './scenario';

/** A timeout that suits the office network fails on the ferry. */
export const story = defineStory(variants.fixedTimeout, [
  step(
    'The office has its answer',
    { type: 'delivered', kind: 'confirmation', to: 'office' },
    { afterUs: 90 * ms, asks: 'Nothing is broken. Which apps will report a failure?' },
  ).caption('The office has its answer already. A ring shows what is left of the timeout.'),
  step(
    'The ferry reports a failure',
    { type: 'timer fired', node: 'ferry', name: 'wait for order 1' },
    { afterUs: 20 * ms, answers: true },
  ).caption(
    'The ferry’s app gives up just before its confirmation arrives. The pizza is baked, so this is a false alarm.',
  ),
  step('Too late every time', { type: 'delivered', kind: 'confirmation', to: 'ferry', nth: 3 }).caption(
    'A normal answer takes 600 ms on this link, so every order from the ferry “fails”.',
  ),
  step('The kitchen crashes', { type: 'crashed', node: 'kitchen' }, { afterUs: 350 * ms }).caption(
    'Now Sam is really down. An answer to the office is long overdue, but its app goes on waiting.',
  ),
  step(
    'The office notices late',
    { type: 'timer fired', node: 'office', name: 'wait for order 4' },
    { afterUs: 10 * ms },
  ).caption(
    'The office waited 50 times as long as an answer takes. One timeout is too short for the ferry, and too long for the office.',
  ),
]);

export const tasks = [
  {},
  { commands: [{ verb: 'rule', nodes: ['train'] }], numbers: { alarms: [4, 12] } },
  { knobs: { 'timeout-mode': 'adaptive' } },
  { knobs: { 'timeout-mode': 'adaptive' }, commands: [{ verb: 'drop' }] },
];

export const prediction = ask.predict('bet', 'One timeout for three networks', variants.fixedTimeout, {
  question:
    'Nothing is broken. A message takes 5 ms from the office, about 200 ms from the train and 300 ms from the ferry. An app reports a failure if it has no confirmation after 500 ms. Which apps report a failure?',
  section: 'One timeout meets three networks',
  hints: [
    'How long does a confirmation take on each network?',
    'An order has to reach the kitchen, and its confirmation has to come back.',
    'From the ferry, each way takes 300 ms.',
  ],
  reason: 'A timeout that is right in one network is wrong in another.',
  options: [
    option('none', 'None', numbers({ alarms: 0 }))
      .because(
        'From the ferry, an order and its confirmation take 600 ms. Its app gives up after 500 ms.',
        'networks-are-alike',
      )
      .rightIf('the ferry’s network is as fast as the office’s', variants.ferryInPort),
    option('ferry', 'The ferry', numbers({ alarms: 3 })).because(
      'An order from the ferry and its confirmation take 600 ms, and the app gives up after 500 ms.',
    ),
    option('both', 'Train and ferry', numbers({ alarms: 6 }))
      .because('On the train, an answer takes about 400 ms, which is just in time.')
      .rightIf('the timeout is 200 ms', variants.shortTimeout),
  ],
});

export const claims = [
  claim.run(
    'just-above',
    { knobs: { timeout: 610 } },
    {
      text: 'A timeout just above the ferry’s 600 ms causes no false alarm.',
      checks: numbers({ alarms: 0 }),
    },
  ),
];

export const quiz = [
  ask.order('in-order', 'An order from the ferry', variants.fixedTimeout, {
    question:
      'The ferry orders a pizza. Its app times out and reports a failure, although no message is lost. Put the events in an order that can happen.',
    section: 'One timeout meets three networks',
    hints: [
      'Does the app’s timer wait for the kitchen?',
      'The app reports a failure only if it has no confirmation yet.',
      'The confirmation arrives last. The kitchen may send it before or after the timeout.',
    ],
    reason:
      'A timeout says nothing about the kitchen. The app may give up before or after the order is confirmed.',
    events: [
      event('ordered', { type: 'sent', from: 'ferry', kind: 'order' }).label('The order leaves the ferry.'),
      event('confirmed', { type: 'sent', to: 'ferry', kind: 'confirmation' }, ['ordered']).label(
        'The kitchen sends the confirmation.',
      ),
      event('gave-up', { type: 'timer fired', node: 'ferry', name: 'wait for order 1' }, ['ordered']).label(
        'The ferry’s app reports a failure.',
      ),
      event('arrived', { type: 'delivered', to: 'ferry', kind: 'confirmation' }, [
        'confirmed',
        'gave-up',
      ]).label('The confirmation arrives at the ferry.'),
    ],
  }),
  ask.transfer('regional-timeout', 'One timeout for three regions', {
    question:
      'These times are for healthy calls to one service. All callers have a timeout of 200 ms. You want false alarms on at most about 1 call in 1,000 in each region, and to notice real failures soon. Which timeout do you choose?',
    exhibit: exhibit.log('Response times by caller', [
      'caller   share  average    p99.9',
      'local     90 %    10 ms    40 ms',
      'europe     9 %    90 ms   180 ms',
      'asia       1 %   250 ms   700 ms',
    ]),
    section: 'Measure each link',
    hints: [
      'The p99.9 is the time within which 99.9 % of the calls finish. Check each choice for Asia, and for local callers.',
    ],
    reason:
      'Set a timeout from the slow end of each link’s own times, not from an average or from other links.',
    options: [
      answer('own-tail', 'For each region, a little above its p99.9').right(
        'Few healthy calls take longer, and local callers still notice a failure quickly.',
      ),
      answer('own-average', 'For each region, a little above its average').wrong(
        'A timeout just above the average turns the many slower, healthy calls into false alarms.',
      ),
      answer('worst', 'For all regions, a little above Asia’s p99.9').wrong(
        'With Asia’s timeout for all, false alarms are rare, but 90 % of the callers wait over 17 times as long as they need to.',
      ),
      answer('overall', 'For all regions, ten times the overall average').wrong(
        'The overall average is about 20 ms, because most calls are local. Most calls from Asia would still time out.',
      ),
    ],
  }),
  ask.transfer('adaptive-floor', 'Reviewing an adaptive timeout', {
    question:
      'This client reports a failure when a call times out. For an hour, every answer takes almost exactly 2 ms. Then the healthy server pauses once, for 30 ms. What happens?',
    exhibit: exhibit.code('timeout.ts', [
      'function onAnswer(ms) {',
      '  const error = Math.abs(ms - average);',
      '  spread = 0.75 * spread + 0.25 * error;',
      '  average = 0.875 * average + 0.125 * ms;',
      '  timeout = average + 4 * spread;',
      '}',
    ]),
    section: 'A measured timeout is still a guess',
    hints: ['What are `average` and `spread` after an hour of equal answers?'],
    reason: 'A measured timeout knows only the past. Give it a minimum that covers harmless pauses.',
    options: [
      answer('false-alarm', 'It reports a failure after about 2 ms.').right(
        'The spread has shrunk to almost 0, so the timeout is barely above the average. The code needs a minimum.',
      ),
      answer('four-times', 'It reports a failure after about 8 ms.').wrong(
        'The code multiplies the spread by 4, not the average. The spread is almost 0.',
      ),
      answer('adapts', 'It raises the timeout in time, and waits.').wrong(
        'The timeout changes only when an answer arrives. By then, the failure has been reported.',
      ),
      answer('margin', 'It waits, because the margin has grown.').wrong(
        'Equal answers make the margin smaller, not larger.',
      ),
    ],
  }),
  ask.tune('shortest', 'The shortest safe timeout', variants.ferryCloser, {
    question:
      'All apps have to use the same timeout. What is the shortest one that causes no false alarm? The ferry’s messages take 150 ms each way today.',
    section: 'No single timeout suits every link',
    hints: [
      'The slowest answer decides.',
      'From the ferry, an answer takes 300 ms now. Is another network slower?',
      'On the train, an answer can take well over 400 ms.',
    ],
    knobs: ['timeout'],
    must: {
      'there is no false alarm': run.counts('alarms', 0),
      'the office notices the crash within 480 ms': run.counts('detectionMs', { atMost: 480 }),
    },
    solution: { timeout: 480 },
    nearMisses: [
      tuneNearMiss({ timeout: 310 }).because(
        'That suits the ferry today, but the train’s answers take longer.',
      ),
      tuneNearMiss({ timeout: 1000 }).because(
        'There is no false alarm, but the office waits longer than it has to.',
      ),
    ],
    reason: 'One timeout for all has to suit the slowest answer of the slowest network.',
  }),
];
