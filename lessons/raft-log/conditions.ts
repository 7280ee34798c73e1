/** What the puzzles, the timelines and the sandbox ask about a run. */

import { anyOf, now, run } from '#/course/author';

export const isSaved = run.endsWith('alice-writes', 'ok');
export const hasPizza = (node: string) => now.stores(node, 'log', 'pizza');
export const leaderLacksPizza = run.violates('leader completeness');
export const hasWon = (node: string) => run.has({ type: 'persisted', node, key: 'leaderships' });
/** The server won a term while its log had only the first no-op. */
export const winsWithoutPizza = (node: string) =>
  now.node(node, { durable: { leaderships: { 0: { terms: [1] } } } });
export const losesPizza = [isSaved, anyOf(...['S2', 'S3'].map(winsWithoutPizza)), leaderLacksPizza];
export const storesPizza = (node: string) =>
  ({ type: 'persisted', node, key: 'log', contains: 'pizza' }) as const;
export const hasNewLeader = anyOf(hasWon('S2'), hasWon('S3'));
export const hasCrashed = (node: string) => run.has({ type: 'crashed', node });
export const isStale = run.violates('linearizable');
export const seesPizza = run.returns('bob-reads', 'pizza');
export const seesNoOrder = run.returns('bob-reads', 0);
export const isBobAnswered = run.endsWith('bob-reads', 'ok');

export const aliceIsUpset = { person: 'Alice', mood: 'upset', says: 'Where is my pizza?' } as const;
export const bobIsMisled = { person: 'Bob', mood: 'annoyed', says: 'Nothing to bake?' } as const;
