/** The posts, messages and parameters of the ordered broadcast protocol. */

import type { Context, Role } from '#/engine/sim';

export type Post = {
  /** The node that wrote the post. */
  readonly author: string;
  /** The sequence number among the author's posts, from 1. */
  readonly sequenceNumber: number;
  readonly text: string;
  /** A vector clock: the number of posts from each screen that the author had seen. */
  readonly dependencies: Readonly<Record<string, number>>;
  /** The position in the total order, from 0, if there is a sequencer. */
  readonly position?: number;
  /** With `eventual`: a Lamport timestamp, by which every server sorts its chat. */
  readonly timestamp?: number;
  /** With `one copy`: the operation ID, by which the primary detects duplicates. */
  readonly call?: string;
};

export type PostId = Pick<Post, 'author' | 'sequenceNumber'>;

/** The value of a `written` effect: a new post, and the texts that were on its author's screen. */
export type WrittenPost = { readonly text: string; readonly causes: readonly string[] };

/** A scripted reply, which scenarios put on a screen's disk. */
interface AutoReply {
  /** The text of the post that triggers the reply. */
  readonly to: string;
  readonly text: string;
  /** Cancels the reply if this text is on the screen by then. */
  readonly unless?: string;
  /** The delay before replying. Defaults to the `replyUs` parameter. */
  readonly afterUs?: number;
}

export interface BroadcastMessages {
  post: Post;
  /** A post for the sequencer or, with `one copy`, a write for the primary. */
  request: Post | { readonly call: string; readonly post: Post };
  /** Acknowledges a post once it is on the screen, and therefore on disk. */
  received: PostId;
  // Only with `one copy`: the primary's reply to a write, a read request, and the reply to it. `call` is the
  // operation ID.
  saved: { readonly call: string };
  read: { readonly call: string };
  readReply: { readonly call: string; readonly text: string | null };
}

/**
 * When a screen delivers a post: on `arrival`, in the total order that the first or last server assigns as
 * sequencer, or (`causal`) after everything that the author had seen.
 */
export const DELIVERY_ORDERS = ['arrival', 'first is sequencer', 'last is sequencer', 'causal'] as const;

export interface BroadcastParams {
  readonly order: (typeof DELIVERY_ORDERS)[number] | 'one copy' | 'eventual';
  /** If false, a post is shown on arrival, even if a lower number or one of its causes is missing. */
  readonly holdsBack: boolean;
  readonly replyUs: number;
  /** The interval for resending unacknowledged posts. With 0, a post is sent once and not acknowledged. */
  readonly resendUs: number;
}

export interface BroadcastDisk {
  /** The posts on the screen, in order of delivery. */
  screen: readonly Post[];
  /** The last sequence number given to a post that went to the sequencer before it was delivered here. */
  postCount: number;
  autoReply: AutoReply;
}

export type BroadcastContext = Context<BroadcastMessages, BroadcastParams, BroadcastDisk>;
export type BroadcastRole<State> = Role<State, BroadcastMessages, BroadcastParams, BroadcastDisk>;
