import { anyOf, defineSandbox, not, now, run, say, set, used } from '#/course/author';
import {
  hasCallMissedWeb,
  hasFewFailures,
  hasKeptCallsOut,
  hasNoFailure,
  hasOverflowed,
  haveUsersCrashed,
  isBack,
  liveShop,
  staysDown,
} from './shop';

const hasBudget = now.params({ budget: true });
const hasClosed = used('action');
const isStillClosed = now.params({ rejectsAll: true });
const hasActiveFault = run.hasFacts({ hasActiveFault: true });
const isInStorm = [staysDown, run.measures('rate', [8, 10], { node: 'database', atLeast: 20.5 })];
const NEEDS_THREE_MOVES = 'It takes a storm without the budget, and then a closure that never ends.';
const closesInStorm = [isStillClosed, hasOverflowed, not(hasBudget)];

export default defineSandbox({
  ...liveShop,
  canResizeFaults: true,
  replays: 'keep-the-shop-down',
  attack: ['slider 3'],
  rules: 'Try to keep your shop down now.',
  healthy: 'Every answer comes in time, so no service retries, and every user is served.',
  variant: { knobs: { slowdown: 1 }, params: { budget: true, budgetPercent: 10 } },
  action: { label: 'Close shop', command: set('rejectsAll', true), endCommand: set('rejectsAll', false) },
  switches: [{ id: 'budget', label: 'Retry budget of 10 %', off: { params: { budget: false } } }],
  outcomes: [
    {
      when: isInStorm,
      text: 'The shop stays down',
      status: 'violated',
      reaction: { person: 'Customer', mood: 'upset', says: 'It’s still down!' },
    },
    {
      when: closesInStorm,
      text: 'The shop collapsed, and is still closed',
      status: 'violated',
      unreached: NEEDS_THREE_MOVES,
    },
    { when: [isStillClosed], text: 'The shop is still closed', status: 'degraded' },
    { when: [hasActiveFault, not(isBack)], text: 'Calls fail while your fault lasts', status: 'violated' },
    { when: [hasNoFailure], text: 'No call failed', status: 'ok' },
    { when: [hasFewFailures], text: 'Almost no call failed', status: 'degraded' },
    { when: [isBack], text: 'Calls failed, but the shop is back', status: 'degraded' },
    {
      when: [not(isBack)],
      text: 'Calls still fail',
      status: 'violated',
      unreached: 'Every swept try ends in a storm or recovers, but a mix of many faults might not.',
    },
  ],
  reasons: [
    say(
      'Without the budget, retries turn 10 calls per second into over 20 requests. The database can handle 17.',
      ...isInStorm,
      not(hasBudget),
    ),
    {
      text: 'Without the budget, the database’s queue overflowed. Open the shop again, and see whether the storm is over.',
      when: closesInStorm,
      unreached: NEEDS_THREE_MOVES,
    },
    say('Web rejects every new call until you open the shop again.', isStillClosed),
    say('End it, and see whether the shop comes back by itself.', hasActiveFault, not(isBack)),
    say(
      'The database’s queue overflowed. But the budget allowed few retries, so the queue emptied again.',
      isBack,
      hasOverflowed,
      hasBudget,
    ),
    say(
      'You kept new calls out, and the full queue emptied. Answers came in time again, so the retries stopped.',
      isBack,
      hasOverflowed,
      anyOf(hasClosed, hasKeptCallsOut),
    ),
    {
      ...say(
        'The database’s queue overflowed, but it emptied again. Then answers came in time, and retries stopped.',
        isBack,
        hasOverflowed,
      ),
      unreached: 'In every swept try without the budget, an overflow lasts unless calls are kept out.',
    },
    say(
      'Web rejected new calls while the shop was closed. A rejected call puts no load on the database.',
      isBack,
      hasClosed,
    ),
    say('The users sent nothing while they were down, and no storm began.', isBack, haveUsersCrashed),
    say(
      'Some calls never reached Web. Users don’t retry, so those calls added no load.',
      isBack,
      hasCallMissedWeb,
    ),
    say(
      'Every answer came within the 3 s that a user waits, and the database’s queue never overflowed.',
      hasNoFailure,
    ),
    say(
      'A budget doesn’t prevent every failure. But it allows too few retries to keep a storm going.',
      isBack,
      hasBudget,
    ),
    say('The database’s queue never overflowed, and no storm began. Try a stronger fault.', isBack),
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'Without the budget, overflow the database’s queue. Then get the shop back.',
      when: [not(hasBudget), hasOverflowed, isBack],
      hint: 'Start a storm, and close the shop. Then drag the end of that bar, until the queues have time to empty.',
      solution: ['off budget', 'slider 3', 'action from 4000ms to 8000ms'],
    },
  ],
});
