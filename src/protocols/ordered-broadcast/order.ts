/**
 * When a screen may show a post that has arrived. `as it arrives`: at once. `by the first`, `by the last`: that screen's
 * server gives every post its place, and all screens keep to it. `causes first`: once the screen shows everything that the
 * writer had seen.
 */

import type { Context, NodeId } from '#/sim';
import { counted, follows, type Post } from './post';

export const ORDERS = ['as it arrives', 'by the first', 'by the last', 'causes first'] as const;

/** Who gives posts their places; null where nobody does. */
export function numbers(ctx: Context): NodeId | null {
  const screens = ctx.nodes('screen');
  if (ctx.params.order === 'by the first') return screens[0] ?? null;
  if (ctx.params.order === 'by the last') return screens.at(-1) ?? null;
  return null;
}

export function mayShow(ctx: Context, post: Post, shown: readonly Post[]): boolean {
  if (post.place !== undefined) return post.place <= shown.length;
  if (ctx.params.order !== 'causes first') return true;
  return follows(post, shown) && (counted(shown)[post.by] ?? 0) === post.n - 1;
}
