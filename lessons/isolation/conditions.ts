/** What the puzzles and the timelines ask about a run. */

import { anyOf, keyMoment, now, run } from '#/course/author';

export const commits = { type: 'persisted', key: 'commits' } as const;
export const commitOf = (client: string) => ({ ...commits, contains: client });
export const readOf = (client: string) => ({ type: 'sent', kind: 'rows', to: client }) as const;

export const isKitchenEmpty = run.violates('a cook stays on duty');
export const isUpdateLost = run.violates('no update is lost');
export const areBothSold = run.counts('sold', 2);
export const hasWaited = run.counts('waits', { atLeast: 1 });

export const lostUpdate = {
  when: [isUpdateLost],
  text: '2 sold, 1 counted',
  status: 'violated',
  reaction: { person: 'Ann', mood: 'upset', says: 'We sold two!' },
} as const;

export const commitsOldCount = keyMoment(
  { before: { ...commits, nth: 2 } },
  'The counter says 1, but a sale that read 0 is about to commit.',
  run.counts('counter', 1),
  now.waiting('commit'),
  anyOf(
    ...['ann', 'ben'].map((client) =>
      now.node(client, { state: { attempt: { read: 0, awaited: 'commit' } } }),
    ),
  ),
);
