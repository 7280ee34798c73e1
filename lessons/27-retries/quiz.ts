import { ask, numbers, option, run } from '#/author';
import * as world from './worlds';

export const bet = ask.predict('bet', 'Each phone doubles its wait', world.doubling, {
  question:
    'With a fixed wait of 200 ms, the phones need 505 calls, and the last one is back after 1.9 s. Now each phone doubles its wait: 200 ms, 400 ms, 800 ms. What changes?',
  hints: [
    'Phones that are rejected together wait for the same time.',
    'So how many phones call together the next time?',
    'Each time the phones call, the service accepts 11: it works for one, and 10 wait. Longer waits don’t change that.',
  ],
  reason: 'If all phones wait longer, they still come back together. They only come back later.',
  options: [
    option('fewer', 'The phones need fewer calls.', numbers({ calls: { atMost: 400 } }))
      .because(
        'The phones call less often, but still all together. Each time, the service accepts only 11.',
        'M54',
      )
      .rightIf('each phone waits a random time', world.random),
    option('nothing', 'Almost nothing.', numbers({ calls: 505, took: { atMost: 3 } }))
      .because('The number of calls stays the same. But the phones wait much longer between them.', 'M55')
      .rightIf('the wait doesn’t grow', world.fixed),
    option(
      'later',
      'The phones need just as many calls as before, and the last one is back much later.',
      numbers({ calls: 505, took: { atLeast: 10 } }),
    ).because('The same phones call together each time. Only the time between their calls grows.'),
  ],
});

export default [
  ask.predict('down-for-3-s', 'Random waits in an outage', world.downRandom, {
    question:
      'This time the service is down for 3 s, and rejects every call. With a fixed wait of 200 ms, the 100 phones make 2,005 calls. Now each phone waits a random time, from a range that doubles. How many calls do they make?',
    hints: [
      'While the service is down, every call is for nothing.',
      'The range grows: up to 200 ms, 400 ms, 800 ms, and then 1.6 s.',
      'With a fixed wait, a phone calls 15 times in 3 s. Now it calls about five times.',
    ],
    reason: 'The longer a service is down, the less often its clients should call.',
    options: [
      option('same', 'About 2,000', numbers({ calls: { atLeast: 1_800 } }))
        .because('The phones wait longer and longer, so each of them calls less often.', 'M55')
        .rightIf('the phones always wait 200 ms', world.downFixed),
      option('fewer', 'About 750', numbers({ calls: { atLeast: 650, atMost: 850 } })).because(
        'The waits grow, so each phone calls less and less often while the service is down.',
      ),
      option('as-before', 'About 300, as if it had never been down', numbers({ calls: { atMost: 350 } }))
        .because('Each phone calls several times before the service is back.')
        .rightIf('the service is never down', world.random),
    ],
  }),
  ask.tune('more-phones', 'Bringing 120 phones back', world.morePhones, {
    question:
      'Now there are 120 phones. How should they wait, so that the last one is back within 3 s, and they make at most 350 calls?',
    hints: [
      'The service needs at least 1.2 s for 120 phones.',
      'First, avoid that all phones come back together.',
      'Choose random, and then a first wait that spreads the phones over more time.',
    ],
    knobs: ['wait', 'first-wait'],
    must: {
      'the last phone is back within 3 s': run.counts('took', { atMost: 3 }),
      'the phones make at most 350 calls': run.counts('calls', { atMost: 350 }),
    },
    solution: { wait: 'full jitter', 'first-wait': 400 },
    decoys: [
      {
        knobs: { wait: 'fixed', 'first-wait': 200 },
        because: 'The phones are back in time, but they make 715 calls.',
        misconception: 'M55',
      },
      {
        knobs: { wait: 'exponential', 'first-wait': 800 },
        because: 'A longer wait doesn’t spread the phones. They still come back together.',
        misconception: 'M54',
      },
    ],
    reason: 'Random waits spread the calls, so the service always has some work, and never too much.',
  }),
  ask.order('waves', 'How 100 phones retry', world.doubling, {
    question: '100 phones call at once, and each doubles its wait. Put these events in order.',
    hints: [
      'A phone waits only after it has been rejected.',
      'The second time, only the rejected phones call.',
      'The last phone calls ten times.',
    ],
    reason: 'Each wave is 11 phones smaller than the one before, because the service has room for 11.',
    events: [
      { id: 'first', text: '100 phones call.', when: { type: 'sent', kind: 'request', nth: 100 } },
      {
        id: 'rejected',
        text: '89 phones have been rejected.',
        when: { type: 'sent', kind: 'refusal', nth: 89 },
      },
      { id: 'second', text: '89 phones call again.', when: { type: 'sent', kind: 'request', nth: 189 } },
      { id: 'third', text: '78 phones call again.', when: { type: 'sent', kind: 'request', nth: 267 } },
      {
        id: 'last',
        text: 'One phone is left, and calls.',
        when: { type: 'sent', kind: 'request', nth: 505 },
      },
    ],
  }),
];
