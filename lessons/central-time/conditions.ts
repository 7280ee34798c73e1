/** What the puzzles and the timeline share. */

import { adapt, keyMoment, ms, not, range, run, second, withoutNodes } from '#/course/author';
import scenario from './scenario';

export const withoutTimestampServer = adapt(withoutNodes(scenario, 'time'), {
  knobs: { 'replication-delay': { label: 'Delay A to B', kind: range(4, 20, 2, 'ms') } },
  // Timeouts and resends come soon enough to fit on the timeline.
  params: { gossipUs: 140 * ms, timeoutUs: 120 * ms },
  stop: { atUs: second },
  playbackUsPerSecond: 4_000,
});
/** A's update reaches B just before the cancellation does. */
export const healthy = { timestamps: 'hybrid', error: 20, 'replication-delay': 4 };

export const bothHave = (value: string) => run.hasFacts({ storedValues: [value, value] });
export const isCancelDone = run.has({ type: 'completed', node: 'bank', outcome: 'ok' });
export const updateArrives = { type: 'delivered', kind: 'gossip', to: 'B' } as const;
export const cancelArrives = { type: 'delivered', kind: 'write', to: 'B' } as const;
export const isUpdateFirst = run.inOrder(updateArrives, cancelArrives);
export const looksOlder = run.counts('stampLeadMs', { atMost: -1 });
export const isLost = run.counts('discarded', 1);
export const isOrderDone = run.has({ type: 'completed', node: 'shop', outcome: 'ok' });
export const isBaked = [isCancelDone, bothHave('ordered')];

export const stampsUnaware = keyMoment(
  { after: cancelArrives },
  'B hasn’t heard of the order, so it uses its own slow clock.',
  not(run.has(updateArrives)),
  looksOlder,
);
export const stampsTooEarly = keyMoment(
  { after: cancelArrives },
  'Server A has said “done”, but B gives an earlier timestamp.',
  isOrderDone,
  looksOlder,
);
export const hasCaughtUp = keyMoment(
  { after: cancelArrives },
  'By now, even B’s slow clock has passed the order’s timestamp.',
  run.counts('stampLeadMs', { atLeast: 1 }),
);

export const baked = {
  when: isBaked,
  text: 'A cancelled pizza gets baked',
  status: 'violated',
  reaction: { person: 'Cook', mood: 'upset', says: 'Who pays?' },
} as const;
export const unconfirmed = {
  when: [not(isCancelDone)],
  text: 'No cancellation was confirmed',
  status: 'degraded',
} as const;
export const disagreeing = {
  when: [not(bothHave('cancelled'))],
  text: 'The servers disagree',
  status: 'degraded',
} as const;
export const cancelled = {
  when: [bothHave('cancelled')],
  text: 'The order is cancelled',
  status: 'ok',
} as const;
