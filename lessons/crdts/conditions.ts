/** What the puzzles, the timeline and the sandbox ask about a run. */

import { run } from '#/course/author';

export const samAdds = { type: 'invoked', node: 'sam' } as const;

export const endsWith = (...items: string[]) => run.hasFacts({ items });
export const isLost = (item: string) => run.hasFacts({ lost: [item] });
export const isBack = run.violates('nothing deleted comes back');
export const areDifferent = run.hasFacts({ items: null });
export const warnsSam = run.inOrder({ type: 'delivered', to: 'sam' }, samAdds);

export const kimProtests = { person: 'Kim', mood: 'upset', says: 'I deleted that!' } as const;

export const lostOutcomes = Object.entries({ Sam: 'ham', Kim: 'tea' }).map(
  ([person, item]) =>
    ({
      when: [isLost(item)],
      text: `The ${item} is lost`,
      status: 'violated',
      reaction: { person, mood: 'upset', says: `My ${item}!` },
    }) as const,
);
