/** What the puzzles and the sandbox share. */

import { adapt, anyOf, constantLatency, link, ms, run } from '#/course/author';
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
const isStored = (contains: string) => ({ type: 'persisted', key: 'writes', contains }) as const;
/** Only the write that replaces an order names its customer for a second time. */
export const isReplaced = (customer: string) => run.has(isStored(customer), 2);

export const overwrites = [
  {
    ...overwritten,
    when: [isReplaced('Nora')],
    reaction: { person: 'Nora', mood: 'upset', says: 'My order!' },
  },
  { ...overwritten, when: [isOverwritten] },
] as const;
