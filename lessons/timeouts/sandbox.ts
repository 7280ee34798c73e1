import { allOf, anyOf, defineSandbox, not, now, run, say } from '#/course/author';
import {
  areUsersOffline,
  END,
  givesUp,
  hasDeadline,
  hasNoFailure,
  isBlocked,
  isBusy,
  isDelayed,
  isLinkTooSlow,
  isLossy,
  isQueueTooLong,
  isTooSlow,
  liveSite,
  servesAll,
  servesNobody,
  startsTooLate,
  worksForNobody,
  worksForUsers,
} from './site';

const hasMargin = not(now.params({ minRemainingUs: 0 }));
const wastesWork = run.measures('wasted work', END, { node: 'database', atLeast: 0.01 });
const skipsWork = run.measures('errors', END, { node: 'database', atLeast: 0.01 });
const hasLateAnswers = not(...['users', 'web'].map((node) => now.node(node, { state: { lateReplies: 0 } })));
const outlastsMargin = run.counts('workMs', { atLeast: 100 });
/** The harm that a deadline is for: the network would be fast enough, but the queue makes answers late. */
const finishesTooLate = [
  isTooSlow,
  not(isBlocked),
  not(isLinkTooSlow),
  anyOf(wastesWork, allOf(isDelayed, skipsWork, hasLateAnswers)),
];

export default defineSandbox({
  ...liveSite,
  replays: 'work-for-nobody',
  attack: ['slider 3'],
  rules: 'Try to make the queue waste work.',
  healthy: 'Every request has plenty of time left, so the database skips none.',
  variant: { ...liveSite.variant, knobs: { slowdown: 1, 'propagate-deadline': true } },
  switches: [
    {
      id: 'deadline',
      label: 'Requests carry a deadline',
      off: { knobs: { 'propagate-deadline': false } },
      attack: ['off deadline', 'slider 3'],
      round: {
        goal: 'Users leave after 1 s, but the database doesn’t know that.',
        prompt: 'The database is too slow for its users. Watch how many of them it still serves.',
        cures: [
          {
            ...say(
              'The database rejected requests with too little time left, and so had time to serve {per cent served now} % of its users.',
              skipsWork,
              not(wastesWork),
              not(servesNobody),
            ),
            keyMoment: worksForUsers,
          },
        ],
      },
    },
    {
      id: 'margin',
      label: 'Margin of 100 ms',
      off: { params: { minRemainingUs: 0 } },
      attack: ['off margin', 'slider 4'],
      round: {
        goal: 'The margin is now 0. Make the database waste work.',
        start: ['off margin'],
        prompt: 'The database skips only requests that are already late. Raise “Database slower” a little.',
        misses: [
          say(
            'A request takes {workMs} ms, so the database keeps up, and none gets near its deadline. Slow it down more.',
            not(isTooSlow),
          ),
        ],
        breaks: [
          {
            ...say(
              'The database started requests that were nearly late. Their users left during the {workMs} ms of work.',
              wastesWork,
              skipsWork,
            ),
            keyMoment: startsTooLate,
          },
        ],
        cures: [
          {
            ...say(
              'The database started only requests with over 100 ms left. The work took {workMs} ms, so each answer came in time.',
              skipsWork,
              not(wastesWork),
              not(outlastsMargin),
            ),
            keyMoment: worksForUsers,
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'No work is wasted because of the queue',
    keptIf: not(...finishesTooLate),
    failures: [
      { ...say('The database was 100 % busy, for nobody', isBusy, servesNobody), reaction: givesUp },
      { ...say('The database finished answers too late'), reaction: givesUp },
    ],
  },
  price: {
    text: 'Every user is served within 1 s',
    keptIf: allOf(servesAll, hasNoFailure),
    failures: [
      { ...say('In the end, no user was served', servesNobody), reaction: givesUp },
      say('In the end, only {per cent served now} % were served', not(servesAll)),
      say('Users got no answer for a while'),
    ],
  },
  vacuous: say('The users are offline', areUsersOffline),
  reasons: [
    say(
      'The users send nothing while they are down. Remove the crash, and try slowing the database.',
      areUsersOffline,
    ),
    say('No request reaches the database, so no user gets an answer. Repair your fault.', isBlocked),
    say(
      'The network alone takes longer than a user waits, so every answer is late, even with an empty queue.',
      isLinkTooSlow,
    ),
    {
      ...say(
        'The queue takes over 1 s. Without a deadline, the database can’t tell which users have left.',
        wastesWork,
        servesNobody,
        isQueueTooLong,
        not(hasDeadline),
      ),
      keyMoment: worksForNobody,
    },
    say(
      'The queue keeps growing, and answers come too late. Without a deadline, the database skips nothing.',
      wastesWork,
      isQueueTooLong,
      not(hasDeadline),
    ),
    {
      ...say(
        'Without a margin, the database starts requests that are nearly late, and finishes them too late.',
        wastesWork,
        skipsWork,
        hasDeadline,
        not(hasMargin),
      ),
      keyMoment: startsTooLate,
    },
    {
      ...say(
        'The work now takes {workMs} ms, which is more than the margin. Users leave while the database works.',
        wastesWork,
        skipsWork,
        hasDeadline,
        outlastsMargin,
      ),
      keyMoment: startsTooLate,
    },
    {
      ...say(
        'Queue and link together take over 1 s. The margin is too small for the work plus the travel.',
        not(servesAll),
        isDelayed,
        skipsWork,
        hasDeadline,
        hasLateAnswers,
      ),
      keyMoment: startsTooLate,
    },
    say(
      'Messages get lost, and nothing sends them again. Their users wait 1 s, and leave.',
      isLossy,
      not(servesAll),
    ),
    {
      ...say(
        'The database is too slow to serve everybody. It skips what it can’t finish in time, and wastes no work.',
        isTooSlow,
        skipsWork,
        hasDeadline,
        not(wastesWork),
      ),
      keyMoment: worksForUsers,
    },
    say(
      'Every answer came within 1 s, so no work was wasted. Make the database too slow for its users.',
      hasNoFailure,
    ),
    say(
      'Your fault kept some users from getting an answer. It has ended, and all users are served again.',
      servesAll,
    ),
  ],
});
