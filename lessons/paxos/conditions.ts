/** What the puzzles and the timeline share. */

import { keyMoment, now, run } from '#/course/author';

export const ACCEPTORS = ['S1', 'S2', 'S3'];
export const CUSTOMERS = Object.entries({ ann: 'Ann', bob: 'Bob' });

export const proposal = (from: string, name: string) =>
  ({ type: 'sent', kind: 'accept', from, contains: name }) as const;
export const acceptance = (name: string) => ({ type: 'persisted', key: 'accepted', contains: name }) as const;
const noValueForBob = { type: 'sent', kind: 'promise', to: 'bob', contains: null } as const;
export const annsRejection = { type: 'sent', kind: 'rejection', contains: { n: 1, promised: 2 } } as const;

export const hasSentNoName = (from: string) => run.has({ type: 'sent', kind: 'accept', from }, 0);
export const hasBobAdopted = run.has(proposal('bob', 'Ann'));
export const isSoldTwice = run.violates('one value is chosen');
export const isUnsold = run.hasFacts({ chosen: [] });
export const soldTwice = { when: [isSoldTwice], text: 'Sold twice', status: 'violated' } as const;
export const unsold = { when: [isUnsold], text: 'Not sold', status: 'degraded' } as const;
export const hasCrashed = (node: string) => run.has({ type: 'crashed', node });

export const slowAnn = ['delay S1 ann 50ms', 'delay ann S2 50ms', 'delay ann S3 50ms'];

export const isAnsweredTooEarly = [
  run.inOrder(noValueForBob, acceptance('Ann')),
  run.inOrder(proposal('ann', 'Ann'), noValueForBob),
];
export const proposesOwnName = keyMoment(
  { after: proposal('bob', 'Bob') },
  'Bob has heard “no value” twice, so he sends his own name.',
  run.has({ ...noValueForBob, type: 'delivered' }, { atLeast: 2 }),
);
export const keepsPromise = keyMoment(
  { after: annsRejection },
  'An acceptor has promised #2, so it rejects Ann’s #1.',
  now.params({ mutant: 'none', guard: 'promise' }),
);
