/**
 * The `screen` role (a chat server), extended with reads. Normally every server has a replica and reads
 * locally. If the `order` parameter is `one copy`, only the first server (the primary) stores the chat, and
 * the others forward reads and writes to it.
 */

import type { Json, Message, NodeId } from '#/engine/sim';
import { deliverPost, getDeliveredPosts, sortForReading } from './posts';
import { createPost, resendAfterRestart, type ScreenState, screen } from './screen';
import type { BroadcastContext, BroadcastMessages, BroadcastRole, Post } from './types';

interface ChatState extends ScreenState {
  /** The result of the last remote read, or null if this server has a replica. */
  lastRead: string | null;
}

/** Returns the chat as the checkers model it: an append-only string, null while empty. */
const toChatText = (posts: readonly Post[]): string | null =>
  sortForReading(posts)
    .map(({ text }) => text)
    .join('') || null;

/** Inserts a non-breaking space after each post, for display. */
export const addSpacesBetweenPosts = (text: string): string =>
  text.replace(/([.?!])(?=[^.?!\s])/g, '$1\u00a0');

const getPrimary = (ctx: BroadcastContext): NodeId => ctx.nodes('screen')[0] as NodeId;
const hasReplica = (ctx: BroadcastContext): boolean =>
  ctx.params.order !== 'one copy' || ctx.self === getPrimary(ctx);

function sendToPrimary(
  ctx: BroadcastContext,
  state: ChatState,
  operationId: string,
  text: Json | undefined,
): void {
  if (text === undefined) return ctx.send(getPrimary(ctx), 'read', { call: operationId });
  const post = createPost(ctx, state, String(text));
  ctx.send(getPrimary(ctx), 'request', { call: operationId, post });
}

function serveAsPrimary(ctx: BroadcastContext, { from, kind, body }: Message<BroadcastMessages>): void {
  if (kind === 'read')
    return ctx.send(from, 'readReply', { call: body.call, text: toChatText(getDeliveredPosts(ctx)) });
  if (kind !== 'request' || !('post' in body)) return;
  const { call, post } = body;
  if (!getDeliveredPosts(ctx).some((other) => other.call === call)) deliverPost(ctx, { ...post, call });
  ctx.send(from, 'saved', { call });
}

export const chatScreen: BroadcastRole<ChatState> = {
  init: (ctx): ChatState => ({ ...screen.init(ctx), lastRead: hasReplica(ctx) ? null : '' }),
  onRecover: (ctx): ChatState => resendAfterRestart(ctx, chatScreen.init(ctx)),
  onTimer: (ctx, state, timer) => screen.onTimer?.(ctx, state, timer),
  onInvoke(ctx, state, op) {
    if (!hasReplica(ctx)) sendToPrimary(ctx, state, op.id, op.f === 'get' ? undefined : op.value);
    else if (op.f === 'get')
      ctx.complete(op.id, 'ok', { as: 'value', value: toChatText(getDeliveredPosts(ctx)) });
    else if (ctx.params.order !== 'one copy') screen.onInvoke?.(ctx, state, op);
    else {
      deliverPost(ctx, createPost(ctx, state, String(op.value)));
      ctx.complete(op.id, 'ok', { as: 'value', value: null });
    }
  },

  onMessage(ctx, state, message) {
    if (ctx.params.order !== 'one copy') return screen.onMessage?.(ctx, state, message);
    if (hasReplica(ctx)) return serveAsPrimary(ctx, message);
    if (message.kind !== 'saved' && message.kind !== 'readReply') return;
    const text = message.kind === 'readReply' ? message.body.text : null;
    state.lastRead = text ?? state.lastRead;
    ctx.complete(message.body.call, 'ok', { as: 'value', value: text });
  },

  describe({ lastRead, holdback }: ChatState, durable) {
    const chat = addSpacesBetweenPosts(lastRead ?? toChatText(durable.screen ?? []) ?? '');
    return {
      label: chat || (lastRead === null ? 'empty' : 'no copy'),
      facts: [
        { name: 'shows', value: chat || 'nothing' },
        { name: 'holds back', value: holdback.map(({ text }) => text).join(' / ') || 'nothing' },
      ],
    };
  },
};
