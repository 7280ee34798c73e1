import { defineSandbox, not, now, run, say } from '#/course/author';
import {
  areUsersOffline,
  END,
  givesUp,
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
} from './site';

const hasDeadline = now.params({ propagatesDeadline: true });
const hasMargin = not(now.params({ minRemainingUs: 0 }));
const isConnected = run.hasFacts({ isBlocked: false, isLossy: false });
const wastesWork = run.measures('wasted work', END, { node: 'database', atLeast: 0.01 });
const skipsWork = run.measures('errors', END, { node: 'database', atLeast: 0.01 });
const hasLateAnswers = not(...['users', 'web'].map((node) => now.node(node, { state: { lateReplies: 0 } })));
const outlastsMargin = run.counts('workMs', { atLeast: 100 });

export default defineSandbox({
  ...liveSite,
  replays: 'work-for-nobody',
  attack: ['slider 3'],
  rules: 'Try to make your database work for nobody now.',
  healthy: 'Every request has plenty of time left, so the database skips none.',
  variant: { ...liveSite.variant, knobs: { slowdown: 1, 'propagate-deadline': true } },
  switches: [
    { id: 'deadline', label: 'Send the deadline', off: { knobs: { 'propagate-deadline': false } } },
    { id: 'margin', label: 'Margin of 100 ms', off: { params: { minRemainingUs: 0 } } },
  ],
  outcomes: [
    { when: [areUsersOffline], text: 'The users are offline', status: 'degraded' },
    { when: [isBusy, servesNobody], text: '100 % busy, 0 % served', status: 'violated', reaction: givesUp },
    { when: [servesNobody], text: 'No user is served', status: 'violated', reaction: givesUp },
    {
      when: [wastesWork],
      text: 'Work is wasted, and {per cent served now} % are served',
      status: 'violated',
      reaction: givesUp,
    },
    { when: [hasNoFailure], text: 'Every user is served', status: 'ok' },
    { when: [servesAll], text: 'Every user is served again', status: 'degraded' },
    { when: [not(servesAll)], text: '{per cent served now} % of users are served', status: 'degraded' },
  ],
  reasons: [
    say('They send no requests until you restart them.', areUsersOffline),
    say('No request reaches the database, and a deadline can’t change that. Repair your fault.', isBlocked),
    say('The network alone takes longer than a user waits, so every answer is late.', isLinkTooSlow),
    say(
      'The queue takes over 1 s. Without a deadline, the database can’t tell which users have left.',
      wastesWork,
      isQueueTooLong,
      not(hasDeadline),
    ),
    say(
      'Without a margin, the database starts requests that are nearly late, and finishes them too late.',
      wastesWork,
      skipsWork,
      hasDeadline,
      not(hasMargin),
    ),
    say(
      'The work now takes {workMs} ms, which is more than the margin. Users leave while the database works.',
      wastesWork,
      skipsWork,
      hasDeadline,
      outlastsMargin,
    ),
    say(
      'Queue and link together take over 1 s. The margin is too small for the work plus the travel.',
      not(servesAll),
      isDelayed,
      skipsWork,
      hasDeadline,
      hasLateAnswers,
    ),
    say(
      'Messages get lost, and a deadline can’t replace them. Their users wait 1 s, and leave.',
      isLossy,
      not(servesAll),
    ),
    say(
      'The database is too slow to serve everybody. It skips what it can’t finish in time, and wastes no work.',
      isTooSlow,
      skipsWork,
      hasDeadline,
      not(wastesWork),
    ),
    say('Every answer came within the 1 s that a user waits.', hasNoFailure),
    say(
      'Some users got no answer earlier. Now, every answer comes within the 1 s that a user waits.',
      servesAll,
    ),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With both fixes on and a healthy network, make the database waste work.',
      when: [hasDeadline, hasMargin, isConnected, not(isDelayed), wastesWork],
      hint: 'The database starts any request that has over 100 ms left. What if the work takes longer?',
      solution: ['slider 10'],
    },
    {
      id: 'sandbox-2',
      text: 'With both fixes on, keep the database 100 % busy, and serve no user.',
      when: [hasDeadline, hasMargin, isConnected, isBusy, servesNobody],
      hint: 'A request says how much time was left when it was sent. Slow the database, and then delay a link.',
      solution: ['slider 3', 'delay users web 200ms'],
    },
  ],
});
