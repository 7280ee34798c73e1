import { allOf, anyOf, defineSandbox, keyMoment, ms, not, now, run, say } from '#/course/author';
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
  // A resends soon, so that a lost update still arrives on the timeline.
  variant: { knobs: { ...healthy, wait: 40 }, params: { gossipUs: 100 * ms } },
  slider: 'replication-delay',
  action: { label: 'Clock back', command: { verb: 'clock', node: 'B', stepUs: -20 * ms } },
  timeline,
  settleUs: 600 * ms,
  switches: [
    {
      id: 'hybrid',
      label: 'Hybrid clocks',
      off: { knobs: { timestamps: 'wall clock' } },
      attack: ['off hybrid', 'off wait'],
      round: {
        goal: 'Hybrid clocks and the commit wait are both off.',
        prompt:
          'Server A’s update reaches B in time, but B’s clock is slow. Watch the timestamp of “cancelled”.',
        timeline: { ...timeline, untilUs: 44 * ms },
        cures: [
          {
            ...say(
              'The update told B the order’s timestamp, so B gave “cancelled” a later one. That works only if the update comes first.',
              isUpdateFirst,
              bothHave('cancelled'),
            ),
            keyMoment: keyMoment(
              { after: cancelArrives },
              'B counts on from A’s 48, and ignores its own slow clock.',
              isUpdateFirst,
              run.has({ type: 'persisted', node: 'B', contains: '48 ms + 2 by B' }),
            ),
          },
        ],
      },
    },
    {
      id: 'wait',
      label: 'Commit wait',
      off: { knobs: { wait: 0 } },
      attack: ['off wait', 'slider 6', 'cut A B from 26ms to 76ms'],
      round: {
        goal: 'Clocks are hybrid, but servers don’t wait. Undo the cancellation.',
        start: ['off wait', 'slider 6', 'cut A B from 48ms to 98ms'],
        prompt: 'Servers A and B lose their link for 50 ms. Drag that cut onto A’s update, “ordered 48”.',
        timeline: { ...timeline, untilUs: 124 * ms },
        misses: [
          say(
            'Server A’s update reached B before the cut, so B knew which timestamp to beat. Cut earlier.',
            isUpdateFirst,
          ),
        ],
        breaks: [
          {
            ...say(
              'The cut stopped A’s update, and the bank carries no timestamp. So B used its slow clock, and “cancelled” looked older.',
              isLost,
              not(isUpdateFirst),
            ),
            keyMoment: stampsUnaware,
          },
        ],
        cures: [
          {
            ...say(
              'Server A held “done” until even B’s slow clock was past the order’s timestamp. The price: each save took {writeMs} ms.',
              bothHave('cancelled'),
              not(isUpdateFirst),
              not(isQuick),
            ),
            keyMoment: hasCaughtUp,
          },
        ],
      },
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
