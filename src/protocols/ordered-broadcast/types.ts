/** The posts, messages and parameters of the ordered broadcast protocol. */

import type { Context, NodeView, OperationRecord, Role } from '#/sim';
import { diskOf } from '../selectors';

export type Post = {
  /** The author's screen, and the post's sequence number there, from 1. */
  readonly by: string;
  readonly n: number;
  readonly text: string;
  /** A vector clock: the number of posts from each screen that the author had seen. */
  readonly seen: Readonly<Record<string, number>>;
  /** The position in the total order, from 0, if there is a sequencer. */
  readonly place?: number;
};

export function countByAuthor(posts: readonly Post[]): Readonly<Record<string, number>> {
  const counts: Record<string, number> = {};
  for (const { by } of posts) counts[by] = (counts[by] ?? 0) + 1;
  return counts;
}

export const isSamePost = (a: Post, b: Post): boolean => a.by === b.by && a.n === b.n;

/** Returns whether `posts` includes everything that the post's author had seen. */
export const hasAllDependencies = ({ seen }: Post, posts: readonly Post[]): boolean => {
  const counts = countByAuthor(posts);
  return Object.entries(seen).every(([by, n]) => (counts[by] ?? 0) >= n);
};

export const getNodePosts = (node: NodeView): readonly Post[] => diskOf<BroadcastDisk>(node).screen ?? [];

export const getDeliveredPosts = (ctx: BroadcastContext): readonly Post[] => ctx.durable('screen') ?? [];

export const deliverPost = (ctx: BroadcastContext, post: Post): void =>
  ctx.persist('screen', [...getDeliveredPosts(ctx), post]);

/** A scripted reply, which scenarios put on a screen's disk. */
interface AutoReply {
  /** The text that triggers the reply, and the reply's text. */
  readonly to: string;
  readonly says: string;
  /** Cancels the reply if this text is on the screen by then. */
  readonly unless?: string;
  /** The delay before replying. Defaults to the `replyUs` parameter. */
  readonly afterUs?: number;
}

export interface BroadcastMessages {
  post: Post;
  /** A post for the sequencer or, with `one copy`, a write for the primary. */
  request: Post | { readonly call: string; readonly post: Post };
  // With `one copy`: the acknowledgement of a write, a read, and its result.
  saved: { readonly call: string };
  look: { readonly call: string };
  chat: { readonly call: string; readonly text: string | null };
}

/**
 * When a screen may show a post. `as it arrives`: immediately. `by the first`, `by the last`: in the total
 * order assigned by that server. `causes first`: after everything that the author had seen.
 */
export const DELIVERY_ORDERS = ['as it arrives', 'by the first', 'by the last', 'causes first'] as const;

export interface BroadcastParams {
  readonly order: (typeof DELIVERY_ORDERS)[number] | 'one copy';
  readonly replyUs: number;
}

export interface BroadcastDisk {
  /** The posts on the screen, in order of delivery. */
  screen: readonly Post[];
  habit: AutoReply;
}

export type BroadcastContext = Context<BroadcastMessages, BroadcastParams, BroadcastDisk>;
export type BroadcastRole<State> = Role<State, BroadcastMessages, BroadcastParams, BroadcastDisk>;

/** Returns how long an operation took, or 0 if it is still pending. */
export const getLatencyMs = ({ invokedAt, completedAt }: OperationRecord): number =>
  ((completedAt ?? invokedAt) - invokedAt) / 1000;
