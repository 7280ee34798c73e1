import {
  anyOf,
  breaks,
  definePuzzles,
  keyMoment,
  ms,
  not,
  now,
  run,
  say,
  second,
  set,
  sliderChoice,
} from '#/course/author';
import { evenWork, withMargin } from './scenario';
import {
  areUsersOffline,
  END,
  givesUp,
  hasNoFailure,
  isBlocked,
  isBusy,
  isDelayed,
  isLossy,
  isQueueTooLong,
  isTooSlow,
  liveSite,
  scenario,
  servesAll,
  servesNobody,
  startsTooLate,
  worksForNobody,
  worksForUsers,
} from './site';
import { chart } from './timeline';

const served = { ...run.measures('goodput', END, { atLeast: 25 }), label: 'Served' };
/** Covers the crowd, and the same 2 s as the stage's last share. */
const failed = { ...servesAll, label: 'Not served' };

const slowDay = {
  title: 'A slow day',
  limits: [served],
  outcomes: [
    { when: [servesNobody], text: 'No user is served', status: 'degraded', reaction: givesUp },
    { when: [breaks(served)], text: 'Too few users are served', status: 'degraded' },
    { when: [not(breaks(served))], text: 'Enough users are served', status: 'ok' },
  ],
  keyMoments: [worksForNobody, worksForUsers, startsTooLate],
} as const;

const rush = [
  { at: 7200 * ms, command: set('callsPerSecond', 400) },
  { at: 7400 * ms, command: set('callsPerSecond', 50) },
];

const queueSize = (sizes: readonly number[], start: number) =>
  sliderChoice('Queue size', sizes, start, (size) => [String(size), { knobs: { 'queue-capacity': size } }]);

const NEVER = -1;

export default definePuzzles(
  {
    kind: 'live',
    id: 'work-for-nobody',
    title: 'Make the database work for nobody',
    situation:
      'A web server passes 50 requests per second to a database that can handle 83. Each user waits 1 s for an answer, and then leaves.',
    rules: 'Keep the database 100 % busy, but let no user get an answer in time.',
    concept: 'Goodput',
    hints: [
      'A user leaves after 1 s. What happens to their request?',
      'Let the database handle far fewer than 50 requests per second, and watch its queue.',
    ],
    ...liveSite,
    healthy: 'The database is often idle, and every user gets an answer.',
    goal: [isBusy, servesNobody],
    solution: ['slider 3'],
    outcomes: [
      { when: [areUsersOffline], text: 'The users are offline.', status: 'degraded' },
      {
        when: [isBusy, servesNobody],
        text: '100 % busy, 0 % served.',
        status: 'degraded',
        reaction: givesUp,
      },
      { when: [servesNobody], text: 'The database isn’t fully busy.', status: 'degraded', reaction: givesUp },
      { when: [hasNoFailure], text: 'Every user is served.', status: 'ok' },
      { when: [servesAll], text: 'Every user is served again.', status: 'degraded' },
      { when: [not(servesNobody)], text: 'Some users are still served.', status: 'degraded' },
    ],
    explanations: [
      {
        ...say(
          'Each request waits too long in the queue. Its user leaves, and the database does the work anyway.',
          isQueueTooLong,
          not(isBlocked),
        ),
        keyMoment: worksForNobody,
      },
      {
        ...say(
          'No answer reaches its user in time. The database can’t know that, so it does the work anyway.',
        ),
        unreached: 'It takes a very slow database and a late crash or cut, which the sample doesn’t combine.',
      },
    ],
    misses: [
      say('No new request reaches the database, so it can’t stay busy. Remove your fault.', isBlocked),
      say(
        'Your link lost requests, and those make no work for the database. Let them all arrive.',
        isLossy,
        not(isBusy),
      ),
      say(
        'The slow link makes the answers late, but the database still has idle time. Can you keep it busier?',
        not(isBusy),
        servesNobody,
        isDelayed,
      ),
      say(
        'Some requests still got through the queue in time. Can you make it grow faster?',
        isTooSlow,
        not(servesNobody),
      ),
      say(
        'Users got no answer during your fault, but that has passed. What if the database were too slow for them?',
        not(isTooSlow),
        servesAll,
        not(hasNoFailure),
      ),
      say(
        'The database is fast enough for all its users. What if it were too slow for them?',
        not(isTooSlow),
      ),
    ],
  },
  {
    kind: 'defend',
    id: 'serve-some-users',
    title: 'Serve users on a slow day',
    situation:
      'A database gets 50 requests per second. Today it needs 36 ms for each, so it can handle 28. It takes the oldest first, and rejects a request if its queue is full.',
    rules: 'The database gets slow. From 7 s on, still serve at least 25 users per second.',
    concept: 'Load shedding',
    hints: [
      'In an overload, a queue of any size fills up. How long does a request then wait in it?',
      'Each request in the queue adds 36 ms. Keep the sum below the time that users wait.',
    ],
    scenario,
    variant: evenWork,
    chart,
    choices: [
      sliderChoice('Users wait', [0.5, 1, 1.5, 2], 1, (seconds) => [
        `${seconds} s`,
        { knobs: { 'user-timeout': seconds } },
      ]),
      queueSize([0, 10, 20, 30, 45, 60, 80, 100], 60),
    ],
    trials: [
      {
        ...slowDay,
        failures: [
          say(
            'No work is wasted. But without any queue, the database is idle after each request, until the next one arrives.',
            breaks(served),
            now.params({ queueCapacity: 0 }),
          ),
          say(
            'Waiting longer helped at first. Then the queue grew, and the answers came too late again.',
            breaks(served),
            anyOf(...[1.5, 2].map((seconds) => now.params({ userTimeoutUs: seconds * second }))),
          ),
          say(
            'The queue filled up. At 36 ms per request, a full queue takes longer than users wait.',
            breaks(served),
          ),
        ],
        success:
          'Even a full queue now takes less time than users wait. The other users are rejected at once.',
      },
    ],
    explanation:
      'The database can’t serve everybody, so it must reject some requests. If a full queue, the work and the travel take less time than users wait, all of its work is useful.',
  },
  {
    kind: 'defend',
    id: 'survive-slow-day-and-rush',
    replaces: ['skip-late-work', 'still-waiting'],
    title: 'Work for users who still wait',
    situation:
      'A database gets 50 users per second, and each waits 1 s. A request takes 12 ms, or 36 ms on a slow day. The database can skip a request whose user has too little time left.',
    rules: 'Serve 25 users per second on a slow day. On a fast day, serve everybody in a crowd.',
    concept: 'Deadlines with a margin',
    hints: [
      'The crowd needs a long queue. On the slow day, the database must then skip some of the requests in it.',
      'How much time must be left when the work starts, so that the answer arrives before the user leaves?',
    ],
    scenario: { ...scenario, playbackUsPerSecond: 1800 * ms },
    variant: evenWork,
    chart,
    choices: [
      queueSize([10, 20, 30, 60, 100], 20),
      sliderChoice('Skip a request', [NEVER, 0, 10, 20, 100, 300, 700, 900], NEVER, (marginMs) =>
        marginMs === NEVER ? ['never', {}] : [`≤ ${marginMs} ms left`, withMargin(marginMs * ms)],
      ),
    ],
    trials: [
      {
        title: 'A crowd',
        variant: { knobs: { slowdown: 1 }, script: rush },
        limits: [failed],
        outcomes: [
          { when: [breaks(failed)], text: 'Some users were rejected', status: 'degraded' },
          { when: [not(breaks(failed))], text: 'Everybody was served', status: 'ok' },
        ],
        failures: [
          say(
            'The database skipped requests that had plenty of time left. Each needed only 12 ms.',
            breaks(failed),
            now.node('database', { state: { pool: { rejectedFull: 0 } } }),
          ),
          say(
            'Some users found the queue full. The fast database could have answered them all in time.',
            breaks(failed),
          ),
        ],
        success: 'The queue held the crowd until the database had time for it.',
        keyMoments: [
          keyMoment(
            { after: { type: 'sent', kind: 'rejection', from: 'database' } },
            'The crowd has filled the queue, so the next user is rejected.',
            now.node('database', { state: { pool: { rejectedFull: 1 } } }),
          ),
          keyMoment(
            7400 * ms,
            'The crowd waits in the queue, which has room for all of it.',
            now.node('database', { state: { pool: { rejectedFull: 0 } } }),
            run.counts('backlogMs', { atLeast: 300 }),
          ),
        ],
      },
      {
        ...slowDay,
        failures: [
          say(
            'The database started requests with almost no time left. The work takes 36 ms, so many users gave up during it.',
            breaks(served),
            now.params({ propagatesDeadline: true }),
          ),
          say(
            'On the slow day, this queue takes over 1 s. The database works for users who have left.',
            breaks(served),
          ),
        ],
        success: 'The database did only work that it could finish in time.',
      },
    ],
    explanation:
      'A queue’s size counts requests, but users count time. A long queue is safe here, because a request starts only if it can finish before its deadline.',
  },
);
