import {
  allOf,
  anyOf,
  defineSandbox,
  keyMoment,
  not,
  now,
  run,
  say,
  second,
  set,
  used,
} from '#/course/author';
import {
  databaseAt,
  hasActiveFault,
  hasCallMissedWeb,
  hasKeptCallsOut,
  hasNoFailure,
  hasNoRetry,
  hasOverflowed,
  haveUsersCrashed,
  isBack,
  isQueueEmpty,
  liveShop,
  queueShrinks,
  staysDown,
  stormGoesOn,
} from './shop';

const hasBudget = now.params({ budget: true });
const hasClosed = used('action');
const isStillClosed = now.params({ rejectsAll: true });
const areUsersOffline = now.node('users', { status: 'crashed' });
/** The slowdown and the closing each change a setting twice. */
const reopens = { type: 'command', verb: 'set', nth: 4 } as const;
const isInStorm = [staysDown, run.measures('rate', [8, 10], { node: 'database', atLeast: 20.5 })];

export default defineSandbox({
  ...liveShop,
  canResizeFaults: true,
  replays: 'keep-the-shop-down',
  attack: ['slider 3'],
  rules: 'Try to keep your shop down.',
  healthy: 'Every answer comes in time, so no service retries, and every user is served.',
  variant: { knobs: { slowdown: 1 }, params: { budget: true, budgetPercent: 10 } },
  action: { label: 'Close shop', command: set('rejectsAll', true), endCommand: set('rejectsAll', false) },
  switches: [
    {
      id: 'budget',
      label: 'Retry budget of 10 %',
      off: { params: { budget: false } },
      attack: ['off budget', 'delay stock database 250ms'],
      round: {
        goal: 'Retries have no budget. Keep the shop down after your fault.',
        start: ['off budget', 'delay stock database 40ms'],
        prompt: 'The link from Stock to the database is slow for 2 s. Raise its delay with the slider.',
        misses: [
          say('Every answer still came within 400 ms, so no service retried. Add more delay.', hasNoRetry),
        ],
        breaks: [
          {
            ...say(
              'Late answers caused retries, and retries filled the database’s queue. Now that queue makes every answer late.',
              ...isInStorm,
              hasOverflowed,
            ),
            keyMoment: stormGoesOn,
          },
        ],
        cures: [
          {
            ...say(
              'Calls still failed during your fault. But the budget allowed so few retries that the shop recovered.',
              isBack,
              not(hasNoFailure),
            ),
            keyMoment: keyMoment(
              5 * second,
              'Few retries were allowed, so the database has room again.',
              not(hasActiveFault),
              databaseAt(5, 'rate', { atMost: 16 }),
            ),
          },
        ],
      },
    },
  ],
  guarantee: {
    text: 'The shop works for the last 2 s',
    keptIf: isBack,
    failures: [
      say('The shop stayed down', ...isInStorm),
      say('The shop was still closed', isStillClosed),
      say('Calls were still failing at the end'),
    ],
  },
  price: {
    text: 'Every call succeeds',
    keptIf: hasNoFailure,
    failures: [say('Some calls failed')],
  },
  vacuous: {
    ...say('The users are offline', areUsersOffline),
    unreached: 'The sample lacks it: crash users from 1000ms.',
  },
  reasons: [
    say(
      'Users who are down can’t make their calls. Try slowing the database while they are calling.',
      anyOf(areUsersOffline, allOf(hasNoRetry, haveUsersCrashed)),
    ),
    say(
      'Retries still overload the database. Keep the shop closed for longer, until your fault is over and the queues are empty.',
      ...isInStorm,
      not(hasBudget),
      not(hasActiveFault),
      hasClosed,
    ),
    {
      ...say(
        'Without the budget, retries turn 10 calls into over 20 requests per second. The database can handle 17 per second.',
        ...isInStorm,
        not(hasBudget),
      ),
      keyMoment: stormGoesOn,
    },
    say(
      'A closed shop rejects every call, whatever its services do. To open it, drag its bar’s end left.',
      isStillClosed,
    ),
    say(
      'The shop can recover only after a fault has ended. To end yours, drag its bar’s end left.',
      hasActiveFault,
      not(isBack),
    ),
    say(
      'Calls to a closed shop fail, but users don’t retry them. A storm needs a fault while the shop is open.',
      hasNoRetry,
      hasClosed,
    ),
    say(
      'Some calls never reached Web, but users don’t retry. Let the calls in, and try slowing the database.',
      hasNoRetry,
      hasCallMissedWeb,
    ),
    say(
      'Every service got its answers within 400 ms. Try slowing the database until they come too late.',
      hasNoRetry,
    ),
    {
      ...say(
        'Calls failed while the queue was full. But the budget allowed few retries, so the queue emptied.',
        isBack,
        hasOverflowed,
        hasBudget,
      ),
      keyMoment: queueShrinks,
    },
    {
      ...say(
        'You kept new calls out, and the full queue emptied. Answers came in time again, so the retries stopped.',
        isBack,
        hasOverflowed,
        anyOf(hasClosed, hasKeptCallsOut),
      ),
      keyMoment: keyMoment(
        { before: reopens },
        'The shop is closed, and the database has caught up.',
        isStillClosed,
        isQueueEmpty,
      ),
    },
    say('The budget allowed a few retries, and the database had room for them.', hasNoFailure, hasBudget),
    say('Some calls failed, but the budget allowed too few retries to start a storm.', isBack, hasBudget),
    say(
      'Luckily, the retries started no storm, even without a budget. Any failures passed soon after your fault.',
      isBack,
    ),
  ],
});
