import { answer, ask, claim, exhibit, numbers, option, possibility, run } from '#/course/author';
import * as variants from './scenario';
import { chart } from './timeline';

export const claims = [
  claim.run(
    'overloaded-without',
    { knobs: { ...variants.slow.knobs, breaker: false } },
    {
      text: 'If payments is 5× slower, 13 % of the customers can pay without a breaker.',
      checks: numbers({ share: 13 }),
    },
  ),
  claim.run(
    'slower-without',
    { knobs: { ...variants.slower.knobs, breaker: false } },
    {
      text: 'If payments is 6× slower, 7 % of the customers can pay without a breaker.',
      checks: numbers({ share: 7 }),
    },
  ),
];

export const quiz = [
  ask.predict('bet', 'A breaker on a bad link', variants.flaky, {
    situation:
      'Payments works, but 40 % of requests get lost, so about 60 % of customers can pay. You add a breaker that opens for 1 s if 5 of the last 10 calls fail.',
    question: 'How many can pay now?',
    section: 'A breaker bets that the next call will fail too',
    hints: ['On average, too few calls fail to open the breaker. Is every group of 10 calls average?'],
    reason:
      'A breaker bets that the next call would fail too. If calls fail only sometimes, it does best by staying closed.',
    pauseBefore: { type: 'sent', kind: 'request', nth: 10 },
    chart,
    isScale: true,
    options: [
      option('more', 'More than 70 %', numbers({ share: { atLeast: 70 } }))
        .because(
          'A breaker can’t bring back a lost request. It only stops calls, good ones too, whenever chance takes it to its threshold.',
        )
        .rightIf('only 10 % of the requests get lost', variants.slightlyFlaky),
      option('same', 'About 60 %', numbers({ share: { atLeast: 60, atMost: 69 } }))
        .because(
          '5 failures in 10 often happen by chance. Then the breaker opens, and stops the good calls too.',
        )
        .rightIf('the breaker opens only after 9 failures', variants.flakyTolerant),
      option('fewer', 'Fewer than 40 %', numbers({ share: { atMost: 40 } })).because(
        'Only 34 % can pay. The breaker keeps opening, and then it stops the good calls too.',
      ),
    ],
    twin: {
      difference: 'fewer requests get lost, and the breaker opens sooner',
      variant: variants.flakyStrict,
      changes: ['lost', 'failures'],
      situation:
        'Payments works, but 2 in 10 requests get lost. You add a breaker that opens for 1 s if 3 of the last 10 calls fail.',
      question: 'How many customers can pay now?',
      isScale: true,
      options: [
        option('tenth', '9 in 10, or more', numbers({ share: { atLeast: 90 } })),
        option('fifth', 'Still 8 in 10', numbers({ share: { atLeast: 75, atMost: 85 } })),
        option('half', 'About 5 in 10', numbers({ share: { atLeast: 45, atMost: 55 } })),
        option('nearly-all', '1 in 10, or fewer', numbers({ share: { atMost: 10 } })),
      ],
      key: 'half',
      because:
        'The average is under the threshold, but 3 failures in 10 often happen by chance. Each time, the breaker stops good calls too.',
    },
  }),
  ask.possibilities('fallback-charge', 'Reviewing a payment fallback', {
    replaces: ['double-charge'],
    question:
      '`BreakerOpen` means that the breaker stopped the call. The two providers know nothing of each other.',
    section: 'A circuit breaker remembers the failures',
    hints: ['For each error, ask whether a request has left your server.'],
    reason:
      'An open breaker sends nothing, so you know that the call had no effect. After a timeout, you don’t know.',
    exhibit: exhibit.code('pay.ts', [
      'try {',
      '  await breaker.run(() =>',
      '    main.charge(order));',
      '} catch (error) {',
      '  if (error instanceof BreakerOpen ||',
      '      error instanceof Timeout) {',
      '    await backup.charge(order);',
      '  } else throw error;',
      '}',
    ]),
    items: [
      possibility('open', 'An order is tried once, and gets `BreakerOpen`. Can it be charged twice?').no(
        'The open breaker sent nothing to the main provider, so only the backup charges the card.',
      ),
      possibility('timeout', 'An order is tried once, and gets `Timeout`. Can it be charged twice?').yes(
        'The main provider may have charged the card without replying in time. Then the backup charges it again.',
      ),
      possibility(
        'rerun',
        'The shop crashes during a try. The retry gets `BreakerOpen`. Can it charge twice?',
      ).yes('The breaker stopped only the second try. The first may have charged the card before the crash.'),
    ],
  }),
  ask.breakingPoint('short-outage', 'A breaker and a short outage', variants.withShortOutage, {
    situation:
      'A shop calls Payments 10 times per second, with a timeout of 1 s. If 5 of the last 10 calls fail, its breaker opens for 60 s. Payments crashes, and restarts. Calls during that outage get no reply.',
    question: 'What is the shortest outage that stops all sales for a minute?',
    chart,
    section: 'A circuit breaker remembers the failures',
    hints: ['How many calls are lost in the outage? Does the restart save them?'],
    reason:
      'An outage of 0.5 s loses 5 calls. They time out when Payments is already back, and the breaker then stops calls that would have worked.',
    label: 'Outage',
    unit: 's',
    from: 0.1,
    to: 1.5,
    step: 0.1,
    key: 0.5,
    mistakes: { 'must outlast the timeout': 1, 'adds the timeout': 1.5 },
    formerlyRight: [0.4, 0.6],
    safe: {
      text: 'The breaker stays closed',
      checks: [run.counts('failed at once', 0), run.measures('goodput', [5, 7], { atLeast: 9 })],
      because: 'That outage loses fewer than 5 calls, so the breaker stays closed.',
    },
    broken: {
      text: 'The breaker opens, and sales stop',
      checks: [run.measures('goodput', [5, 7], { atMost: 0 })],
      because:
        'Less is enough. The outage needn’t outlast the timeout: a lost call times out even if Payments is back by then.',
    },
  }),
  ask.transfer('breaker-scope', 'One breaker for three regions', {
    situation:
      'Calls are spread evenly over three independent regional endpoints. One endpoint fails completely, and the other two are healthy.',
    question: 'Which change stops the calls to the dead endpoint, and keeps the other calls working?',
    exhibit: exhibit.config('shipping-client.yaml', [
      'endpoints: [eu, us, asia]',
      '# each call needs its own region',
      'breaker:',
      '  scope: all_endpoints',
      '  window: 100 calls',
      '  open_at: 25% failed',
      '  open_for: 5s',
    ]),
    section: 'A breaker bets that the next call will fail too',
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
  ask.predict('busy-service', 'A breaker and a busy service', variants.slow, {
    situation:
      'Payments can handle 16 calls per second, and gets 20. Only the first 13 % of customers can pay, before its queue gets too long. You add a breaker that opens for 1 s at a time.',
    question: 'How many can pay now?',
    section: 'A breaker bets that the next call will fail too',
    hints: ['Does the queue grow until calls fail? What happens to it while a breaker is open?'],
    reason:
      'A breaker takes load away only after calls fail. That helps an overloaded service, but doesn’t make it faster.',
    pauseBefore: { type: 'sent', kind: 'request', nth: 10 },
    chart,
    isScale: true,
    options: [
      option('hardly', 'About as few as before', numbers({ share: { atMost: 19 } }))
        .because(
          'Calls failed only because the queue kept growing. While the breaker was open, it emptied, so the next calls were fast.',
        )
        .rightIf('the breaker stays open for 5 s each time', variants.slowOpenLong),
      option('some', 'More, but far from all', numbers({ share: { atLeast: 20, atMost: 80 } })).because(
        '34 % got a receipt. Each time the breaker opened, the queue emptied, and calls were fast again for a while.',
      ),
      option('most', 'Nearly all', numbers({ share: { atLeast: 81 } }))
        .because(
          'Payments still gets more than it can handle. Each time the breaker closes, the queue grows until calls fail again.',
        )
        .rightIf('Payments can handle 27 calls per second', variants.slightlySlow),
    ],
    twin: {
      difference: 'Payments is even slower',
      variant: variants.slower,
      situation:
        'Payments can handle 13 calls per second, and gets 20, so its queue grows and only 7 % of customers can pay. You add a breaker that opens for 1 s if 5 of 10 calls fail.',
      question: 'How many can pay now?',
      isScale: true,
      options: [
        option('unchanged', 'As few as before, or fewer', numbers({ share: { atMost: 7 } })),
        option('many', 'More, but under half', numbers({ share: { atLeast: 8, atMost: 49 } })),
        option('excess', 'All that it can handle: 13 in 20', numbers({ share: { atLeast: 55, atMost: 75 } })),
        option('rare', 'Nearly all', numbers({ share: { atLeast: 85 } })),
      ],
      key: 'many',
      because:
        'Each pause empties the queue, so some calls succeed. But the queue soon grows again, and every call during a pause fails too.',
    },
  }),
];

export const finalQuestion = ask.transfer('one-bad-customer', 'One customer’s broken import', {
  situation:
    'All customers share one breaker in front of a healthy address service. It counts every reply except 200 as a failure, and opens for 30 s if half of the last 100 calls fail. One customer starts a long import.',
  question: 'What happens to the other customers’ calls?',
  exhibit: exhibit.log('Calls per second, as the import starts', [
    'caller      calls  reply',
    'the import     90  400 invalid postcode',
    'all others     10  200 ok',
  ]),
  section: 'A breaker bets that the next call will fail too',
  hints: [
    'What share of all calls does the breaker count as failed? Which calls does it stop when it is open?',
  ],
  reason:
    'A breaker stops all calls that share it. Count only the errors that show that the service is in trouble.',
  options: [
    answer('healthy', 'They work, because the service is healthy.').wrong(
      'The breaker can’t see the service’s health. It only counts the replies.',
    ),
    answer('own', 'They work, because only the import is stopped.').wrong(
      'That would take a separate breaker for each customer.',
    ),
    answer('stopped', 'Most fail at once, without being sent.').right(
      '90 % of the calls count as failed, so the breaker opens for all customers. Most probes come from the import, and open it again.',
    ),
    answer('slow', 'Most wait for their timeout, and then fail.').wrong(
      'The service answers every call that it gets, and an open breaker makes no call wait.',
    ),
  ],
});
