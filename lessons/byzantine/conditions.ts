/** What the puzzles, the timeline and the sandbox ask about a run. */

import { not, run, set } from '#/course/author';

export const hack = { label: 'Hack A', command: set('commanderLies', 'C') };

/** Only for runs in which A has decided to pay. A hack after its order causes no lie. */
export const hasLied = run.has({ type: 'sent', kind: 'order', contains: false });
export const isSplit = run.violates('honest servers agree');
export const isDisobeyed = run.violates('an honest order is followed');
export const isMessageMissing = run.hasFacts({ isAnyMessageMissing: true });
export const isUndecided = not(run.hasFacts({ undecided: [] }));

export const twoBalances = { person: 'Nora', mood: 'upset', says: 'Paid or not?' } as const;
