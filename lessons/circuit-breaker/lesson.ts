import { answer, ask, claim, defineStory, exhibit, numbers, option, run, step } from '#/course/author';
import * as variants from './scenario';

/** Without a breaker, every customer waits for a service that is dead. */
export const story = defineStory(variants.withoutBreaker, [
  step(
    'Payments crashes',
    { type: 'crashed', node: 'payments' },
    { asks: 'How many will wait 0.5 s for an error?' },
  ).caption('Payments crashes, and will be down for 5 s. In that time, 100 customers will come.'),
  step(
    'The first timeouts',
    { type: 'timer fired', node: 'shop', name: 'timeout of call 60' },
    { afterUs: 250_000 },
  ).caption(
    'A dead machine sends nothing, not even an error. The first customers have waited 0.5 s, and more are waiting.',
  ),
  step('The shop keeps calling', { type: 'timer fired', node: 'shop', name: 'timeout of call 110' }).caption(
    'Over 50 calls in a row have failed. The shop doesn’t remember that, so it sends the next call and waits again.',
  ),
  step(
    '100 customers have waited',
    { type: 'restarted', node: 'payments' },
    { afterUs: 700_000, answers: true },
  ).caption('Payments is back. 100 customers waited for an error that the shop could have predicted.'),
]);

export const tasks = [
  {},
  { knobs: { breaker: true }, numbers: { 'failed at once': [1, 1000] } },
  {
    knobs: { breaker: true, down: 0 },
    commands: [{ verb: 'rule' }],
    numbers: { 'failed at once': [1, 1000] },
  },
];

export const prediction = ask.predict('who-waits', 'Calls to a dead service', variants.withoutBreaker, {
  question:
    'Payments is dead for 5 s, and 20 customers come per second. Each call has a timeout of 0.5 s. How many customers wait that long for their error?',
  section: 'Every call finds out the hard way',
  isScale: true,
  hints: ['What does the shop hear from a dead service?', 'Does a call know how the call before it ended?'],
  reason: 'A timeout limits the wait of one call. It teaches the next call nothing.',
  options: [
    option('none', 'None', numbers({ 'failed after a wait': 0 }))
      .because('A dead machine can’t send an error. The shop finds out only when its timeout ends.')
      .rightIf('payments runs, and rejects every call', variants.rejecting),
    option('few', 'The first 10 or 20', numbers({ 'failed after a wait': { atLeast: 10, atMost: 20 } }))
      .because('This shop doesn’t remember failures, so each call waits for its own timeout.')
      .rightIf('the shop has a circuit breaker', variants.withBreaker),
    option('all', 'All 100', numbers({ 'failed after a wait': 100 })).because(
      'Each call is sent as if the calls before it had never failed.',
    ),
  ],
});

export const claims = [
  claim.run(
    'overloaded-without',
    { knobs: { ...variants.slow.knobs, breaker: false } },
    {
      text: 'If payments is 5× slower, 13 % of the customers can pay without a breaker.',
      checks: numbers({ share: 13 }),
    },
  ),
];

export const quiz = [
  ask.predict('bet', 'A breaker on a bad link', variants.flaky, {
    question:
      'Payments works, but 40 % of the shop’s requests get lost. Without a breaker, 61 % of the customers can pay. How many can pay if the breaker is on?',
    section: 'A service that sometimes fails isn’t dead',
    isScale: true,
    hints: [
      'The breaker opens if 5 of the last 10 calls have failed.',
      'On average, 4 of 10 calls fail here. How often will it be 5?',
      'While the breaker is open, nobody can pay, not even those whose request would have arrived.',
    ],
    reason:
      'A breaker bets that the next call would fail too. If a service fails only sometimes, that bet is often wrong.',
    options: [
      option('more', 'More than 70 %', numbers({ share: { atLeast: 70 } }))
        .because(
          'A breaker only stops calls. It can’t bring back a request that got lost.',
          'breaker-always-helps',
        )
        .rightIf('only 10 % of the requests get lost', variants.slightlyFlaky),
      option('same', 'About 61 %', numbers({ share: { atLeast: 60, atMost: 69 } }))
        .because(
          'The breaker can’t know which calls would fail. While it is open, it stops all of them.',
          'breaker-blocks-only-failures',
        )
        .rightIf('the breaker opens only after 9 failures', variants.flakyTolerant),
      option('fewer', 'Fewer than 40 %', numbers({ share: { atMost: 40 } })).because(
        'Only 34 % can pay. The breaker keeps opening, and then it stops the good calls too.',
      ),
    ],
  }),
  ask.predict('overloaded', 'A breaker and an overloaded service', variants.slow, {
    question:
      'Now payments is 5× slower. It can handle 16 calls per second and gets 20. Without a breaker, only 13 % of the customers can pay in time. How many can pay if the breaker is on?',
    section: 'A service that sometimes fails isn’t dead',
    hints: [
      'Why do calls fail here? Think of the queue.',
      'What happens to that queue while the breaker is open?',
      'An open breaker gives payments time to empty its queue. Then the next calls are fast again, for a while.',
    ],
    reason: 'A breaker helps an overloaded service because it takes load away. It doesn’t make it faster.',
    options: [
      option('everybody', 'More than 95 %', numbers({ share: { atLeast: 95 } }))
        .because(
          'Payments still can’t handle 20 calls per second. The breaker stops the others.',
          'breaker-or-queue-cures-overload',
        )
        .rightIf('payments is only 3× slower', variants.slightlySlow),
      option('hardly', 'Less than 20 %', numbers({ share: { atMost: 20 } }))
        .because('While the breaker is open, the queue empties. After that, many calls are fast enough.')
        .rightIf('the breaker stays open for 5 s each time', variants.slowOpenLong),
      option('a-third', 'About 35 %', numbers({ share: { atLeast: 25, atMost: 50 } })).because(
        '34 % can pay. The breaker takes load away, and the queue gets a chance to empty.',
      ),
    ],
  }),
  ask.predict('short-outage', 'A breaker after a short outage', variants.openLongerThanOutage, {
    question:
      'Payments is down for only 1 s, from 3 s to 4 s. The breaker stays open for 5 s before it tries again. What happens between 5 s and 8 s?',
    section: 'The price: the shop recovers later',
    hints: [
      'When does the breaker open?',
      'How does the shop find out that payments is back?',
      'The breaker opens at about 3.5 s. It lets the next call through 5 s later.',
    ],
    reason: 'A breaker that stays open for long turns a short outage into a long one.',
    options: [
      option('works', 'Most customers can pay.', [run.measures('goodput', [5, 8], { atLeast: 15 })])
        .because('Payments is back, but the shop doesn’t ask. The breaker is still open.')
        .rightIf('the breaker tries again after 0.5 s', variants.openBriefly),
      option('nobody', 'No customer can pay.', [run.measures('goodput', [5, 8], { atMost: 0 })]).because(
        'The breaker opened at about 3.5 s, so the next call goes through at about 8.5 s.',
      ),
    ],
  }),
  ask.transfer('breaker-scope', 'One breaker for three regions', {
    question:
      'Calls are spread evenly over three independent regional endpoints. One endpoint fails completely, and the other two are healthy. Which change stops the calls to the dead endpoint, and keeps the other calls working?',
    exhibit: exhibit.config('shipping-client.yaml', [
      'endpoints: [eu, us, asia]',
      '# each call needs its own region',
      'breaker:',
      '  scope: all_endpoints',
      '  window: 100 calls',
      '  open_at: 25% failed',
      '  open_for: 5s',
    ]),
    section: 'A service that sometimes fails isn’t dead',
    hints: ['What share of all calls fails? Which calls does the open breaker stop?'],
    reason:
      'A breaker stops good calls together with bad ones. Give each part that fails separately a breaker of its own.',
    options: [
      answer('per-endpoint', 'Keep a separate breaker for each endpoint.').right(
        'The dead endpoint’s breaker sees only failures and opens. The other two stay closed.',
      ),
      answer('threshold', 'Open only at 80 % failed calls.').wrong(
        'Only a third of the calls fail, so at 80 % the breaker stays closed. Calls to the dead endpoint go on.',
      ),
      answer('window', 'Count 1,000 calls instead of 100.').wrong(
        'A third of 1,000 calls is still above 25 %. The breaker opens for all regions.',
      ),
      answer('shorter', 'Stay open for 1 s instead of 5 s.').wrong(
        'With 1 s, the breaker closes sooner, and then opens again. Each time, it stops the healthy regions too.',
      ),
    ],
  }),
  ask.transfer('breaker-fallback', 'Reviewing a payment fallback', {
    question:
      '`BreakerOpen` means that the breaker stopped the call. The two providers know nothing of each other, and the code doesn’t retry. When can this code charge a customer twice?',
    exhibit: exhibit.code('pay.ts', [
      'try {',
      '  await breaker.run(() => main.charge(order));',
      '} catch (error) {',
      '  if (error instanceof BreakerOpen ||',
      '      error instanceof Timeout) {',
      '    await backup.charge(order);',
      '  } else throw error;',
      '}',
    ]),
    section: 'A breaker remembers that calls have failed',
    hints: ['For each error, ask whether a request has left your server.'],
    reason:
      'An open breaker sends nothing, so you know that the call had no effect. After a timeout, you don’t know.',
    options: [
      answer('open', 'Only after `BreakerOpen`').wrong(
        'The open breaker sent nothing to the main provider, so only the backup charges the card.',
      ),
      answer('timeout', 'Only after `Timeout`').right(
        'The main provider may have charged the card without replying in time. Then the backup charges it again.',
      ),
      answer('either', 'After either error').wrong(
        'The two errors differ. A call that the breaker stopped never reached the main provider.',
      ),
      answer('neither', 'After neither error').wrong(
        'A timeout doesn’t mean that the charge failed. Only the reply may be missing.',
        'no-reply-means-not-run',
      ),
    ],
  }),
];
