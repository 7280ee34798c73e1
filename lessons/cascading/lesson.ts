import { answer, ask, claim, exhibit, option, possibility, run } from '#/course/author';
import shortSlowdown from '#/protocols/cascade/scenarios/short-slowdown';
import * as variants from './scenario';
import { chart } from './shop';

export const extraScenarios = [shortSlowdown];

const hasRecovered = run.measures('goodput', [8, 10], { atLeast: 9.5 });

export const claims = [
  claim.run(
    'three-per-call',
    {},
    {
      extraScenario: shortSlowdown.name,
      text: 'After the slowdown, the database is always busy, and gets about 30 requests per second.',
      checks: [
        run.measures('rate', [4, 10], { node: 'database', atLeast: 27, atMost: 33 }),
        run.measures('saturation', [4, 10], { node: 'database', atLeast: 0.99 }),
      ],
    },
  ),
  // The box of the lesson on retries. This shop's services wait with full jitter.
  claim.run(
    'backoff-is-not-enough',
    {},
    {
      extraScenario: shortSlowdown.name,
      text: 'the normal load, with all its retries, fits the service’s capacity.',
      checks: [run.measures('goodput', [8, 10], { atMost: 0 })],
    },
  ),
  claim.run(
    'fits-without-retries',
    { knobs: { retries: 0 } },
    {
      extraScenario: shortSlowdown.name,
      text: 'The normal load may be well below capacity.',
      checks: [hasRecovered, run.measures('saturation', [8, 10], { node: 'database', atMost: 0.65 })],
    },
  ),
];

const expectDatabaseRequests = (expected: number) => [
  run.has({ type: 'sent', kind: 'request', to: 'database' }, expected),
];

export const quiz = [
  ask.predict('tries-per-layer', 'Retries in every service', variants.userTriesTwice, {
    situation:
      'All of the database’s answers get lost. Web, Orders and Stock each try 3 times for every request that they get. A user tries one call twice.',
    question: 'How many requests reach the database?',
    section: 'How many requests can one call cause?',
    hints: ['Orders calls Stock a second time. What does Stock do with that request?'],
    reason: 'Tries multiply at every layer, and all of them can reach the last service.',
    pauseBefore: { type: 'delivered', kind: 'request', to: 'database' },
    isScale: true,
    options: [
      option('sum', '8', expectDatabaseRequests(8))
        .because(
          'Retries don’t add up, they multiply. Each try starts all tries of the next service: 2 × 3 × 3 × 3.',
        )
        .rightIf('each service tries twice, and the user once', variants.oneCallOneRetry, [
          'retries',
          'user-retries',
        ]),
      option('sixteen', '16', expectDatabaseRequests(16))
        .because('Each try starts all three tries of the next service: 2 × 3 × 3 × 3.')
        .rightIf('each service tries only twice', variants.allTryTwice),
      option('services', '27', expectDatabaseRequests(27))
        .because(
          'The services turn one try into 3 × 3 × 3 requests. The user’s second try starts all of them again.',
        )
        .rightIf('the user tries once', variants.oneCall),
      option('product', '54', expectDatabaseRequests(54)).because(
        'The user is one more layer that retries: 2 × 3 × 3 × 3.',
      ),
    ],
    twin: {
      difference: 'each service tries twice, and the user 3 times',
      variant: variants.withSingleCall({ 'user-retries': 2, retries: 1 }),
      changes: ['retries', 'user-retries'],
      situation:
        'All of the database’s answers get lost. Web, Orders and Stock each try twice for every request that they get. A user tries one call 3 times.',
      question: 'How many requests reach the database?',
      isScale: true,
      options: [6, 8, 24, 48].map((count) =>
        option(`requests-${count}`, String(count), expectDatabaseRequests(count)),
      ),
      key: 'requests-24',
      because: 'Each of the user’s 3 tries is doubled by Web, by Orders and by Stock: 3 × 2 × 2 × 2.',
    },
  }),
  ask.possibilities('spare-replicas', 'Losing replicas under load', {
    question:
      'The running replicas share all traffic equally. A replica crashes if it gets more than its capacity. No client retries.',
    section: 'To end the storm, take load away',
    hints: ['Divide the traffic by the number of running replicas.'],
    reason:
      'A dead replica’s load moves to the others. Keep spare capacity, and reject excess requests instead of crashing.',
    exhibit: exhibit.config('search.yaml', [
      'replicas: 5',
      '# in requests per second',
      'capacity_per_replica: 100',
      'total_traffic: 360',
    ]),
    items: [
      possibility('one', 'One replica dies. Do the other four keep running?').yes(
        'Each gets 90 requests per second, which is within its capacity.',
      ),
      possibility('two', 'Two replicas die. Are most requests still answered?').no(
        'The other three each get 120 requests per second, and crash too. You lose all traffic, not only the excess.',
      ),
      possibility('restart', 'All five are down. Does starting one per minute end the outage?').no(
        'Each replica gets all 360 requests per second, and crashes before the next is up. Hold the traffic back until four are running.',
      ),
    ],
  }),
  ask.breakingPoint('safe-load', 'How much load is safe?', variants.withRetryingUsers, {
    situation:
      'A database can handle 20 requests per second. Only the users retry: after an error, or 0.5 s without an answer, they try again, up to twice. A short slowdown fills the database’s queue with 1 s of work.',
    question: 'What is the smallest load at which the shop stays down afterwards?',
    scene: 'light-chain',
    chart: { ...chart, max: 25 },
    section: 'To end the storm, take load away',
    hints: ['While every request fails, how many requests does one call cause?'],
    reason:
      'While all requests fail, each call makes 3 requests. From 7 calls per second, that is more than 20 requests, so the queue never empties.',
    label: 'Calls per second',
    unit: '',
    from: 5,
    to: 24,
    step: 1,
    key: 7,
    mistakes: { 'leaves out the retries': 20, 'counts two tries': 10 },
    formerlyRight: [6, 8],
    safe: {
      text: 'The shop recovers',
      checks: [run.measures('errors', [16, 38], { atMost: 0 })],
      because:
        'Even with three tries per call, that load is below 20 requests per second, so the queue shrinks.',
    },
    broken: {
      text: 'The shop stays down',
      checks: [run.measures('goodput', [16, 38], { atMost: 0 })],
      because:
        'Less is enough. The database must carry the load with all its retries, not just the normal load.',
    },
  }),
  ask.transfer('stuck-overload', 'Ending an overload', {
    situation:
      'The database is back to its normal capacity of 1,000 queries per second, but the site is still down. Callers time out after 1 s and retry three times.',
    question: 'Which action ends the outage?',
    exhibit: exhibit.log('Database metrics, per second', [
      'time   calls  queries  in time',
      '14:00    700      700      700',
      '14:02  slow disk',
      '14:03    700     2800        0',
      '14:05  disk replaced',
      '14:10    700     2800        0',
      '14:20    700     2800        0',
    ]),
    section: 'To end the storm, take load away',
    hints: ['Compare the queries that arrive with the capacity. What keeps that number so high?'],
    reason:
      'After you have repaired the trigger, you still have to break the feedback loop. Bring the load below capacity until the queues are empty.',
    options: [
      answer('shed', 'Reject most traffic for a while.').right(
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
    situation:
      'A request passes through these three layers to a database. Each layer retries every failure, and waits long enough for the layer below. The database fails every query.',
    question: 'How many queries does one request cause?',
    exhibit: exhibit.config('retries.yaml', [
      '# retries come after the first attempt',
      'mobile_app:',
      '  retries: 1',
      'gateway:',
      '  retries: 2',
      'database_client:',
      '  retries: 3',
    ]),
    section: 'How many requests can one call cause?',
    hints: ['Count attempts, not retries. Each attempt of one layer causes all attempts of the next.'],
    reason: 'Attempts multiply across layers. Retry at one layer, or give each layer a retry budget.',
    isScale: true,
    options: [
      answer('six', '6').wrong('That multiplies the retries, but leaves out each layer’s first attempt.'),
      answer('seven', '7').wrong(
        'That adds the retries to one first attempt. But each retry starts the layers below it again.',
      ),
      answer('nine', '9').wrong(
        'That adds the attempts of the layers: 2 + 3 + 4. But the gateway makes its attempts for each attempt of the app.',
      ),
      answer('twenty-four', '24').right('The layers make 2, 3 and 4 attempts, and 2 × 3 × 4 = 24.'),
    ],
  }),
  ask.transfer('after-the-outage', 'Preventing the next long outage', {
    question: 'Which change lets this system recover by itself after the next slowdown?',
    section: 'A retry budget limits the extra load',
    hints: ['Suppose every query times out. With each change, how many queries arrive per second?'],
    reason:
      'A system recovers by itself if its load, including retries, stays below its capacity even while every request fails.',
    exhibit: exhibit.proposal('Incident report', [
      'The database can handle 500 queries per second, and users cause 300. Callers time out after 1 s, and retry three times.',
      'A backup slowed the database for a minute. For an hour afterwards, it got 1,200 queries per second, and answered all of them too late.',
    ]),
    options: [
      answer('once', 'Retry once instead of three times.').wrong(
        'While every query times out, that makes 600 queries per second, which is still more than 500.',
      ),
      answer('wait', 'Wait a random 0 to 1 s before each retry.').wrong(
        'New users keep coming, and each still causes four queries. Waiting only postpones the retries.',
      ),
      answer('budget', 'Allow one retry for every ten queries.').right(
        'At most 330 queries arrive per second, so the queue shrinks until answers are in time again.',
      ),
      answer('queue', 'Make the database’s queue twice as long.').wrong(
        'Queries then wait even longer, so they still time out and are retried.',
      ),
    ],
  }),
];

export const finalQuestion = ask.transfer('budget-per-layer', 'Choosing where to retry', {
  situation: 'Users cause 1,000 requests per second, and the database can handle 1,500.',
  question: 'Which retry rule keeps the load within its capacity, even while every query fails?',
  exhibit: exhibit.proposal('Design note: retries', [
    'Each request passes through three layers: the gateway, the API and the database client. Without retries, it causes one query.',
    'A budget of 20 % lets a layer send 20 retries for every 100 requests that it gets.',
  ]),
  section: 'A retry budget limits the extra load',
  hints: ['For each rule, multiply the load by what each layer adds.'],
  reason:
    'The load with all the retries that you allow must fit the capacity. Budgets in several layers multiply too.',
  options: [
    answer('everywhere', 'A budget of 20 % in each layer').wrong(
      'The layers multiply: 1,000 × 1.2 × 1.2 × 1.2 is 1,728 queries per second.',
    ),
    answer('one-budget', 'A budget of 40 % in the gateway only').right(
      'At most 1,400 queries arrive per second, so the database can catch up.',
    ),
    answer('once', 'One retry per request, in the API only').wrong(
      'While every query fails, every request is retried. That makes 2,000 queries per second.',
    ),
    answer('backoff', 'Two retries with backoff, in the API only').wrong(
      'Backoff only postpones the retries. New users keep coming, so 3,000 queries arrive per second.',
    ),
  ],
});
