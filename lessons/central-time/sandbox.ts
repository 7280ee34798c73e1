import { defineSandbox, ms, not, now, run, say } from '#/course/author';
import {
  bothHave,
  healthy,
  isBaked,
  isCancelDone,
  isOrderDone,
  isUpdateFirst,
  outcomes,
  withoutTimestampServer,
} from './conditions';
import timeline from './timeline';

const waits = now.params({ commitWaitUs: 40 * ms });
const isHybrid = now.params({ timestamps: 'hybrid' });
const isCancelled = [isCancelDone, bothHave('cancelled')];
const isLost = run.counts('discarded', 1);
const isClockWorse = run.inOrder(
  { type: 'clock changed', node: 'B' },
  { type: 'delivered', kind: 'write', to: 'B' },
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
    { id: 'wait', label: 'Commit wait', off: { knobs: { wait: 0 } } },
    { id: 'hybrid', label: 'Hybrid clocks', off: { knobs: { timestamps: 'wall clock' } } },
  ],
  outcomes: [
    { when: [...isCancelled, waits], text: 'A save took {writeMs} ms', status: 'degraded' },
    ...outcomes,
  ],
  reasons: [
    say(
      'B’s clock was outside its error bound, so the wait was too short. No server noticed.',
      isLost,
      waits,
    ),
    say('B didn’t know A’s timestamp yet, and nothing waited for B’s slow clock.', isLost, isHybrid),
    say('B used only its slow clock, so “cancelled” looked older.', isLost),
    say('The shop heard no “done”, so it never asked the bank.', not(isOrderDone)),
    say('Billing’s write didn’t finish, so Billing can’t count on the cancellation.', not(isCancelDone)),
    say(
      'The winning write hasn’t reached the other server. They compare timestamps only once they can talk.',
      not(bothHave('cancelled')),
    ),
    say(
      '“Cancelled” won: after A’s wait, even B’s slow clock had reached the order’s timestamp.',
      waits,
      not(isClockWorse),
    ),
    say(
      'By luck, A’s update told B the order’s timestamp before Billing’s write arrived.',
      isHybrid,
      isUpdateFirst,
    ),
    say('By luck, Billing’s write came so late that B’s slow clock had reached the order’s timestamp.'),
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
