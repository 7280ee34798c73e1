/** What the puzzles share. */

import { adapt, allOf, anyOf, constantLatency, keyMoment, link, ms, not, now, run } from '#/course/author';
import lessonScenario from './scenario';

/** Plays faster than the Lab's run, on links that are slow enough to follow an order. */
export const scenario = adapt(lessonScenario, {
  knobs: { orders: { label: 'Orders in 1 s' } },
  playbackUsPerSecond: 150 * ms,
  links: [link('A', 'database', constantLatency(120 * ms)), link('B', 'database', constantLatency(160 * ms))],
});

export const isOverwritten = run.counts('overwritten', { atLeast: 1 });
export const isRejected = run.counts('rejected', { atLeast: 1 });
export const isRefused = run.counts('refused', { atLeast: 1 });
export const isAllConfirmed = run.hasFacts({ unanswered: 0, missed: 0 });
export const missesCustomers = run.counts('missed', { atLeast: 1 });
export const findsDatabaseDown = run.has({ type: 'dropped', to: 'database', reason: 'receiver down' });
export const losesOrder = run.has({ type: 'dropped', kind: 'order' });
export const losesReply = run.has({ type: 'dropped', from: 'database' });
export const hasCheckoutCrashed = anyOf(...['A', 'B'].map((node) => run.has({ type: 'crashed', node })));

const overwritten = { text: '{confirmed} confirmed, {overwritten} overwritten', status: 'violated' } as const;

export const overwrites = [
  {
    ...overwritten,
    when: [run.hasFacts({ lastOverwritten: 'Nora' })],
    reaction: { person: 'Nora', mood: 'upset', says: 'My order!' },
  },
  { ...overwritten, when: [isOverwritten] },
] as const;

export const isSnowflake = now.params({ scheme: 'snowflake' });

export const hasId = (customer: string, id: string) =>
  run.has({ type: 'sent', kind: 'order', contains: { customer, id } });
const isTravelling = (customer: string, id: string) =>
  allOf(hasId(customer, id), not(run.has({ type: 'dropped', contains: customer })));

/** Nora and Ben order at 408 ms, so their orders are about halfway to the database. */
const HALFWAY_US = 475 * ms;

export const shareAnId = keyMoment(
  HALFWAY_US,
  'Two orders from one millisecond travel with the same ID.',
  anyOf(...['408', '408-1-0'].map((id) => allOf(isTravelling('Nora', id), isTravelling('Ben', id)))),
);
export const shareOnlyTheTime = keyMoment(
  HALFWAY_US,
  'Two orders share a millisecond, but their IDs still differ.',
  isTravelling('Nora', '408-1-0'),
  isTravelling('Ben', '408-2-0'),
);
