/** The events and key moments that the timed puzzles and the sandbox share. */

import { keyMoment, not, now, run } from '#/course/author';

export const addition = (to: string) => ({ type: 'delivered', kind: 'add', to }) as const;
export const listFor = (to: string) => ({ type: 'delivered', kind: 'replicate', to }) as const;
export const lostList = { type: 'dropped', kind: 'replicate' } as const;

export const combines = now.params({ merge: 'siblings' });
export const sendsOnce = now.params({ resendUs: 0 });
export const listsDiffer = run.hasFacts({ items: null });
export const hasEverything = run.hasFacts({ items: ['cheese', 'flour', 'ham'] });

/** The first list to reach a phone lacks the item that was added there. */
const beforeConflict = (to: string, text: string) =>
  keyMoment(
    { before: { ...listFor(to), contains: to === 'K' ? 'flour, ham' : 'flour, cheese' } },
    text,
    run.has(addition(to)),
    not(run.has(listFor(to))),
    not(combines),
  );

export const beforeCheeseIsLost = beforeConflict(
  'K',
  'Sam’s list has no cheese, and is about to replace Kim’s.',
);
export const beforeHamIsLost = beforeConflict('S', 'Kim’s list has no ham, and is about to replace Sam’s.');

export const listsAreCombined = keyMoment(
  { after: { ...listFor('K'), contains: 'flour, ham' } },
  'Kim’s phone takes the ham from Sam’s list, and keeps the cheese.',
  combines,
  run.has(addition('K')),
);

export const listIsLostForGood = keyMoment(
  { after: lostList },
  'This list is lost, and its phone will never send it again.',
  sendsOnce,
);
