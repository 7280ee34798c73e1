import { ask, numbers, option, run } from '#/author';
import * as world from './worlds';

export const bet = ask.predict('bet', 'One timeout for four networks', world.halfASecond, {
  question:
    'For the first 9 s, nothing is broken. Each app places 9 orders in that time, and reports a failure if it has no confirmation after 500 ms. How many failures do the four apps report?',
  hints: [
    'How long does a confirmation take on each network?',
    'An order has to reach the kitchen, and its confirmation has to come back.',
    'From the ferry, each way takes 300 ms.',
  ],
  reason: 'A timeout that is right in one network is wrong in another.',
  options: [
    option('none', 'None, because nothing is broken', numbers({ alarms: 0 }))
      .because(
        'From the ferry, an order and its confirmation take 600 ms. Its app gives up after 500 ms.',
        'M36',
      )
      .rightIf('the ferry’s network is as fast as the office’s', world.ferryInPort),
    option('one', 'One: then the ferry’s app knows that its network is slow', numbers({ alarms: 1 }))
      .because('These apps don’t learn. They wait 500 ms each time, and the ferry’s answers take 600 ms.')
      .rightIf('the apps measure their links, and one confirmation gets lost', world.confirmationLost),
    option('nine', 'Nine: one for each order from the ferry', numbers({ alarms: 9 })).because(
      'Each confirmation needs 600 ms to reach the ferry, and the app gives up after 500 ms.',
    ),
  ],
});

export default [
  ask.predict('be-generous', 'A long timeout for every app', world.waits(2000), {
    question:
      'To be safe, you set the timeout to 2 s for everybody. The false alarms stop. Then the kitchen crashes. How long does the office wait before it knows?',
    hints: [
      'What tells the app that something is wrong?',
      'A crashed kitchen sends nothing. The app has only its timeout.',
      'The office’s app waits as long as it was told to.',
    ],
    reason: 'A long timeout costs nothing as long as all is well. You pay for it when something breaks.',
    options: [
      option('soon', 'Hardly longer than usual: its answers take 10 ms', numbers({ noticed: { atMost: 50 } }))
        .because('The app doesn’t know that 10 ms is usual. It waits for the whole 2 s.', 'M37')
        .rightIf('each app measures its link', world.measured),
      option('all', '2 s', numbers({ noticed: 2000 })).because(
        'No answer comes, so the app waits until its timeout is over.',
      ),
    ],
  }),
  ask.order('in-order', 'An order from the ferry', world.halfASecond, {
    question: 'The ferry orders a pizza, and the timeout is 500 ms. In which order do these things happen?',
    hints: [
      'Each way takes 300 ms.',
      'The kitchen has the order after 300 ms. When does the app give up?',
      'The confirmation is back after 600 ms. By then, the app has given up.',
    ],
    reason: 'The pizza was baked before the app reported a failure. The app couldn’t know.',
    events: [
      {
        id: 'ordered',
        text: 'The order leaves the ferry.',
        when: { type: 'sent', from: 'ferry', kind: 'order' },
      },
      {
        id: 'confirmed',
        text: 'The kitchen sends the confirmation.',
        when: { type: 'sent', to: 'ferry', kind: 'confirmation' },
      },
      {
        id: 'gave-up',
        text: 'The ferry’s app reports a failure.',
        when: { type: 'timer fired', node: 'ferry', name: 'wait for order 1' },
      },
      {
        id: 'arrived',
        text: 'The confirmation arrives at the ferry.',
        when: { type: 'delivered', to: 'ferry', kind: 'confirmation' },
      },
    ],
  }),
  ask.tune(
    'shortest',
    'The shortest safe timeout',
    { knobs: { 'ferry-delay': 200, timeout: 300 } },
    {
      question:
        'All apps have to use the same timeout. What is the shortest one that causes no false alarm? The ferry’s messages take 200 ms each way today.',
      hints: [
        'The slowest answer decides.',
        'From the ferry, an answer takes 400 ms now. Is another network slower?',
        'On the train, an answer can take almost 500 ms.',
      ],
      knobs: ['timeout'],
      must: {
        'there is no false alarm': run.counts('alarms', 0),
        'the office notices the crash within 500 ms': run.counts('noticed', { atMost: 500 }),
      },
      solution: { timeout: 500 },
      decoys: [
        {
          knobs: { timeout: 400 },
          because: 'That suits the ferry today, but some of the train’s answers take longer.',
        },
        {
          knobs: { timeout: 1000 },
          because: 'There is no false alarm, but the office waits longer than it has to.',
        },
      ],
      reason: 'One timeout for all has to suit the slowest answer of the slowest network.',
    },
  ),
];
