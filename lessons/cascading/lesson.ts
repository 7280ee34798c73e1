import { answer, ask, claim, defineStory, exhibit, option, run, step, tuneNearMiss } from '#/course/author';
import * as variants from './scenario';

/** In seconds. */
const afterSlowdown = [18, 38] as const;

/** The database is slow for ten seconds, but the overload persists. */
export const story = defineStory(variants.collapse, [
  step(
    'The database gets slow',
    { type: 'command', verb: 'set' },
    { pointsAt: ['users', 'database'] },
  ).caption(
    'So far, every user got an answer. Now the database can handle only 28 requests per second, but 50 arrive.',
  ),
  step(
    'Its queue is full',
    { type: 'sent', kind: 'rejection', from: 'database' },
    { pointsAt: ['stock', 'database'] },
  ).caption(
    'The last request in the queue waits 1.8 s. Stock gives up after 400 ms and retries: the hollow dots.',
  ),
  step(
    'The database is fast again',
    { type: 'command', verb: 'set', nth: 2 },
    { asks: 'When will users get answers again?' },
  ).caption('The database is fast again, and users still make only 50 calls per second.'),
  step(
    'Ten seconds later',
    { type: 'sent', kind: 'request', from: 'users', message: 1340 },
    { answers: true },
  ).caption(
    'Ten seconds later, nothing is broken, and no user gets an answer. The retries alone keep the database overloaded.',
  ),
]);

export const tasks = [
  {},
  { knobs: { retries: 0 }, numbers: { 'per cent served now': [95, 100] } },
  { knobs: { retries: [1, 4] }, commands: [{ verb: 'crash' }, { verb: 'restart' }] },
  { commands: [{ verb: 'set' }, { verb: 'rule' }], numbers: { 'per cent served now': [0, 50] } },
];

export const claims = [
  claim.run('four-per-call', variants.collapse, {
    text: 'Long after the slowdown, about four requests reach the database for every call.',
    checks: [run.measures('tries', afterSlowdown, { node: 'database', atLeast: 3.5, atMost: 4.5 })],
  }),
];

const expectDatabaseRequests = (expected: number) => [
  run.has({ type: 'sent', kind: 'request', to: 'database' }, expected),
];

export const prediction = ask.predict('recovery', 'After ten slow seconds', variants.collapse, {
  question:
    'Each service retries twice. After ten slow seconds, the database can handle 83 requests per second again, and users make 50 calls. When do they get answers again?',
  section: 'The outage outlasts its cause',
  isScale: true,
  hints: [
    'At 16 s, the database’s queue is full. Does a new request get through it within 400 ms?',
    'What does stock do when a request times out? How many requests does that make per second?',
  ],
  reason: 'A full queue causes timeouts, timeouts cause retries, and retries keep the queue full.',
  options: [
    option('at-once', 'Within 2 s', [run.measures('goodput', [18, 24], { atLeast: 45 })])
      .because('Users make only 50 calls per second, but retries turn them into about 200 requests.')
      .rightIf('no service retries', variants.noRetries),
    option('slowly', 'In about 10 s', [
      run.measures('goodput', [18, 24], { atMost: 30 }),
      run.measures('goodput', [27, 38], { atLeast: 45 }),
    ])
      .because('A queue shrinks only if fewer requests arrive than leave. Retries refill this one.')
      .rightIf('retries are rare, and the queues are three times as long', variants.longQueue),
    option('never', 'Not without help', [run.measures('goodput', afterSlowdown, { atMost: 0 })]).because(
      'The retries alone are more than the fast database can handle.',
    ),
  ],
});

export const quiz = [
  ask.predict('how-many', 'Retries in every service', variants.userTriesTwice, {
    question:
      'One user makes one call, and the database’s answers get lost. Web, orders and stock each try three times. The user also tries a second time. How many requests does the database get?',
    section: 'Retries multiply',
    isScale: true,
    hints: [
      'Orders calls stock again. What does stock do then?',
      'For each try of web, orders tries three times. For each of those, stock tries three times.',
      'Two, times three, times three, times three.',
    ],
    reason: 'Tries multiply at every layer, and all of them reach the last service.',
    options: [
      option('two', '2', expectDatabaseRequests(2))
        .because('The services between them retry too.', 'retry-is-safe')
        .rightIf('no service retries', variants.onlyUserRetries),
      option('sum', '27', expectDatabaseRequests(27))
        .because('That is three times three times three. The user tries twice, so it happens twice.')
        .rightIf('the user tries once', variants.oneCall),
      option('product', '54', expectDatabaseRequests(54)).because(
        'Two, times three, times three, times three.',
      ),
      option('more', '81', expectDatabaseRequests(81))
        .because('The user tries twice, not three times.')
        .rightIf('the user tries three times', variants.userTriesThrice),
    ],
  }),
  ask.tune('at-most-ten', 'At most ten requests per call', variants.oneCall, {
    question:
      'No answer from the database arrives. One call from a user may become at most 10 requests to the database. Allow as many retries as you can.',
    section: 'Retries multiply',
    hints: [
      'With two retries, each service tries three times.',
      'Three services call another one. Multiply their tries.',
      'With one retry each, that is two times two times two.',
    ],
    knobs: ['retries'],
    must: {
      'the database gets 2 to 10 requests': run.has(
        { type: 'sent', kind: 'request', to: 'database' },
        { atLeast: 2, atMost: 10 },
      ),
    },
    solution: { retries: 1 },
    nearMisses: [
      tuneNearMiss({ retries: 0 }).because('The database gets 1 request. There is room for a retry.'),
      tuneNearMiss({ retries: 3 }).because('Four times four times four is 64 requests.', 'retry-is-safe'),
    ],
    reason: 'In a chain of services, one retry more at each of them multiplies the load on the last one.',
  }),
  ask.transfer('stuck-overload', 'Ending an overload', {
    question:
      'The database is back to its normal capacity of 1,000 queries per second, but the site is still down. Callers time out after 1 s and retry three times. Which action ends the outage?',
    exhibit: exhibit.log('Database metrics, per second', [
      'time   users  queries  in time',
      '14:00    700      700      700',
      '14:02  slow disk',
      '14:03    700     2800        0',
      '14:05  disk replaced',
      '14:10    700     2800        0',
      '14:20    700     2800        0',
    ]),
    section: 'Repairing the cause isn’t enough',
    hints: ['Compare the queries that arrive with the capacity. What keeps that number so high?'],
    reason:
      'After you have repaired the trigger, you still have to break the feedback loop. Bring the load below capacity until the queues are empty.',
    options: [
      answer('shed', 'Reject most traffic, then let it back in gradually.').right(
        'The queue empties, so queries finish in time and the retries stop. The normal 700 queries per second fit.',
      ),
      answer('wait', 'Wait until the database has caught up.').wrong(
        '2,800 queries arrive per second, and 1,000 leave. The database can’t catch up.',
      ),
      answer('queue', 'Let the database queue twice as many queries.').wrong(
        'Each query then waits even longer, so it still times out and is retried.',
      ),
      answer('capacity', 'Give the database 50 % more capacity.').wrong(
        '1,500 queries per second would be plenty for the users. It isn’t enough for 2,800 with retries.',
      ),
    ],
  }),
  ask.transfer('layered-retries', 'Adding up retry settings', {
    question:
      'A request passes through these three layers to a database. Each layer retries every failure, and waits long enough for the layer below. The database fails every query. How many queries does one request cause?',
    exhibit: exhibit.config('retries.yaml', [
      '# retries come after the first attempt',
      'mobile_app:',
      '  retries: 1',
      'gateway:',
      '  retries: 2',
      'database_client:',
      '  retries: 3',
    ]),
    section: 'Retries multiply',
    hints: ['Count attempts, not retries. Each attempt of one layer causes all attempts of the next.'],
    reason: 'Attempts multiply across layers. Retry at one layer, or give each layer a retry budget.',
    isScale: true,
    options: [
      answer('six', '6').wrong('That multiplies the retries, but leaves out each layer’s first attempt.'),
      answer('seven', '7').wrong(
        'That adds the retries to one first attempt. But each retry starts the layers below it again.',
      ),
      answer('nine', '9').wrong('That adds the attempts of the layers: 2 + 3 + 4. They multiply instead.'),
      answer('twenty-four', '24').right('The layers make 2, 3 and 4 attempts, and 2 × 3 × 4 = 24.'),
    ],
  }),
];
