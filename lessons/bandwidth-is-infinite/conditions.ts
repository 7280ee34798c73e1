/** What the puzzles and the sandbox ask about a run. */

import { not, now, run } from '#/course/author';

export const isBurnt = run.counts('burnt', 1);
export const isTakenOut = run.hasFacts({ isTakenOut: true });
export const isSeen = not(run.hasFacts({ sighting: null }));
export const hasLoss = run.counts('missing', { atLeast: 1 });
export const hasCrash = run.has({ type: 'crashed' });
export const showsRaw = now.node('tablet', { state: { current: { text: 'pizza raw' } } });

const burnt = { text: 'The pizza is burnt', status: 'violated' } as const;

export const takenOutBurnt = {
  ...burnt,
  when: [isBurnt, isTakenOut, run.has({ type: 'delivered', contains: 'pizza done' })],
  reaction: { person: 'Sam', mood: 'annoyed', says: 'But it looked perfect!' },
} as const;

export const burntOutcomes = [
  takenOutBurnt,
  {
    ...burnt,
    when: [isBurnt, showsRaw],
    reaction: { person: 'Sam', mood: 'waiting', says: 'Still raw. Is that smoke?' },
  },
  { ...burnt, when: [isBurnt] },
  { when: [not(isTakenOut)], text: 'The pizza will burn', status: 'violated' },
] as const;

export const saved = { when: [isTakenOut], text: 'Sam saved the pizza', status: 'ok' } as const;
