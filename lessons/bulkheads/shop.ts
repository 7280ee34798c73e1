/** The running shop that the puzzles share, and the conditions that tell its runs apart. */

import { anyOf, keyMoment, ms, now, run, second, used } from '#/course/author';
import lessonScenario from './scenario';
import { chart } from './timeline';

export const scenario = { ...lessonScenario, tryStartUs: 2 * second, playbackUsPerSecond: 1400 * ms };

export const liveShop = {
  // Each try looks this far past its end for lasting harm. That is a blocked worker, which shows at once.
  scenario: { ...scenario, gracePeriodUs: 2 * second },
  chart,
  slider: 'slower',
  moments: [{ id: 'soon', label: 'after 1 s', atUs: 3 * second }],
  settleUs: 5 * second,
};

export const noOrderFails = run.counts('failed orders', 0);
export const noReviewFails = run.counts('visitors without reviews', 0);
export const touchesOrders = anyOf(used('customers'), used('crash shop'));
export const areCustomersOffline = now.node('customers', { status: 'crashed' });
/** These workers wait for a review that is lost. */
export const hasBlockedWorkers = (atLeast: number) => run.counts('blocked workers', { atLeast });

export const noPizza = { person: 'Nora', mood: 'annoyed', says: 'I only want a pizza!' } as const;

export const hasWall = now.params({ layout: 'split' });
export const rejectsOrder = { type: 'sent', kind: 'rejection', to: 'customers' } as const;
export const rejectsReview = { ...rejectsOrder, to: 'readers' } as const;

export const reviewsHoldWorkers = keyMoment(
  { after: { ...rejectsOrder, nth: 5 } },
  'Workers wait for reviews, so new orders find no room.',
  now.params({ layout: 'shared' }),
  run.has(rejectsOrder, { atLeast: 5 }),
);

export const wallHolds = keyMoment(
  { after: rejectsReview },
  'Reviews fill their side of the wall, and no order fails.',
  hasWall,
  noOrderFails,
);
