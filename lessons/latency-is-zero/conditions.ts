/** What the puzzles ask about a run. */

import { keyMoment, not, run } from '#/course/author';

export const isLoaded = run.counts('dishes', 12);
export const hasPhoneForgotten = run.has({ type: 'completed', observation: 'crash' });
export const isNeverOpened = run.has({ type: 'invoked' }, 0);
export const isOpenedLate = run.inOrder({ type: 'restarted', node: 'phone' }, { type: 'invoked' });

export const incomplete = {
  when: [not(isLoaded)],
  text: 'Nora got {dishes} of 12 dishes',
  reaction: { person: 'Nora', mood: 'annoyed', says: 'Where’s my menu?' },
} as const;

export const slow = {
  when: [isLoaded, run.counts('slowMenus', 1)],
  text: 'Nora waited {wait}',
  reaction: { person: 'Nora', mood: 'annoyed', says: 'Why so slow?' },
} as const;

export const waitsForLastDish = keyMoment(
  { before: { type: 'completed' } },
  'Nora is still waiting, for the last of {trips} round trips.',
  run.counts('trips', { atLeast: 1 }),
  not(isLoaded),
);
