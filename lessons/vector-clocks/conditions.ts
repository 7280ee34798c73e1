/** What the puzzles and the timeline ask about a run. */

import { run } from '#/course/author';

export const isPizzaLost = run.hasFacts({ lost: ['pizza'] });
export const areDifferent = run.counts('plans', 0);
export const endsWith = (...agreedPlans: string[]) => run.hasFacts({ agreedPlans });

export const annProtests = { person: 'Ann', mood: 'upset', says: 'My pizza!' } as const;

export const choiceAt = (to: string) => ({ type: 'delivered', kind: 'choose', to }) as const;
/** A phone also records which plan a choice has replaced, so the word alone doesn't prove that it has the plan. */
export const toVersion = (value: string, writer: string, versionNumber = 1) => ({
  value,
  versionNumber,
  writer,
});
