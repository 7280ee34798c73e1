import { anyOf, defineSandbox, disturbed, ms, not, now, run, say, used } from '#/course/author';
import {
  baked,
  bothHave,
  cancelArrives,
  cancelled,
  disagreeing,
  hasCaughtUp,
  healthy,
  isBaked,
  isCancelDone,
  isLost,
  isOrderDone,
  isUpdateFirst,
  looksOlder,
  stampsTooEarly,
  stampsUnaware,
  unconfirmed,
  withoutTimestampServer,
} from './conditions';
import timeline from './timeline';

const waits = now.params({ commitWaitUs: 40 * ms });
const isHybrid = now.params({ timestamps: 'hybrid' });
const isCancelled = [isCancelDone, bothHave('cancelled')];
const isClockWorse = run.inOrder({ type: 'clock changed', node: 'B' }, cancelArrives);
const isUntouched = not(
  anyOf(
    used('slider'),
    isClockWorse,
    disturbed('write'),
    run.inOrder({ type: 'restarted', node: 'bank' }, cancelArrives),
    disturbed({ kind: 'gossip', from: 'A' }),
    disturbed({ kind: 'done', from: 'A' }),
  ),
);

export default defineSandbox({
  replays: 'bake-it-anyway',
  attack: ['slider 12'],
  rules: 'Try to get the cancelled pizza baked now.',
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
  outcomes: [
    { ...baked, when: [isLost, not(waits)] },
    { ...baked, when: [isLost], status: 'uncovered' },
    { ...unconfirmed, status: 'uncovered' },
    { ...disagreeing, status: 'uncovered' },
    { ...cancelled, when: [isUntouched], status: 'untested' },
    { when: [waits], text: 'Cancelled, but a save took {writeMs} ms', status: 'degraded' },
    cancelled,
  ],
  reasons: [
    {
      ...say(
        'The wait covers clocks that are 20 ms wrong, but B’s was 40 ms slow. A confirmed write was lost.',
        isLost,
        waits,
      ),
      keyMoment: stampsTooEarly,
    },
    {
      ...say('B didn’t know A’s timestamp yet, and nothing waited for B’s slow clock.', isLost, isHybrid),
      keyMoment: stampsUnaware,
    },
    { ...say('B used only its slow clock, so “cancelled” looked older.', isLost), keyMoment: stampsTooEarly },
    say(
      'The shop’s order got no “done”. The fixes only put writes in order, and no confirmed write was lost.',
      not(isOrderDone),
    ),
    say(
      'Billing’s write didn’t finish. The fixes don’t retry it, but Billing got no false “done”.',
      not(isCancelDone),
    ),
    say(
      'An update can’t get through, which the fixes don’t cover. Once it does, “cancelled” will lose.',
      looksOlder,
    ),
    say(
      'An update can’t get through, which the fixes don’t cover. Once it does, “cancelled” will win.',
      not(bothHave('cancelled')),
    ),
    say(
      'A’s update and both writes travelled as usual. Try slowing the update, or setting B’s clock back early.',
      isUntouched,
    ),
    {
      ...say(
        'A held its “done” back for 40 ms. By then, even B’s slow clock had reached the order’s timestamp.',
        waits,
        not(isClockWorse),
      ),
      keyMoment: hasCaughtUp,
    },
    say(
      'By luck, A’s update told B the order’s timestamp {gap} before “cancelled” arrived.',
      isHybrid,
      isUpdateFirst,
    ),
    {
      ...say('By luck, Billing’s write came so late that B’s slow clock had reached the order’s timestamp.'),
      keyMoment: hasCaughtUp,
    },
  ],
  goals: [
    {
      id: 'sandbox-1',
      text: 'With both fixes on, get the pizza baked with a bad clock and one lost message.',
      when: [
        ...isBaked,
        waits,
        isHybrid,
        run.has({ type: 'dropped' }, 1),
        run.has({ type: 'dropped', kind: 'gossip', from: 'A', message: 1 }),
      ],
      hint: 'Set B’s clock back, so that the wait is too short. Which message still protects the cancellation?',
      solution: ['action', 'drop gossip 1 A>B'],
    },
    {
      id: 'sandbox-2',
      text: 'With both fixes off, make “cancelled” win.',
      when: [...isCancelled, not(waits), not(isHybrid)],
      hint: 'Let the network do the waiting. The two writes must reach their servers 40 ms apart, so delay two links.',
      solution: ['off wait', 'off hybrid', 'delay shop A 20ms', 'delay bank B 20ms'],
    },
  ],
});
