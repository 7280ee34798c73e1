/** What the puzzles and the timeline ask about a run. */

import { keyMoment, not, run } from '#/course/author';

export const bobAsks = { type: 'invoked', node: 'bob' } as const;
export const aliceHearsDone = { type: 'completed', node: 'alice', outcome: 'ok' } as const;
export const readArrives = { type: 'delivered', kind: 'read' } as const;

export const isBroken = run.violates('linearizable');
export const isConfirmed = run.endsWith('alice-writes', 'ok');
export const isBobDone = run.has({ type: 'completed', node: 'bob', outcome: 'ok' });
export const bobReads = (value: number) => run.returns('bob-reads', value);

export const readsStaleCopy = keyMoment(
  { before: readArrives },
  'Alice is done, but B is still off as Bob reads.',
  run.inOrder(aliceHearsDone, bobAsks),
  not(run.has({ type: 'persisted', node: 'B' })),
);

export const staleOutcome = {
  when: [isBroken],
  text: 'Bob read 0 after “done”',
  status: 'violated',
  reaction: { person: 'Bob', mood: 'annoyed', says: 'But Alice said it’s on!' },
} as const;
