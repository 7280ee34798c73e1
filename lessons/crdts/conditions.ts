/** What the puzzles and the timeline ask about a run. */

import { anyOf, keyMoment, now, run } from '#/course/author';

export const samAdds = { type: 'invoked', node: 'sam' } as const;
export const kimDeletes = { type: 'invoked', node: 'kim', contains: 'cheese' } as const;
export const kimAdds = { type: 'invoked', node: 'kim', contains: 'tea' } as const;
export const samSaves = { type: 'persisted', node: 'sam' } as const;
export const kimGetsHam = { type: 'persisted', node: 'kim', contains: 'ham sam1' } as const;
export const hasTags = (node: string, ...tags: string[]) => now.node(node, { durable: { list: { tags } } });

export const endsWith = (...items: string[]) => run.hasFacts({ items });
export const isLost = (item: string) => run.hasFacts({ lost: [item] });
export const isBack = run.violates('nothing deleted comes back');
export const areDifferent = run.hasFacts({ items: null });
export const warnsSam = run.inOrder(samSaves, samAdds);

export const kimProtests = { person: 'Kim', mood: 'upset' } as const;

export const lostOutcomes = Object.entries({ Sam: 'ham', Kim: 'tea' }).map(
  ([person, item]) =>
    ({
      when: [isLost(item)],
      text: `The ${item} is lost`,
      status: 'violated',
      reaction: { person, mood: 'upset', says: `My ${item}!` },
    }) as const,
);

export const oldCheeseArrives = keyMoment(
  { before: { type: 'persisted', node: 'kim', contains: ['cheese 0', 'ham sam1'] } },
  'Kim has deleted the cheese, but it is coming back in Sam’s list.',
  run.has(kimDeletes),
);
export const tombstoneArrives = keyMoment(
  { before: { ...samSaves, nth: 2 } },
  'Sam still has the cheese, but Kim’s tombstone is arriving.',
  hasTags('sam', 'cheese 0', 'ham sam1'),
  anyOf(now.params({ merge: 'observed-remove set' }), now.params({ merge: 'two-phase set' })),
);
