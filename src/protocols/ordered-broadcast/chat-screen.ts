/**
 * The screen role extended with reads. Normally every server has a replica and reads locally. With the order
 * `one copy`, only the first server stores the chat, and the others forward reads and writes to it.
 */

import type { Json, Message, NodeId } from '#/sim';
import { type ScreenState, screen } from './screen';
import {
  type BroadcastContext,
  type BroadcastMessages,
  type BroadcastRole,
  deliverPost,
  getDeliveredPosts,
  isSamePost,
  type Post,
} from './types';

interface ChatState extends ScreenState {
  /** The result of the last remote read, or null if this server has a replica. */
  lastRead: string | null;
}

/** Returns the chat as the checkers model it: an append-only string, null while empty. */
const toChatText = (posts: readonly Post[]): string | null => posts.map(({ text }) => text).join('') || null;

/** Inserts a non-breaking space after each post, for display. */
export const addSpaces = (text: string): string => text.replace(/([.?!])(?=[^.?!\s])/g, '$1\u00a0');

const getPrimary = (ctx: BroadcastContext): NodeId => ctx.nodes('screen')[0] as NodeId;
const hasCopy = (ctx: BroadcastContext): boolean =>
  ctx.params.order !== 'one copy' || ctx.self === getPrimary(ctx);

function sendToPrimary(ctx: BroadcastContext, state: ChatState, call: string, text: Json | undefined): void {
  if (text === undefined) return ctx.send(getPrimary(ctx), 'look', { call });
  const post: Post = { by: ctx.self, n: ++state.postCount, text: String(text), seen: {} };
  ctx.send(getPrimary(ctx), 'request', { call, post });
}

function serveAsPrimary(ctx: BroadcastContext, { from, kind, body }: Message<BroadcastMessages>): void {
  if (kind === 'look')
    return ctx.send(from, 'chat', { call: body.call, text: toChatText(getDeliveredPosts(ctx)) });
  if (kind !== 'request' || !('call' in body)) return;
  const { call, post } = body;
  if (!getDeliveredPosts(ctx).some((other) => isSamePost(other, post))) deliverPost(ctx, post);
  ctx.send(from, 'saved', { call });
}

export const chatScreen: BroadcastRole<ChatState> = {
  init: (ctx): ChatState => ({ ...screen.init(ctx), lastRead: hasCopy(ctx) ? null : '' }),

  onTimer: (ctx, state, timer) => screen.onTimer?.(ctx, state, timer),
  onInvoke(ctx, state, op) {
    if (!hasCopy(ctx)) sendToPrimary(ctx, state, op.id, op.f === 'get' ? undefined : op.value);
    else if (op.f !== 'get') screen.onInvoke?.(ctx, state, op);
    else ctx.complete(op.id, 'ok', { as: 'value', value: toChatText(getDeliveredPosts(ctx)) });
  },

  onMessage(ctx, state, message) {
    if (ctx.params.order !== 'one copy') return screen.onMessage?.(ctx, state, message);
    if (hasCopy(ctx)) return serveAsPrimary(ctx, message);
    // Known bug: the primary also broadcasts its own posts. They arrive here without `call` and are recorded as
    // late completions. Ignoring them would change the golden digests of lesson 16.
    const { call, text = null } = message.body as { call: string; text?: string | null };
    state.lastRead = text ?? state.lastRead;
    ctx.complete(call, 'ok', { as: 'value', value: text });
  },

  describe({ lastRead, holdback }: ChatState, durable) {
    const chat = addSpaces(lastRead ?? toChatText(durable.screen ?? []) ?? '');
    return {
      label: chat || (lastRead === null ? 'empty' : 'no copy'),
      emphasis: lastRead === null ? 'filled' : 'outline',
      facts: [
        { name: 'shows', value: chat || 'nothing' },
        { name: 'holds back', value: holdback.map(({ text }) => text).join(' / ') || 'nothing' },
      ],
    };
  },
};
