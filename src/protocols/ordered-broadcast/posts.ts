/** Functions to compare posts, and to read and extend the list that a screen has delivered. */

import { getNodeDisk, getNodeState } from '#/engine/contracts/selectors';
import type { NodeView, View } from '#/engine/sim';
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

/** Returns delivered posts in the order that a reader sees: by timestamp and author, or else as delivered. */
export const sortForReading = (posts: readonly Post[]): readonly Post[] =>
  posts.toSorted((a, b) => {
    if (a.timestamp === undefined || b.timestamp === undefined) return 0;
    return a.timestamp - b.timestamp || (a.author < b.author ? -1 : 1);
  });

/** Puts a post's sequence number, if it has one, before its text: "1. Ben". */
export const formatPost = ({ position, text }: Post): string =>
  position === undefined ? text : `${position + 1}. ${text}`;

/** Returns the server that every write must reach: the sequencer, or the one with the only copy. */
export function getCoordinator({ nodes, params: { order } }: View): NodeView | undefined {
  if (order === 'last is sequencer') return nodes.at(-1);
  return order === 'first is sequencer' || order === 'one copy' ? nodes[0] : undefined;
}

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
