import { answer, ask, claim, exhibit, option, possibility, run } from '#/course/author';
import * as variants from './scenario';
import { chart } from './timeline';

export const claims = [
  claim.run(
    'more-patience',
    { knobs: { 'user-timeout': 2 } },
    {
      text: 'Users who wait 2 s get no answer in the end either.',
      checks: [run.measures('goodput', [10, 13], { atMost: 0 })],
    },
  ),
];

const userLeaves = { type: 'completed', outcome: 'unknown' } as const;

export const quiz = [
  ask.predict('a-little-too-slow', 'How an overload builds up', variants.twiceAsSlow, {
    situation:
      '50 users come per second, and each waits 1 s. The database will slow to 42 requests per second. It queues up to 100, and takes the oldest first.',
    question: 'How many users get an answer in time?',
    section: 'Why zero, and not 28?',
    hints: ['Does the queue grow? If so, when does it hold more than 1 s of work?'],
    reason:
      'An overload makes the queue grow. Users get their answers until the wait in it exceeds their timeout, and then few do.',
    pauseBefore: { type: 'command', verb: 'set' },
    chart,
    options: [
      option('never', 'Most, the whole time', run.measures('goodput', [11, 13], { atLeast: 35 }))
        .because(
          'More requests arrive than the database can handle, so the queue grows every second. In the end, the wait exceeds 1 s.',
        )
        .rightIf('the database can handle 55 requests per second', variants.slightlySlow),
      option('later', 'Most, but only for 4 to 8 s', [
        run.measures('goodput', [5, 7], { atLeast: 30 }),
        run.measures('goodput', [11, 13], { atMost: 15 }),
      ]).because(
        'The queue grows by about 8 requests per second. Once it holds more than 42, answers come too late.',
      ),
      option('at-once', 'Most, but for less than 2 s', run.measures('goodput', [5, 7], { atMost: 15 }))
        .because(
          'Only the excess piles up: 8 requests per second. It takes several seconds until the queue holds 1 s of work.',
        )
        .rightIf('the database can handle 28 requests per second', variants.slow),
    ],
    twin: {
      difference: 'the overload is heavier, but lasts only 1 s',
      variant: variants.brieflySlow,
      changes: ['slowdown', 'script'],
      situation:
        '50 users come per second, and each waits 1 s. For one second, the database handles 28 requests instead of 83. It queues up to 100.',
      question: 'How many of that second’s users get an answer in time?',
      isScale: true,
      options: [
        option('few', 'Hardly any', run.has(userLeaves, { atLeast: 36 })),
        option('half', 'About half', run.has(userLeaves, { atLeast: 10, atMost: 35 })),
        option('all', 'All of them', [run.has(userLeaves, 0), run.measures('errors', [3, 6], { atMost: 0 })]),
      ],
      key: 'all',
      because:
        'The requests that the database can’t handle yet wait in its queue. It is fast again before any of them has waited 1 s.',
    },
  }),
  ask.transfer('remaining-time', 'Passing on a deadline', {
    situation:
      'A caller will wait for 2,000 ms. Authentication takes 700 ms today. The search service skips work that it can’t finish within `timeoutMs`.',
    question: 'Ignoring network time, what should line 5 send?',
    exhibit: exhibit.code('handler.ts', [
      'async function handle(request) {',
      '  // request.timeoutMs is 2000',
      '  await authenticate(request);',
      '  return search(request.query, {',
      '    timeoutMs: request.timeoutMs,',
      '  });',
      '}',
    ]),
    section: 'Skip the work that can’t finish in time',
    hints: ['How much longer will the caller wait when the search begins?'],
    reason: 'Pass on the time that is left, not the time that you were given.',
    isScale: true,
    options: [
      answer('left', '1,300 ms').right(
        'The caller has already waited for 700 ms. Any answer after another 1,300 ms is too late.',
      ),
      answer('same', '2,000 ms').wrong('The caller’s timer didn’t start again when the search began.'),
      answer('sum', '2,700 ms').wrong('The caller doesn’t wait longer because authentication was slow.'),
    ],
  }),
  ask.possibilities('late-thumbnails', 'A busy service with no answers', {
    question:
      'Clients give up after 2 s and don’t retry. This service gets 120 requests per second and completes 100. You want most clients to get an answer in time. Judge each change on its own.',
    section: 'Why zero, and not 28?',
    hints: ['After the change, how long has a request waited when its work begins?'],
    reason: 'A server helps only if it works on requests whose callers are still waiting.',
    exhibit: exhibit.log('thumbnails.log', [
      'id=901 queued=9.8s work=40ms status=200',
      'id=902 queued=9.9s work=38ms status=200',
      'queue full (1000), rejected id=1904',
      'id=903 queued=9.9s work=41ms status=200',
      'id=904 queued=9.8s work=40ms status=200',
    ]),
    items: [
      possibility('work-limit', 'Does it help to abort work that runs for more than 1 s?').no(
        'The work takes only 40 ms. The time is lost in the queue, before this limit starts to count.',
      ),
      possibility('client-timeout', 'Does it help to raise the clients’ timeout to 5 s?').no(
        'A request waits for almost 10 s, so the answer is still too late.',
      ),
      possibility('newest-first', 'Does it help to take the newest request first?').yes(
        'The newest request has hardly waited, so its client is still there. Nearly 100 clients per second get an answer in time.',
      ),
    ],
  }),
  ask.breakingPoint('outgrown-margin', 'Deadlines on a slow day', variants.withWorkTime, {
    situation:
      '50 users come per second, and each leaves after 1 s. The database takes the oldest request first, but skips any request whose user has already waited 930 ms.',
    question:
      'What is the smallest work time per request at which, after a few seconds, no user gets an answer?',
    chart,
    section: 'Skip the work that can’t finish in time',
    hints: ['In an overload, how much time is left for the oldest request that isn’t skipped?'],
    reason:
      'In an overload, each request starts with just over 1,000 − 930 = 70 ms left. So that margin, not the user’s 1 s, must cover the work.',
    label: 'Work per request',
    unit: 'ms',
    from: 10,
    to: 810,
    step: 40,
    key: 90,
    mistakes: { 'takes the user’s whole second': 1000 },
    formerlyRight: [50, 130],
    safe: {
      text: 'Users still get answers',
      checks: [run.measures('goodput', [6, 13], { atLeast: 15 })],
      because: 'A request starts only with more than 70 ms left, which is enough for that work.',
    },
    broken: {
      text: 'Every answer is too late',
      checks: [run.measures('goodput', [6, 13], { atMost: 0 })],
      because: 'Less is enough: a request has spent most of its 1 s in the queue before its work starts.',
    },
  }),
];
