/** Functions to compare posts, and to read and extend the list that a screen has delivered. */

import { getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import type { NodeView } from '#/engine/sim';
import type { BroadcastContext, BroadcastDisk, Post, PostId } from './types';

export const AUTO_REPLY_TIMER = 'auto-reply';

export function countByAuthor(posts: readonly Post[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { author } of posts) counts[author] = (counts[author] ?? 0) + 1;
  return counts;
}

export const isSamePost = (a: PostId, b: PostId): boolean =>
  a.author === b.author && a.sequenceNumber === b.sequenceNumber;

/** Returns whether `posts` includes everything that the post's author had seen. */
export const hasAllDependencies = ({ dependencies }: Post, posts: readonly Post[]): boolean => {
  const counts = countByAuthor(posts);
  return Object.entries(dependencies).every(
    ([author, requiredCount]) => (counts[author] ?? 0) >= requiredCount,
  );
};

export const getNodePosts = (node: NodeView): readonly Post[] =>
  getNodeDisk<BroadcastDisk>(node).screen ?? [];

/** Returns the posts that a screen has received but can't deliver yet. */
export const getHeldPosts = (node: NodeView): readonly Post[] =>
  getNodeState<{ holdback: Post[] }>(node)?.holdback ?? [];

/** Returns the author of a post that the held posts depend on, and that the screen has not received. */
export function findMissingAuthor(node: NodeView): string | undefined {
  const held = getHeldPosts(node);
  const counts = countByAuthor([...getNodePosts(node), ...held]);
  return held
    .flatMap(({ dependencies }) => Object.entries(dependencies))
    .find(([author, requiredCount]) => (counts[author] ?? 0) < requiredCount)?.[0];
}

/** Returns whether a scripted reply is due, and nothing on the screen has cancelled it. */
export function isTypingReply(node: NodeView): boolean {
  const unless = getNodeDisk<BroadcastDisk>(node).autoReply?.unless;
  return (
    node.timers.some(({ name }) => name === AUTO_REPLY_TIMER) &&
    !getNodePosts(node).some(({ text }) => text === unless)
  );
}

export const getDeliveredPosts = (ctx: BroadcastContext): readonly Post[] => ctx.durable('screen') ?? [];

export const deliverPost = (ctx: BroadcastContext, post: Post): void =>
  ctx.persist('screen', [...getDeliveredPosts(ctx), post]);
