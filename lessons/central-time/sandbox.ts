import { allOf, anyOf, defineSandbox, ms, not, now, run, say } from '#/course/author';
import {
  baked,
  bothHave,
  cancelArrives,
  hasCaughtUp,
  healthy,
  isCancelDone,
  isLost,
  isOrderDone,
  isUpdateFirst,
  looksOlder,
  stampsTooEarly,
  stampsUnaware,
  withoutTimestampServer,
} from './conditions';
import timeline from './timeline';

const waits = now.params({ commitWaitUs: 40 * ms });
const isHybrid = now.params({ timestamps: 'hybrid' });
const serversAgree = anyOf(bothHave('cancelled'), bothHave('ordered'));
const isQuick = run.counts('writeMs', { atMost: 30 });
/** With the wait, an undisturbed save takes 46 ms. */
const isSlowerThanWait = run.counts('writeMs', { atLeast: 47 });
const isClockWorse = run.inOrder({ type: 'clock changed', node: 'B' }, cancelArrives);

export default defineSandbox({
  replays: 'bake-it-anyway',
  attack: ['slider 12'],
  rules: 'Try to undo a confirmed cancellation.',
  healthy: 'Each server waits 40 ms before “done”, and “cancelled” wins.',
  scenario: { ...withoutTimestampServer, playbackUsPerSecond: 4_600 },
  variant: { knobs: { ...healthy, wait: 40 } },
  slider: 'replication-delay',
  action: { label: 'Clock back', command: { verb: 'clock', node: 'B', stepUs: -20 * ms } },
  timeline,
  settleUs: 600 * ms,
  switches: [
    { id: 'wait', label: 'Commit wait', off: { knobs: { wait: 0 } }, attack: ['off wait', 'slider 12'] },
    {
      id: 'hybrid',
      label: 'Hybrid clocks',
      off: { knobs: { timestamps: 'wall clock' } },
      attack: ['off hybrid', 'off wait', 'slider 6'],
    },
  ],
  guarantee: {
    text: 'Once confirmed, a cancellation stays',
    keptIf: not(isLost),
    failures: [{ ...say('A confirmed cancellation was undone'), reaction: baked.reaction }],
  },
  price: {
    text: 'Servers agree, and each save takes ≤ 30 ms',
    keptIf: allOf(isCancelDone, serversAgree, isQuick),
    failures: [
      say('The shop’s pizza order got no “done”', not(isOrderDone)),
      say('Billing’s request to cancel got no “done”', not(isCancelDone)),
      say('One server’s copy was still out of date', not(serversAgree)),
      say('A save took {writeMs} ms, over the 30 ms limit'),
    ],
  },
  reasons: [
    {
      ...say(
        'Each save waited 40 ms, which assumes that no clock is over 20 ms wrong. B’s clock was slower than that.',
        isLost,
        waits,
      ),
      keyMoment: stampsTooEarly,
    },
    {
      ...say(
        'Your fault slowed a save, but B’s slow clock still gave “cancelled” the earlier timestamp.',
        isLost,
        not(isQuick),
      ),
      keyMoment: stampsTooEarly,
    },
    {
      ...say('B didn’t know A’s timestamp yet, and nothing waited for B’s slow clock.', isLost, isHybrid),
      keyMoment: stampsUnaware,
    },
    { ...say('B used only its slow clock, so “cancelled” looked older.', isLost), keyMoment: stampsTooEarly },
    say(
      'The shop heard no “done” in time, so it never asked the bank, and nothing was cancelled.',
      not(isOrderDone),
    ),
    say(
      'Billing heard no “done” in time and doesn’t retry, so it can’t count on the cancellation.',
      not(isCancelDone),
    ),
    say(
      'By luck, A’s update hasn’t reached B. Once it does, “cancelled” will lose, because it looks older.',
      looksOlder,
    ),
    say('B’s update hasn’t reached A. Once it does, “cancelled” will win there too.', not(serversAgree)),
    {
      ...say(
        'The 40 ms wait let B’s slow clock reach the order’s timestamp. Your fault made a save even slower.',
        waits,
        not(isClockWorse),
        isSlowerThanWait,
      ),
      keyMoment: hasCaughtUp,
    },
    {
      ...say(
        'Each save waited 40 ms before “done”. By then, even B’s slow clock had reached the order’s timestamp.',
        waits,
        not(isClockWorse),
      ),
      keyMoment: hasCaughtUp,
    },
    say(
      'By luck, A’s update told B the timestamp to beat. Each save waited 40 ms, too little for so slow a clock.',
      waits,
      isHybrid,
      isUpdateFirst,
    ),
    say(
      'By luck, A’s update told B the order’s timestamp {gap} before “cancelled” arrived.',
      isHybrid,
      isUpdateFirst,
      isQuick,
    ),
    say(
      'By luck, A’s update told B the order’s timestamp in time. But your fault made a save slow.',
      isHybrid,
      isUpdateFirst,
    ),
    {
      ...say('By luck, a save was held up until B’s slow clock had reached the order’s timestamp.'),
      keyMoment: hasCaughtUp,
    },
  ],
});
