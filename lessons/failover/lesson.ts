import { answer, ask, claim, exhibit, numbers, option, run } from '#/course/author';
import * as variants from './scenario';

export const claims = [
  claim.run('short-outage', variants.returnsBeforeFailover, {
    text: 'If A is back after 200 ms, there is no failover, and no order is lost.',
    checks: [run.counts('failovers', 0), run.hasStatus('ok')],
  }),
  claim.sweep('one-is-enough', {
    text: 'If A waits for one replica and the most up-to-date replica is promoted, A’s crash loses no confirmed order.',
    variant: variants.waitsForOne,
    knobs: { lag: [0, 100, 200, 300, 600], rate: [10, 50] },
    checks: [...numbers({ lost: 0, failovers: 1 }), run.hasStatus('ok')],
  }),
  claim.run('blocked-failover', variants.failoverBlocked, {
    text: 'If a failover needs both replicas and B is down too, no replica is promoted.',
    checks: numbers({ failovers: 0, erased: 0 }),
  }),
];

const busyShop = { rate: 50, lag: 200 };
const confirmationsFromB = { type: 'sent', from: 'B', kind: 'saved' } as const;
const restartOfA = { type: 'restarted', node: 'A' } as const;

export const quiz = [
  ask.predict(
    'how-many',
    'A busier shop',
    { knobs: busyShop },
    {
      situation:
        'The shop takes 50 orders per second, and A waits for no replica. B lags by 200 ms, and C by 400 ms. Then A crashes, and the most up-to-date replica takes over.',
      question: 'How many confirmed orders are lost?',
      // At the crash, the stage also counts the copies in flight as “only on A”.
      pauseBefore: { type: 'delivered', to: 'A' },
      section: 'A failover loses what wasn’t copied yet',
      isScale: true,
      hints: ['Which replica takes over?', 'Count the orders that A confirms during that replica’s lag.'],
      reason: 'A failover loses the write rate × the lag of the promoted replica.',
      options: [
        option('ten', '10 orders', numbers({ lost: 10 })).because(
          'B takes over, and lacks the last 0.2 s. At 50 orders per second, that is 10 orders. Another 4 were already on their way, and still reach B.',
        ),
        option('twenty', '20 orders', numbers({ lost: 20 }))
          .because('B takes over, so only its lag counts: 0.2 s at 50 orders per second.')
          .rightIf('C is promoted', { knobs: { ...busyShop, promote: 'last listed' } }),
        option('thirty', '30 orders', numbers({ lost: 30 }))
          .because('The lags don’t add up. Only the new primary’s lag counts: 0.2 s at 50 orders per second.')
          .rightIf('B lags by 600 ms', { knobs: { ...busyShop, lag: 600 } }),
      ],
      twin: {
        difference: 'fewer orders, and longer lags',
        variant: { knobs: { rate: 20, lag: 400 } },
        changes: ['lag', 'rate'],
        situation:
          'The shop takes 20 orders per second, and A waits for no replica. B lags by 400 ms, and C by 800 ms. Then A crashes, and the most up-to-date replica takes over.',
        question: 'How many confirmed orders are lost?',
        isScale: true,
        options: [8, 12, 16, 24].map((lost) => option(`lost-${lost}`, `${lost} orders`, numbers({ lost }))),
        key: 'lost-8',
        because:
          'B takes over, so only its lag counts. At 20 orders per second, 0.4 s is 8 orders. Copies already on their way still reach B.',
      },
    },
  ),
  ask.predict('wait-for-both', 'Waiting for two replicas', variants.waitsForBoth, {
    situation:
      'There are three databases, and the primary always waits for two replicas. Database A crashes and stays down. B takes over, and C is running.',
    question: 'What do the customers notice?',
    pauseBefore: { type: 'crashed' },
    section: 'Ask every replica that could have the only copy',
    hints: ['How many replicas does B have?'],
    reason: 'To keep accepting writes after a failure, you need more replicas than you wait for.',
    options: [
      option('stuck', 'New orders get no confirmation.', [
        run.counts('lost', 0),
        run.has(confirmationsFromB, 0),
      ]).because(
        'B waits for two replicas, and only C is left. The earlier orders are safe, but the shop can’t sell anything.',
      ),
      option('pause', 'Orders pause, and then continue.', [
        run.counts('lost', 0),
        run.has(confirmationsFromB),
      ])
        .because('B can’t confirm an order until a second replica has stored it, and A is down.')
        .rightIf('the primary waits for one replica', { knobs: { wait: 1, lag: 100 } }),
      option('lost', 'Some confirmed orders are gone.', numbers({ lost: { atLeast: 1 } }))
        .because(
          'Database A confirmed an order only when both replicas had it, so B has every confirmed order.',
        )
        .rightIf('the primary waits for no replica', { knobs: { wait: 0, lag: 100 } }),
    ],
    twin: {
      difference: 'database A comes back as a replica after 2 s',
      variant: variants.waitsForBothUntilRestart,
      situation:
        'There are three databases, and the primary always waits for two replicas. Database A crashes, and B soon takes over. After 2 s, A comes back as a replica.',
      question: 'What do the customers notice?',
      options: [
        option('after-failover', 'Confirmations resume once B takes over.', [
          run.counts('lost', 0),
          run.inOrder(confirmationsFromB, restartOfA),
        ]),
        option('after-restart', 'Confirmations resume once A is back.', [
          run.counts('lost', 0),
          run.inOrder(restartOfA, confirmationsFromB),
        ]),
        option('stuck', 'Confirmations never resume.', [
          run.counts('lost', 0),
          run.has(confirmationsFromB, 0),
        ]),
        option('lost', 'Some confirmed orders are gone.', numbers({ lost: { atLeast: 1 } })),
      ],
      key: 'after-restart',
      because:
        'B has every confirmed order, but it needs two replicas to confirm more. Until A is back, it has only C.',
    },
  }),
  ask.transfer('fallback', 'A setting for slow replicas', {
    situation:
      'Your team promises that a failover loses no confirmed payment. The primary loses its link to both replicas, keeps serving clients for a minute, and then its disk fails.',
    question: 'Which confirmed payments does the new primary lack?',
    exhibit: exhibit.config('database.yaml', [
      'replication:',
      '  replicas: [db2, db3]',
      '  wait_for: 1',
      '  # If no replica answers in time,',
      '  # go on alone until one is back.',
      '  wait_timeout: 10s',
      'failover:',
      '  promote: most_up_to_date',
    ]),
    section: 'Say “saved” only after a replica has it',
    hints: ['What does the primary tell its clients after the first 10 s?'],
    reason:
      'A primary that stops waiting replicates asynchronously, at the very time when its replicas get nothing.',
    options: [
      answer('none', 'None, because each waited for a replica').wrong(
        'The primary waits for only 10 s. After that, it confirms payments that no replica has.',
      ),
      answer('minute', 'Those of the whole last minute').right(
        'After 10 s, the primary confirms the waiting payments and every later payment. None of them reaches a replica.',
      ),
      answer('ten', 'Those of the last 10 seconds').wrong(
        'The timeout limits how long a client waits. It doesn’t limit how much the replicas miss.',
      ),
      answer('lag', 'Those within the usual replication lag').wrong(
        'The lag at the moment of the failure counts, and a broken link makes it grow.',
      ),
    ],
  }),
  ask.breakingPoint('copies-stop', 'Trouble before the crash', variants.withCopiesLostFor, {
    situation:
      'Database A confirms 50 orders per second without waiting, and sends B a copy of each 100 ms later. From some moment until A crashes, the network loses every copy that A sends. Then B takes over.',
    question: 'How long must that period be for B to lack more than 20 confirmed orders?',
    section: 'A failover loses what wasn’t copied yet',
    hints: ['Which orders has A confirmed, but not yet sent, when it crashes?'],
    reason:
      'Database A confirms 20 orders in 400 ms. B’s usual lag is 100 ms of that, which leaves 300 ms. The lag at the crash counts, not the usual lag.',
    label: 'Copies are lost for',
    unit: 'ms',
    from: 0,
    to: 480,
    step: 40,
    key: 320,
    mistakes: { 'forgets the usual lag': 400 },
    formerlyRight: [280, 360],
    safe: {
      text: 'At most 20 orders are lost',
      checks: numbers({ lost: { atMost: 20 } }),
      because: 'B then lacks less than 400 ms of orders. At 50 orders per second, that is fewer than 20.',
    },
    broken: {
      text: 'More than 20 orders are lost',
      checks: numbers({ lost: { atLeast: 21 } }),
      because:
        'A shorter time is enough: B also lacks the orders of the last 100 ms, whose copies A never sent.',
    },
  }),
  ask.transfer('failover-log', 'Choosing a replica at night', {
    situation:
      'Each commit waited for any one of the three replicas. The old primary is destroyed. You must not lose a confirmed write.',
    question: 'What do you do?',
    exhibit: exhibit.log('Failover manager', [
      '03:12:04 db1 (primary): no answer',
      '03:12:09 db2: stored up to entry 88412',
      '03:12:09 db3: stored up to entry 88460',
      '03:12:14 db4: no answer',
      '03:12:14 waiting for an operator',
    ]),
    section: 'Ask every replica that could have the only copy',
    hints: ['Which replica acknowledged the last confirmed write? Can you tell?'],
    reason:
      'If each write waits for one replica, you must compare all replicas. Any of them may hold the only copy.',
    options: [
      answer('longest', 'Promote db3, which has the longest log.').wrong(
        'db3 has only the longest log that you can see. db4 alone may have acknowledged entry 88461.',
      ),
      answer('catch-up', 'Let db2 catch up with db3, then promote db2.').wrong(
        'After catching up, db2 and db3 have the same log, but both may lack writes that only db4 has.',
      ),
      answer('reach', 'Reach db4 first, then promote the longest log.').right(
        'Every confirmed write is on at least one of the three replicas, so the longest of all three logs has them all. Until then, writes stay stopped.',
      ),
      answer('either', 'Promote db2 or db3, because commits were synchronous.').wrong(
        'Each commit waited for one replica, not for all. db2 lacks at least 48 entries, which may have been confirmed.',
      ),
    ],
  }),
];

export const finalQuestion = ask.transfer('four-replicas', 'A failover with four replicas', {
  situation:
    'The primary is destroyed. The failover manager will promote the longest log among the replicas that answer.',
  question: 'What is the smallest number of answers that guarantees that no confirmed write is lost?',
  exhibit: exhibit.config('cluster.yaml', [
    'primary: db1',
    'replicas: [db2, db3, db4, db5]',
    '# Confirm a write once any two',
    '# replicas have stored it.',
    'wait_for: 2',
    'wait_timeout: never',
  ]),
  section: 'Ask every replica that could have the only copy',
  hints: ['How many replicas can lack a confirmed write?'],
  reason: 'If each write waits for k replicas, a failover is safe when fewer than k replicas are silent.',
  isScale: true,
  options: [
    answer('one', 'Any one of the replicas').wrong(
      'A write didn’t wait for all replicas, so the one that answers may lack it.',
    ),
    answer('two', 'Any two of the replicas').wrong(
      'The two silent replicas may be exactly those that stored the last write.',
    ),
    answer('three', 'Any three of the replicas').right(
      'At most two replicas lack a confirmed write, so any three include one that has it.',
    ),
    answer('four', 'All four of the replicas').wrong(
      'That is safe, but you don’t need them all: no confirmed write is on only one replica.',
    ),
  ],
});
