/** What the puzzles and the timeline ask about a run. */

import { keyMoment, not, now, run, set } from '#/course/author';

export const hack = { label: 'Hack A', command: set('commanderLies', 'C') };

/** Only for runs in which A has decided to pay. A hack after its order causes no lie. */
export const hasLied = run.has({ type: 'sent', kind: 'order', contains: false });
export const isSplit = run.violates('honest servers agree');
export const isDisobeyed = run.violates('an honest order is followed');
export const isMessageMissing = run.hasFacts({ isAnyMessageMissing: true });
export const isUndecided = not(run.hasFacts({ undecided: [] }));

export const twoBalances = { person: 'Nora', mood: 'upset', says: 'Paid or not?' } as const;

export const decision = (node: string) => ({ type: 'persisted', key: 'pays', node }) as const;
export const decides = (node: string, pays: boolean) => now.node(node, { durable: { pays } });
export const missesOrder = (node: string) => run.has({ type: 'timer fired', name: 'wait for order', node });

export const tellsTwoStories = keyMoment(
  { after: decision('B') },
  'Server A told B “pay”, but it told C “don’t”.',
  hasLied,
  now.node('B', { state: { order: { pays: true } } }),
  now.node('C', { state: { order: { pays: false } } }),
);
export const outvotesA = keyMoment(
  { after: decision('C') },
  'C has “don’t” from A, but “pay” via B and D, so it pays.',
  now.node('C', {
    state: { order: { pays: false }, reports: { B: { pays: true }, D: { pays: true } }, pays: true },
  }),
);
