import { answer, ask, candidate, claim, defineStory, exhibit, option, run, step } from '#/course/author';
import * as variants from './scenario';

/** Time windows, in seconds. The database slows down at 3 s, and its queue fills. */
const afterQueueFills = [6, 13] as const;

/** The database slows down, and soon works only for users who have already left. */
export const story = defineStory(variants.slow, [
  step(
    'The database gets slow',
    { type: 'command', verb: 'set' },
    { asks: 'How many users per second will get an answer?', afterUs: 500_000 },
  ).caption('The slow database can handle 28 requests per second, and 50 arrive.'),
  step(
    'The first users leave',
    { type: 'timer fired', node: 'users', name: 'timeout of 234' },
    { afterUs: 500_000 },
  ).caption(
    'The first users have waited 1 s, and left. The database isn’t told, so their requests stay in its queue.',
  ),
  step(
    'The oldest request goes first',
    { type: 'sent', kind: 'rejection', from: 'database' },
    { pointsAt: ['database'] },
  ).caption(
    'The queue is full. The database always takes the oldest request, and that request’s user has left.',
  ),
  step(
    'Always busy, helping nobody',
    { type: 'sent', kind: 'request', from: 'users', nth: 560 },
    { answers: true },
  ).caption(
    'The database never rests, and its answers keep flowing. Every one of them arrives after its user has left.',
  ),
]);

export const tasks = [
  {},
  { knobs: { 'propagate-deadline': true, slowdown: [2, 10] } },
  { knobs: { slowdown: 1 }, commands: [{ verb: 'rule' }], numbers: { 'per cent served now': [0, 50] } },
];

export const prediction = ask.predict('bet', 'Users leave after one second', variants.slow, {
  question:
    'The slow database can handle 28 requests per second, and 50 arrive. Users leave after 1 s. How many users per second get an answer, from 6 s on?',
  section: 'A server can be busy and help nobody',
  isScale: true,
  hints: [
    'Requests that can’t be handled yet wait in a queue. How long does that queue get?',
    'The database always takes the request that has waited longest.',
    'After 3 s, over 60 requests are waiting. The last of them has to wait for 2 s.',
  ],
  reason: 'A timeout ends your waiting, not the work. The database works for users who have left.',
  options: [
    option('none', 'About 0', run.measures('goodput', afterQueueFills, { atMost: 0 })).because(
      'Every request waits in the queue for more than 1 s, and by then its user has left.',
    ),
    option('capacity', 'About 28', [run.measures('goodput', afterQueueFills, { atLeast: 20, atMost: 35 })])
      .because(
        'The database does handle 28 requests per second. But their users have already left.',
        'busy-means-useful',
      )
      .rightIf('each request says how long its caller will still wait', variants.deadlinePropagation),
    option('all', 'About 50', run.measures('goodput', afterQueueFills, { atLeast: 45 }))
      .because(
        'More requests arrive than the database can handle, so each one waits longer than the last.',
        'overload-is-gradual',
      )
      .rightIf('the database is only 1.5 times slower', variants.slightlySlow),
  ],
});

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

export const quiz = [
  ask.predict('a-little-too-slow', 'A database that is slightly too slow', variants.twiceAsSlow, {
    question:
      'This time the database is only twice as slow, from 3 s on. It can handle 42 of the 50 requests per second. How many users get an answer?',
    section: 'A server can be busy and help nobody',
    hints: [
      'Every second, 8 more requests arrive than the database can handle. Where do they go?',
      'Users wait 1 s. In that time, the database can handle 42 requests.',
      'Once more than 42 requests are waiting, the next user waits for more than 1 s.',
    ],
    reason: 'A small overload does the same harm as a large one. It only takes longer.',
    options: [
      option(
        'never',
        'Most users, for as long as it lasts',
        run.measures('goodput', [11, 13], { atLeast: 35 }),
      )
        .because(
          'The database gets more requests than it can handle, so the queue grows every second.',
          'overload-is-gradual',
        )
        .rightIf(
          'the database is 1.5 times slower, and can handle 55 requests per second',
          variants.slightlySlow,
        ),
      option('later', 'Most users at first, and few some seconds later', [
        run.measures('goodput', [5, 7], { atLeast: 30 }),
        run.measures('goodput', [11, 13], { atMost: 15 }),
      ]).because('All goes well while the queue is short. Then most requests are too late.'),
      option('at-once', 'Few users, after only two seconds', run.measures('goodput', [5, 7], { atMost: 15 }))
        .because(
          'The queue grows by only 8 requests per second, so it takes longer until users have to leave.',
        )
        .rightIf('the database is three times slower', variants.slow),
    ],
  }),
  ask.diagnose('what-is-it-doing', 'Your request after you give up', variants.stillProcessing, {
    question:
      'You have waited 1 s for an answer, and given up. You hear nothing more. What may the database be doing with your request?',
    section: 'A timeout ends only your waiting',
    hints: [
      'Look only at what you see: no answer came.',
      'Any answer can get lost, whatever it says.',
      'Rule out a case only if it would have brought you a message for certain.',
    ],
    reason: 'Your timeout tells you nothing about the work. It may still be going on.',
    node: 'users',
    candidates: [
      candidate('at-work', 'It is still working on it.', variants.stillProcessing).possible(
        'Your timeout doesn’t stop the work.',
      ),
      candidate('never-came', 'It never got the request.', variants.requestLost).possible(
        'If the request was lost, there was nothing to answer.',
      ),
      candidate('done', 'It has done the work, and the answer got lost.', variants.answerLost).possible(
        'The work was done, but you can’t know it.',
      ),
      candidate('rejected', 'It has rejected the request.', variants.rejectionLost).possible(
        'A rejection can get lost like any other answer.',
      ),
    ],
  }),
  ask.transfer('remaining-time', 'Passing on a deadline', {
    question:
      'A caller will wait for 2,000 ms. Authentication takes 700 ms today. The search service skips work that it can’t finish within `timeoutMs`. Ignoring network time, what should line 5 send?',
    exhibit: exhibit.code('handler.ts', [
      'async function handle(request) {',
      '  // request.timeoutMs is 2000',
      '  await authenticate(request);',
      '  return search(request.query, {',
      '    timeoutMs: request.timeoutMs,',
      '  });',
      '}',
    ]),
    section: 'Send the deadline with the request',
    hints: ['How much longer will the caller wait when the search begins?'],
    reason: 'Pass on the time that is left, not the time that you were given.',
    isScale: true,
    options: [
      answer('left', '1,300 ms').right(
        'The caller has already waited for 700 ms. Any answer after another 1,300 ms is too late.',
      ),
      answer('same', '2,000 ms').wrong(
        'With 2,000 ms, the search could work for 700 ms after the caller has left.',
      ),
      answer('sum', '2,700 ms').wrong(
        'Time spent on authentication shortens the rest. The caller doesn’t wait longer because of it.',
      ),
    ],
  }),
  ask.transfer('busy-but-useless', 'A busy service with no answers', {
    question:
      'Clients give up after 2 s and don’t retry. This service gets 120 requests per second and completes 100. Its log has looked like this for an hour. Which changes get answers to clients in time again?',
    exhibit: exhibit.log('thumbnails.log', [
      'id=901 queued=9.8s work=40ms status=200',
      'id=902 queued=9.9s work=38ms status=200',
      'queue full (1000), rejected id=1904',
      'id=903 queued=9.9s work=41ms status=200',
      'id=904 queued=9.8s work=40ms status=200',
    ]),
    section: 'Send the deadline with the request',
    hints: ['Compare the time in the queue with the time that a client waits.'],
    reason:
      'A server helps only if it works on requests whose callers are still waiting. Keep the queue short, or skip requests that are too late.',
    isMultiple: true,
    options: [
      answer('short-queue', 'Limit the queue to 50 requests.').right(
        'A request then waits for about 0.5 s. The service rejects 20 requests per second, and answers 100 in time.',
      ),
      answer('skip', 'Skip requests that have waited over 1.5 s.').right(
        'Skipping costs almost nothing, so the service spends its time on clients that are still there.',
      ),
      answer('client-timeout', 'Lower the clients’ timeout to 1 s.').wrong(
        'With a shorter timeout, the clients leave earlier, but their requests stay in the queue.',
      ),
      answer('work-limit', 'Abort work that runs for more than 1 s.').wrong(
        'The work takes only 40 ms. The time is lost in the queue, before a limit on the work starts to count.',
      ),
    ],
  }),
];
