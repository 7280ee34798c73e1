import {
  answer,
  ask,
  claim,
  defineStory,
  exhibit,
  numbers,
  option,
  possibility,
  run,
  step,
} from '#/course/author';
import { longOutage } from '#/protocols/service/scenarios/retries';
import * as variants from './scenario';

/** Phones that are rejected together retry together. */
export const story = defineStory(variants.exponentialBackoff, [
  step('100 phones call at once', { type: 'sent', kind: 'request', nth: 100 }, { afterUs: 350_000 }).caption(
    'All 100 phones call in the same moment. A call takes 0.6 s to arrive, and so does its answer.',
  ),
  step(
    '75 phones are rejected',
    { type: 'sent', kind: 'rejection', nth: 75 },
    { afterUs: 210_000, asks: 'When will the last phone be back?' },
  ).caption('Only 25 calls got in. The other 75 phones wait 1 s, and double that after each rejection.'),
  step('All 75 retry together', { type: 'sent', kind: 'request', nth: 175 }, { afterUs: 350_000 }).caption(
    'The 75 phones have waited equally long, so they retry as one wave. Again, only 25 will find room.',
  ),
  step('The service is idle', { type: 'delivered', kind: 'answer', nth: 75 }, { afterUs: 1_500_000 }).caption(
    'After three waves, the wait is 4 s. The service has nothing to do, while 25 phones are waiting.',
  ),
  step('The last phone is back', { type: 'completed', op: 'reconnect' }, { answers: true }).caption(
    'Two seconds of work have taken over 12 s, although no message was lost.',
  ),
]);

export const tasks = [
  { text: 'Watch the story. What does the service do between the waves?' },
  {
    text: 'Set **Backoff** to *jitter*, which picks each wait at random. What becomes of the waves?',
    answer: 'The waves flatten out, because random waits spread the retries over time.',
    knobs: { wait: 'full jitter' },
  },
  {
    text: 'The phones use jitter. Set **Service down** to 2 s, so that every call is rejected at first. Do they all get back?',
    answer: 'Yes: it takes more calls, but the random waits spread them out, and all 100 phones reconnect.',
    setup: { wait: 'full jitter' },
    knobs: { down: [1, 5] },
    numbers: { back: [100, 100] },
  },
];

export const extraScenarios = [longOutage];

const expectSeconds = (atLeast: number, atMost: number) =>
  numbers({ back: 100, seconds: { atLeast, atMost } });

export const prediction = ask.predict('bet', 'When the last phone is back', variants.exponentialBackoff, {
  question:
    'The service has 2 s of work, and takes 25 of the 100 phones at a time. A rejected phone waits 1 s, then 2 s, then 4 s. A round trip takes 1.2 s. When is the last phone back?',
  section: 'Clients that fail together retry together',
  isScale: true,
  hints: [
    'Phones that are rejected together wait for the same time.',
    'Each time the phones call, the service accepts 25: it works on one call, and 24 wait.',
    'Add up four round trips, and the three waits between them.',
  ],
  reason: 'A service can reject most calls and still be idle most of the time, if the calls come in bursts.',
  options: [
    option('work', 'In 3 s', expectSeconds(2.5, 3.5))
      .because(
        'The service would need only 3 s if it had work all the time, but it rejects most phones and then waits.',
      )
      .rightIf('the queue has room for all phones', variants.longQueue),
    option('spread', 'In 6 s', expectSeconds(5.5, 7))
      .because('The phones don’t spread out. They retry together, so only 25 get in each time.')
      .rightIf('each phone waits for a random time', variants.fullJitter),
    option('waves', 'In 12 s', expectSeconds(11.5, 12.5)).because(
      'The phones need four waves, with waits of 1 s, 2 s and 4 s between them.',
    ),
    option('later', 'In 30 s or more', numbers({ back: { atMost: 75 } }))
      .because('Each wave lets 25 phones in, so the waits stop growing after 4 s.')
      .rightIf('the first wait is 4 s', variants.longFirstWait),
  ],
});

export const claims = [
  claim.run('fixed', variants.fixedBackoff, {
    text: 'With a fixed wait of 1 s, the phones make 250 calls in 8.3 s.',
    checks: numbers({ calls: 250, seconds: 8.3 }),
  }),
];

/** Checks how many phones connect from 4 s to 9 s, when only first retries are answered. */
const expectFirstRetries = (count: number) =>
  run.measures('goodput', [4, 9], { atLeast: (count - 0.5) / 5, atMost: (count + 0.5) / 5 });

export const quiz = [
  ask.predict('calls-in-waves', 'Counting the calls', variants.longFixedBackoff, {
    question:
      '100 phones call at once. The service takes 25 at a time (24 in its queue), for 0.5 s, and rejects the rest. With a fixed wait of 1 s, they make 250 calls in all. How many with a fixed wait of 2 s?',
    section: 'Longer waits don’t break up a crowd',
    hints: ['Does a longer wait change how many phones call in the same moment?'],
    reason:
      'Phones that wait equally long retry as one wave. A longer wait moves the waves apart, but doesn’t make them smaller.',
    pauseBefore: { type: 'delivered', kind: 'request' },
    isScale: true,
    options: [
      option('half', '125', numbers({ calls: 125 }))
        .because(
          'Twice the wait doesn’t halve the calls. The phones retry together, and 25 get in each time: 100 + 75 + 50 + 25.',
        )
        .rightIf('the service takes 75 at a time', variants.roomFor75),
      option('fewer', '150', numbers({ calls: 150 }))
        .because(
          'After 2 s, the phones still retry together, and only 25 get in each time: 100 + 75 + 50 + 25.',
        )
        .rightIf('the service takes 50 at a time', variants.roomFor50),
      option('same', '250', numbers({ calls: 250 })).because(
        'The waves still have 100, 75, 50 and 25 calls.',
      ),
      option('more', '350', numbers({ calls: 350 }))
        .because('A phone that waits makes no calls. The waves are the same as before: 100 + 75 + 50 + 25.')
        .rightIf('there are 120 phones', variants.morePhones),
    ],
    twin: {
      difference: 'fewer phones, less room, and a wait of 4 s',
      variant: variants.smallerCrowd,
      changes: ['first-wait', 'phones', 'queueCapacity'],
      question:
        '60 phones call at once. The service takes 20 at a time (19 in its queue), for 0.4 s, and rejects the rest. The 40 rejected phones each wait a full 4 s. How many of them get in on that retry?',
      isScale: true,
      options: [
        option('twenty', '20', expectFirstRetries(20)),
        option('thirty', '30', expectFirstRetries(30)),
        option('forty', 'All 40', expectFirstRetries(40)),
      ],
      key: 'twenty',
      because:
        'The service was idle for most of the wait, but all 40 retries arrive together, and it still has room for only 20.',
    },
  }),
  ask.transfer('hourly-refresh', 'Spreading an hourly refresh', {
    question:
      'The server handles 200 requests per second, and rejects the rest. The 30,000 devices have accurate clocks. Which change lets nearly every device succeed on its first try?',
    exhibit: exhibit.config('device.yaml', [
      'refresh_settings:',
      '  schedule: every hour at minute 0',
      '  start_delay: none',
      '  retry:',
      '    backoff: exponential',
      '    jitter: none',
    ]),
    section: 'A random wait spreads the phones',
    hints: ['How many seconds does the server need for 30,000 requests?'],
    reason:
      'A schedule creates a crowd without any failure. Spread the first tries over more time than the server needs for them.',
    options: [
      answer('odd-minute', 'Move the schedule to minute 17.').wrong(
        'At minute 17, all devices still call in the same second.',
      ),
      answer('retry-jitter', 'Add jitter (randomness) to the retry waits.').wrong(
        'Jitter between retries spreads only the retries. The first tries still arrive together, and most are rejected.',
      ),
      answer('short-delay', 'Start after a random 0 to 10 s.').wrong(
        'A spread of 10 s gives 3,000 requests per second, 15 times what the server can handle.',
      ),
      answer('long-delay', 'Start after a random 0 to 10 min.').right(
        'A spread of 10 min gives about 50 requests per second, well below the server’s capacity.',
      ),
    ],
  }),
  ask.possibilities('calls-to-retry', 'Which calls to retry', {
    replaces: ['worth-retrying'],
    question:
      'Your client can repeat a failed call unchanged, with backoff and jitter. The server doesn’t recognise repeated requests.',
    section: 'Decide when not to retry',
    hints: ['Can the error go away by itself? Is it harmless if the call runs twice?'],
    reason: 'Retry only if the error may go away, and the call is safe to repeat.',
    exhibit: exhibit.log('Failed calls', [
      'GET  /menu     503 overloaded',
      'POST /login    401 wrong password',
      'POST /payment  timeout after 5 s',
    ]),
    items: [
      possibility('menu', 'Should the client retry loading the menu?').yes(
        'An overload may go away, and reading twice is harmless. Limit the number of retries.',
      ),
      possibility('login', 'Should the client retry the login?').no(
        'A wrong password stays wrong, so each retry only adds load.',
      ),
      possibility('payment', 'Should the client retry the payment?').no(
        'The first try may have worked, and no wait makes a second charge safe. The server would first have to recognise repeats.',
      ),
    ],
  }),
];

export const reserve = [
  ask.transfer('seeded-jitter', 'Reviewing a reconnect loop', {
    question:
      'A server restart disconnects 50,000 clients at once. They all run this code, and overload the server in waves. Which change breaks up the waves?',
    exhibit: exhibit.code('reconnect.ts', [
      'const random = seededRandom(42);',
      'let limitMs = 1000;',
      'for (let i = 0; i < 10; i++) {',
      '  await sleep(random() * limitMs);',
      '  if (await tryConnect()) break;',
      '  limitMs = Math.min(limitMs * 2, 60000);',
      '}',
    ]),
    section: 'A random wait spreads the phones',
    hints: ['Work out the first wait of two different clients.'],
    reason: 'Jitter works only if different clients choose different waits.',
    options: [
      answer('seed', 'Give each client a different seed.').right(
        'With the same seed, all clients draw the same “random” waits, so they still call together.',
      ),
      answer('start', 'Start with a limit of 10 s.').wrong(
        'With this code, a longer limit only makes the same waves come later.',
      ),
      answer('triple', 'Triple the limit after each failure.').wrong(
        'Tripling moves the waves further apart, but each wave is as large as before.',
      ),
      answer('cap', 'Remove the maximum of 60 s.').wrong(
        'Removing the maximum only makes the late waits longer. They are still equal for all clients.',
      ),
    ],
  }),
];
