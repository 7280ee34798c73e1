/** A server with a screen: people write posts at it, it sends them to all others, and shows theirs when it may. */

import type { Context, Json, Role } from '#/sim';
import { notice, responds } from './habit';
import { mayShow, numbers } from './order';
import { counted, type Post, postsIn, same, show, shownAt } from './post';

export interface ScreenState {
  written: number;
  /** Places given so far, where this server gives them. */
  placed: number;
  /** Arrived, and not yet shown. */
  held: Post[];
  /** Calls of people who wait to see their own post, by its number. */
  calls: Record<string, string>;
  shown: readonly Post[];
}

const asJson = (post: Post): Json => post as unknown as Json;

function showAll(ctx: Context, state: ScreenState): void {
  for (;;) {
    const next = state.held.find((post) => mayShow(ctx, post, shownAt(ctx)));
    if (next === undefined) return;
    state.held = state.held.filter((post) => post !== next);
    show(ctx, next);
    state.shown = [...state.shown, next];
    notice(ctx, next);
    const call = next.by === ctx.self ? state.calls[next.n] : undefined;
    if (call === undefined) continue;
    delete state.calls[next.n];
    ctx.complete(call, 'ok', { as: 'value', value: null });
  }
}

function arrives(ctx: Context, state: ScreenState, post: Post): void {
  if ([...state.held, ...state.shown].some((other) => same(other, post))) return;
  state.held.push(post);
  showAll(ctx, state);
}

/** Sends a post to all others, and to this screen itself. */
function publish(ctx: Context, state: ScreenState, post: Post): void {
  for (const other of ctx.nodes('screen')) if (other !== ctx.self) ctx.send(other, 'post', asJson(post));
  arrives(ctx, state, post);
}

function place(ctx: Context, state: ScreenState, post: Post): void {
  if ([...state.held, ...state.shown].some((other) => same(other, post))) return;
  publish(ctx, state, { ...post, place: state.placed++ });
}

function write(ctx: Context, state: ScreenState, text: string): void {
  const post: Post = { by: ctx.self, n: ++state.written, text, seen: counted(shownAt(ctx)) };
  const to = numbers(ctx);
  if (to === null) publish(ctx, state, post);
  else if (to === ctx.self) place(ctx, state, post);
  else ctx.send(to, 'request', asJson(post));
}

/** The last two, as they would be read aloud: "Ann, Ben", and "Delete it? Yes."; dots stand for any before them. */
const lastWords = (posts: readonly Post[]): string =>
  (posts.length > 2 ? '… ' : '') +
  posts
    .slice(-2)
    .map(({ text }) => text)
    .reduce((all, text) => `${all}${/[.?!]$/.test(all) ? '' : ','} ${text}`);

export const screen: Role = {
  init(ctx): ScreenState {
    const shown = shownAt(ctx);
    const written = counted(shown)[ctx.self] ?? 0;
    return { written, placed: shown.length, held: [], calls: {}, shown };
  },
  onInvoke(ctx, state: ScreenState, op) {
    state.calls[state.written + 1] = op.id;
    write(ctx, state, String(op.value));
  },
  onMessage(ctx, state: ScreenState, { kind, body }) {
    const post = body as unknown as Post;
    if (kind === 'request') place(ctx, state, post);
    else arrives(ctx, state, post);
  },
  onTimer(ctx, state: ScreenState) {
    const text = responds(ctx);
    if (text !== null) write(ctx, state, text);
  },
  describe({ held }: ScreenState, durable) {
    const posts = postsIn(durable);
    return {
      words: posts.length === 0 ? 'empty' : lastWords(posts),
      emphasis: 'filled',
      facts: [
        { name: 'shows', value: posts.map(({ text }) => text).join(' / ') || 'nothing' },
        { name: 'holds back', value: held.map(({ text }) => text).join(' / ') || 'nothing' },
      ],
    };
  },
};
