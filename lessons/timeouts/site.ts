/** The running site that the puzzles share, and the conditions that tell its runs apart. */

import { keyMoment, ms, now, run, second, set } from '#/course/author';
import lessonScenario, { evenWork } from './scenario';
import { chart } from './timeline';

export const scenario = {
  ...lessonScenario,
  script: lessonScenario.script?.map((slowdown) => ({ ...slowdown, at: second })),
  stop: { atUs: 9 * second },
  // Each try looks this far past its end for lasting harm. A fast database empties its queue in that time.
  gracePeriodUs: 3 * second,
};

/** Changes nothing. Without it, a crash of the users would end the run while the database still looks busy. */
const lastEvent = { at: 8900 * ms, command: set('callsPerSecond', 50) };

export const liveSite = {
  scenario,
  variant: { ...evenWork, knobs: { slowdown: 1 }, script: [lastEvent] },
  chart,
  slider: 'slowdown',
  moments: [{ id: 'soon', label: 'after 1 s', atUs: second }],
  // The last 2 s are judged, so the queue has 4 s to fill or to drain.
  settleUs: 6 * second,
};

/** In seconds. By then, an overload has filled the queue. */
export const END = [7, 9] as const;
export const isBusy = run.measures('saturation', END, { node: 'database', atLeast: 0.99 });
export const servesNobody = run.measures('goodput', END, { atMost: 0 });
export const servesAll = run.measures('errors', END, { atMost: 0 });
export const hasNoFailure = run.measures('errors', [0, 9], { atMost: 0 });

export const areUsersOffline = now.node('users', { status: 'crashed' });
export const isBlocked = run.hasFacts({ isBlocked: true });
export const isLossy = run.hasFacts({ isLossy: true });
export const isDelayed = run.counts('linkDelayMs', { atLeast: 1 });
/** The queue alone takes longer than a user waits. */
export const isQueueTooLong = run.counts('backlogMs', { atLeast: 1000 });
/** The database can handle fewer than the 50 requests per second that users send. */
export const isTooSlow = run.counts('workMs', { atLeast: 21 });

export const givesUp = { person: 'Nora', mood: 'annoyed', says: 'I give up!' } as const;

const databaseAt8 = (measure: 'wasted work' | 'errors', bounds: { atLeast?: number; atMost?: number }) =>
  run.measures(measure, [7, 8], { node: 'database', ...bounds });
const hasDeadline = now.params({ propagatesDeadline: true });

export const worksForNobody = keyMoment(
  8 * second,
  'The oldest request goes first, but its user has already left.',
  now.params({ propagatesDeadline: false }),
  run.counts('backlogMs', { atLeast: 500 }),
  databaseAt8('wasted work', { atLeast: 0.9 }),
);

export const startsTooLate = keyMoment(
  8 * second,
  'Each request is nearly 1 s old when its work starts.',
  hasDeadline,
  isQueueTooLong,
  databaseAt8('errors', { atLeast: 0.01 }),
);

export const worksForUsers = keyMoment(
  8 * second,
  'The database rejects some, and works for users who still wait.',
  databaseAt8('errors', { atLeast: 0.01 }),
  databaseAt8('wasted work', { atMost: 0 }),
);
