/** What the puzzles, the timeline and the sandbox ask about a run. */

import { run } from '#/course/author';

export const isPizzaLost = run.hasFacts({ lost: ['pizza'] });
export const areDifferent = run.counts('plans', 0);
export const endsWith = (...agreedPlans: string[]) => run.hasFacts({ agreedPlans });

export const annProtests = { person: 'Ann', mood: 'upset', says: 'My pizza!' } as const;
