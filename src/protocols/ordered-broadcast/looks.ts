/**
 * People who look at a chat, each at the server nearby. Usually every server has a copy, and shows it at once. With the
 * order `one copy` only the first server has the chat: a post ends once it is there, and people who look wait for its answer.
 */

import type { Context, Json, Message, NodeId, Role } from '#/sim';
import { type Post, postsIn, same, show, shownAt } from './post';
import { type ScreenState, screen } from './screen';

interface ChatState extends ScreenState {
  /** What was last seen of a chat that is kept elsewhere; null where there is a copy. */
  saw: string | null;
}

/** What a server without a copy asks for, and what it hears. */
interface Asked {
  readonly call: string;
  readonly post?: Post;
  readonly text?: string | null;
}

/** A chat as the judges know it: a text that grows, and null before that. */
const textOf = (posts: readonly Post[]): string | null => posts.map(({ text }) => text).join('') || null;

/** The same as people read it: a space after each post, at which no line breaks and no label is cut. */
export const spaced = (text: string): string => text.replace(/([.?!])(?=[^.?!\s])/g, '$1\u00a0');

const keeper = (ctx: Context): NodeId => ctx.nodes('screen')[0] as NodeId;
const hasCopy = (ctx: Context): boolean => ctx.params.order !== 'one copy' || ctx.self === keeper(ctx);

function ask(ctx: Context, state: ChatState, call: string, text: Json | undefined): void {
  if (text === undefined) return ctx.send(keeper(ctx), 'look', { call });
  const post: Post = { by: ctx.self, n: ++state.written, text: String(text), seen: {} };
  ctx.send(keeper(ctx), 'request', { call, post: post as unknown as Json });
}

function serve(ctx: Context, { from, body }: Message): void {
  const { call, post } = body as unknown as Asked;
  if (post === undefined) return ctx.send(from, 'chat', { call, text: textOf(shownAt(ctx)) });
  if (!shownAt(ctx).some((other) => same(other, post))) show(ctx, post);
  ctx.send(from, 'saved', { call });
}

export const chatScreen: Role = {
  ...screen,
  init: (ctx): ChatState => ({ ...screen.init(ctx), saw: hasCopy(ctx) ? null : '' }),

  onInvoke(ctx, state: ChatState, op) {
    if (!hasCopy(ctx)) ask(ctx, state, op.id, op.f === 'get' ? undefined : op.value);
    else if (op.f !== 'get') screen.onInvoke?.(ctx, state, op);
    else ctx.complete(op.id, 'ok', { as: 'value', value: textOf(shownAt(ctx)) });
  },

  onMessage(ctx, state: ChatState, message) {
    if (ctx.params.order !== 'one copy') return screen.onMessage?.(ctx, state, message);
    if (hasCopy(ctx)) return serve(ctx, message);
    const { call, text = null } = message.body as unknown as Asked;
    state.saw = text ?? state.saw;
    ctx.complete(call, 'ok', { as: 'value', value: text });
  },

  describe({ saw, held }: ChatState, durable) {
    const chat = spaced(saw ?? textOf(postsIn(durable)) ?? '');
    return {
      words: chat || (saw === null ? 'empty' : 'no copy'),
      emphasis: saw === null ? 'filled' : 'outline',
      facts: [
        { name: 'shows', value: chat || 'nothing' },
        { name: 'holds back', value: held.map(({ text }) => text).join(' / ') || 'nothing' },
      ],
    };
  },
};
