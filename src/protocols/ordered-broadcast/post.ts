/** A post, and what a screen keeps of all posts: those that it shows, in the order in which people saw them there. */

import type { Context, Json, NodeView } from '#/sim';

export interface Post {
  /** The screen at which it was written, and the how-many-th there, from 1. */
  readonly by: string;
  readonly n: number;
  readonly text: string;
  /** What its writer had on the screen: how many posts of each screen. */
  readonly seen: Readonly<Record<string, number>>;
  /** Its place in the one order of all posts, from 0, where there is one. */
  readonly place?: number;
}

const KEY = 'screen';

/** How many posts of each screen are among these. */
export function counted(posts: readonly Post[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { by } of posts) counts[by] = (counts[by] ?? 0) + 1;
  return counts;
}

export const same = (a: Post, b: Post): boolean => a.by === b.by && a.n === b.n;

/** Whether everything that the writer of a post had seen is among these. */
export const follows = ({ seen }: Post, posts: readonly Post[]): boolean => {
  const counts = counted(posts);
  return Object.entries(seen).every(([by, n]) => (counts[by] ?? 0) >= n);
};

export const postsIn = (durable: Readonly<Record<string, Json>>): readonly Post[] =>
  (durable[KEY] as unknown as readonly Post[] | undefined) ?? [];

export const postsAt = ({ durable }: NodeView): readonly Post[] => postsIn(durable);

export const shownAt = (ctx: Context): readonly Post[] =>
  (ctx.durable(KEY) as unknown as readonly Post[] | undefined) ?? [];

export const show = (ctx: Context, post: Post): void =>
  ctx.persist(KEY, [...shownAt(ctx), post] as unknown as Json);
