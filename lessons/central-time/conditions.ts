/** What the puzzles, the timeline and the sandbox share. */

import { adapt, ms, not, range, run, second, withoutNodes } from '#/course/author';
import scenario from './scenario';

export const withoutTimestampServer = adapt(withoutNodes(scenario, 'time'), {
  knobs: { 'replication-delay': { label: 'A to B takes', kind: range(4, 20, 2, 'ms') } },
  // Timeouts and resends come soon enough to fit on the timeline.
  params: { gossipUs: 140 * ms, timeoutUs: 120 * ms },
  stop: { atUs: second },
  playbackUsPerSecond: 4_000,
});
/** A's update reaches B just before the cancellation does. */
export const healthy = { timestamps: 'hybrid', error: 20, 'replication-delay': 4 };

export const bothHave = (value: string) => run.hasFacts({ storedValues: [value, value] });
export const isCancelDone = run.has({ type: 'completed', node: 'bank', outcome: 'ok' });
export const isUpdateFirst = run.inOrder(
  { type: 'delivered', kind: 'gossip', to: 'B' },
  { type: 'delivered', kind: 'write', to: 'B' },
);
export const isOrderDone = run.has({ type: 'completed', node: 'shop', outcome: 'ok' });
export const isBaked = [isCancelDone, bothHave('ordered')];

export const outcomes = [
  {
    when: isBaked,
    text: 'A cancelled pizza gets baked',
    status: 'violated',
    reaction: { person: 'Cook', mood: 'upset', says: 'Who pays?' },
  },
  { when: [not(isCancelDone)], text: 'No “done” for Billing', status: 'degraded' },
  { when: [bothHave('cancelled')], text: 'The order is cancelled', status: 'ok' },
  { when: [isCancelDone], text: 'The servers disagree', status: 'degraded' },
] as const;
