/** What the puzzles, the timelines and the sandbox ask about a run. */

import { run } from '#/course/author';

export const isKitchenEmpty = run.violates('a cook stays on duty');
export const isUpdateLost = run.violates('no update is lost');
export const areBothSold = run.counts('sold', 2);
export const hasWaited = run.counts('waits', { atLeast: 1 });

export const lostUpdate = {
  when: [isUpdateLost],
  text: '2 sold, 1 counted',
  status: 'violated',
  reaction: { person: 'Ann', mood: 'upset', says: 'We sold two!' },
} as const;
