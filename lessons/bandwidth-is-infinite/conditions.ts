/** What the puzzles ask about a run. */

import { keyMoment, not, now, run } from '#/course/author';

export const isBurnt = run.counts('burnt', 1);
export const isTakenOut = run.hasFacts({ isTakenOut: true });
export const isSeen = not(run.hasFacts({ sighting: null }));
export const hasLoss = run.counts('missing', { atLeast: 1 });
export const hasCrash = run.has({ type: 'crashed' });
const showsRaw = now.node('tablet', { state: { current: { text: 'pizza raw' } } });

const hasOverflowed = run.has({ type: 'dropped', reason: 'queue full' });
export const losesTakeOut = run.has({ type: 'dropped', kind: 'take out' });

export const doneIsSent = { type: 'sent', contains: 'pizza done' } as const;
export const burning = { type: 'sent', contains: 'pizza burnt' } as const;

export const burnsUnseen = keyMoment(
  { after: burning },
  'The pizza burns while its “done” picture is still on the way.',
  isBurnt,
  not(isSeen),
  run.has(doneIsSent),
  now.waiting('picture'),
);
export const dropsPicture = keyMoment(
  { after: { type: 'dropped', reason: 'queue full' } },
  'The buffer is full, so it drops a picture instead of growing.',
  hasOverflowed,
);

export const burnt = { when: [isBurnt], text: 'The pizza is burnt', status: 'violated' } as const;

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
] as const;

export const willBurn = { when: [not(isTakenOut)], text: 'The pizza will burn', status: 'violated' } as const;
export const saved = { when: [isTakenOut], text: 'Sam saved the pizza', status: 'ok' } as const;
