/** The screen role: a server that broadcasts its user's posts, and delivers posts in the configured order. */

import type { NodeId } from '#/engine/sim';
import {
  AUTO_REPLY_TIMER,
  countByAuthor,
  deliverPost,
  getDeliveredPosts,
  hasAllDependencies,
  isSamePost,
} from './posts';
import type { BroadcastContext, BroadcastRole, Post, PostId, WrittenPost } from './types';

const RESEND_TIMER = 'resend';

/** Returns the server that assigns the total order, or null if there is none. */
function getSequencer(ctx: BroadcastContext): NodeId | null {
  const screens = ctx.nodes('screen');
  if (ctx.params.order === 'first is sequencer') return screens[0] ?? null;
  if (ctx.params.order === 'last is sequencer') return screens.at(-1) ?? null;
  return null;
}

function canDeliver(ctx: BroadcastContext, post: Post, delivered: readonly Post[]): boolean {
  if (!ctx.params.holdsBack) return true;
  if (post.position !== undefined) return post.position <= delivered.length;
  if (ctx.params.order !== 'causal') return true;
  return (
    hasAllDependencies(post, delivered) &&
    (countByAuthor(delivered)[post.author] ?? 0) === post.sequenceNumber - 1
  );
}

/** Starts the reply timer if a newly delivered post triggers this screen's scripted reply. */
function scheduleAutoReply(ctx: BroadcastContext, { text }: Post): void {
  const autoReply = ctx.durable('autoReply');
  if (autoReply?.to === text) ctx.after(AUTO_REPLY_TIMER, autoReply.afterUs ?? ctx.params.replyUs);
}

/** Returns null if the post that cancels the reply has appeared in the meantime. */
function getAutoReplyText(ctx: BroadcastContext): string | null {
  const autoReply = ctx.durable('autoReply');
  if (autoReply === undefined || getDeliveredPosts(ctx).some(({ text }) => text === autoReply.unless))
    return null;
  return autoReply.text;
}

export interface ScreenState {
  postCount: number;
  /** Posts that were received but cannot be delivered yet. */
  holdback: Post[];
  /** Pending operations by post number. Each completes when its post is delivered locally. */
  calls: Record<string, string>;
  delivered: readonly Post[];
  /** What is resent until the receiver has it. A request ends when its post is delivered here. */
  unacked: readonly Outgoing[];
}

interface Outgoing {
  readonly to: NodeId;
  readonly kind: 'post' | 'request';
  readonly post: Post;
}

/** Returns the server that broadcasts a post, and resends it. */
const getBroadcaster = (ctx: BroadcastContext, { author }: Post): NodeId =>
  getSequencer(ctx) ?? (author as NodeId);

function sendReliably(ctx: BroadcastContext, state: ScreenState, outgoing: Outgoing): void {
  ctx.send(outgoing.to, outgoing.kind, outgoing.post);
  if (ctx.params.resendUs === 0) return;
  state.unacked = [...state.unacked, outgoing];
  ctx.after(RESEND_TIMER, ctx.params.resendUs);
}

function stopResending(ctx: BroadcastContext, state: ScreenState, to: NodeId, id: PostId): void {
  if (state.unacked.length === 0) return;
  state.unacked = state.unacked.filter((other) => other.to !== to || !isSamePost(other.post, id));
  if (state.unacked.length === 0) ctx.cancel(RESEND_TIMER);
}

function acknowledge(ctx: BroadcastContext, state: ScreenState, post: Post): void {
  const broadcaster = getBroadcaster(ctx, post);
  if (ctx.params.resendUs === 0 || broadcaster === ctx.self) return;
  stopResending(ctx, state, broadcaster, post);
  ctx.send(broadcaster, 'received', { author: post.author, sequenceNumber: post.sequenceNumber });
}

function sendToPeers(ctx: BroadcastContext, state: ScreenState, post: Post): void {
  for (const to of ctx.nodes('screen'))
    if (to !== ctx.self) sendReliably(ctx, state, { to, kind: 'post', post });
}

/** A crash loses the acknowledgements, so a restarted server sends all its broadcasts again. */
export function resendAfterRestart<State extends ScreenState>(ctx: BroadcastContext, state: State): State {
  if (ctx.params.resendUs === 0 || ctx.params.order === 'one copy') return state;
  for (const post of state.delivered)
    if (getBroadcaster(ctx, post) === ctx.self) sendToPeers(ctx, state, post);
  return state;
}

function deliverReadyPosts(ctx: BroadcastContext, state: ScreenState): void {
  for (;;) {
    const next = state.holdback.find((post) => canDeliver(ctx, post, getDeliveredPosts(ctx)));
    if (next === undefined) return;
    state.holdback = state.holdback.filter((post) => post !== next);
    deliverPost(ctx, next);
    state.delivered = [...state.delivered, next];
    scheduleAutoReply(ctx, next);
    acknowledge(ctx, state, next);
    const call = next.author === ctx.self ? state.calls[next.sequenceNumber] : undefined;
    if (call === undefined) continue;
    delete state.calls[next.sequenceNumber];
    ctx.complete(call, 'ok', { as: 'value', value: null });
  }
}

function receivePost(ctx: BroadcastContext, state: ScreenState, post: Post): void {
  if (state.delivered.some((other) => isSamePost(other, post))) return acknowledge(ctx, state, post);
  if (state.holdback.some((other) => isSamePost(other, post))) return;
  state.holdback.push(post);
  deliverReadyPosts(ctx, state);
}

/** Sends a post to all screens, including this one. */
function broadcast(ctx: BroadcastContext, state: ScreenState, post: Post): void {
  sendToPeers(ctx, state, post);
  receivePost(ctx, state, post);
}

/** Gives a post the next number. A server that is no longer the sequencer passes the post on. */
function sequencePost(ctx: BroadcastContext, state: ScreenState, post: Post): void {
  const sequencer = getSequencer(ctx);
  if (sequencer !== null && sequencer !== ctx.self) return ctx.send(sequencer, 'request', post);
  if ([...state.holdback, ...state.delivered].some((other) => isSamePost(other, post))) return;
  broadcast(ctx, state, { ...post, position: state.delivered.length });
}

export function createPost(ctx: BroadcastContext, state: ScreenState, text: string): Post {
  const delivered = getDeliveredPosts(ctx);
  const value: WrittenPost = { text, causes: delivered.map((post) => post.text) };
  ctx.record({ kind: 'effect', name: 'written', value });
  const post = {
    author: ctx.self,
    sequenceNumber: ++state.postCount,
    text,
    dependencies: countByAuthor(delivered),
  };
  if (ctx.params.order !== 'eventual') return post;
  return { ...post, timestamp: Math.max(0, ...delivered.map(({ timestamp = 0 }) => timestamp)) + 1 };
}

function submitPost(ctx: BroadcastContext, state: ScreenState, text: string): void {
  const post = createPost(ctx, state, text);
  const sequencer = getSequencer(ctx);
  if (sequencer === null) broadcast(ctx, state, post);
  else if (sequencer === ctx.self) sequencePost(ctx, state, post);
  else {
    // A number that was reused after a restart would make the next post look like a duplicate.
    ctx.persist('postCount', state.postCount);
    sendReliably(ctx, state, { to: sequencer, kind: 'request', post });
  }
}

/** Joins the last two posts, as in "Ann, Ben" or "Delete it? Yes.". An ellipsis stands for earlier ones. */
const formatLastPosts = (posts: readonly Post[]): string =>
  (posts.length > 2 ? '… ' : '') +
  posts
    .slice(-2)
    .map(({ text }) => text)
    .reduce((joined, text) => `${joined}${/[.?!]$/.test(joined) ? '' : ','} ${text}`);

export const screen: BroadcastRole<ScreenState> = {
  init(ctx): ScreenState {
    const delivered = getDeliveredPosts(ctx);
    const ownPosts = delivered.filter(({ author }) => author === ctx.self);
    const postCount = Math.max(ctx.durable('postCount') ?? 0, ...ownPosts.map((post) => post.sequenceNumber));
    // A crash cancels the timer of a reply that is still due.
    if (!ownPosts.some(({ text }) => text === ctx.durable('autoReply')?.text))
      for (const post of delivered) scheduleAutoReply(ctx, post);
    return { postCount, holdback: [], calls: {}, delivered, unacked: [] };
  },
  onRecover: (ctx): ScreenState => resendAfterRestart(ctx, screen.init(ctx)),
  onInvoke(ctx, state, op) {
    state.calls[state.postCount + 1] = op.id;
    submitPost(ctx, state, String(op.value));
  },
  onMessage(ctx, state, { from, kind, body }) {
    if (kind === 'post') receivePost(ctx, state, body);
    else if (kind === 'received') stopResending(ctx, state, from, body);
    else if (kind === 'request' && !('post' in body)) sequencePost(ctx, state, body);
  },
  onTimer(ctx, state, { name }) {
    if (name === RESEND_TIMER) {
      for (const { to, kind, post } of state.unacked) ctx.send(to, kind, post);
      return ctx.after(RESEND_TIMER, ctx.params.resendUs);
    }
    const text = getAutoReplyText(ctx);
    if (text !== null) submitPost(ctx, state, text);
  },
  describe({ holdback }: ScreenState, durable) {
    const posts = durable.screen ?? [];
    return {
      label: posts.length === 0 ? 'empty' : formatLastPosts(posts),
      facts: [
        { name: 'shows', value: posts.map(({ text }) => text).join(' / ') || 'nothing' },
        { name: 'holds back', value: holdback.map(({ text }) => text).join(' / ') || 'nothing' },
      ],
    };
  },
};
