/** The chat's roles for a run without end. A server keeps only its latest posts, and what others still lack. */

import { type Context, type NodeId, nodeId, type Role } from '#/engine/sim';
import { sortForReading } from '../posts';
import type { BroadcastParams, Post } from '../types';

/** A server takes no new post while others have yet to confirm this many. */
export const MAX_BACKLOG = 60;
export const SHOWN_COUNT = 4;

export type ChatParams = Pick<BroadcastParams, 'order' | 'holdsBack' | 'resendUs'> & {
  /** The sequencer, or the server with the only copy, if the order needs one. */
  readonly coordinator: string;
  /** After this time, a person's request counts as late. */
  readonly deadlineUs: number;
};

export type ChatPost = Post & { readonly call: string };

/** A writer who doesn't see `question` writes `otherwise` instead of `text`. */
export type Draft = { readonly text: string; readonly question?: string; readonly otherwise?: string };

/** By author: all posts up to `count`, and the numbers of some later ones. */
export type PostSet = Readonly<Record<string, { readonly count: number; readonly later: readonly number[] }>>;

type Batch = { readonly posts: readonly ChatPost[] };

export interface ChatMessages {
  write: Draft & { readonly call: string };
  rejected: { readonly call: string };
  /** To the coordinator: all of the sender's unanswered posts, in order. */
  request: Batch;
  post: Batch;
  /** From the only copy. */
  saved: Batch;
  received: { readonly shown: PostSet };
  read: { readonly call: string };
  readReply: { readonly call: string; readonly shown: PostSet; readonly latest: readonly ChatPost[] };
}

export type Replica = {
  writtenCount: number;
  shownCount: number;
  shown: PostSet;
  /** The end of the chat. Without a copy, that of the last read. */
  latest: readonly ChatPost[];
  held: readonly ChatPost[];
  /** Its own posts that wait for the coordinator. */
  unanswered: readonly ChatPost[];
  /** The posts that it has broadcast, with the servers that haven't confirmed them. */
  backlog: readonly { readonly post: ChatPost; readonly to: readonly string[] }[];
};

export interface ChatDisk {
  /** Written last in each event that may have changed it. */
  replica: Replica;
  /** No role reads these two. They put each new and each shown post in the trace. */
  written: ChatPost;
  shown: ChatPost;
}

type ChatContext = Context<ChatMessages, ChatParams, ChatDisk>;
type ChatRole<State> = Role<State, ChatMessages, ChatParams, ChatDisk>;

export const EMPTY_REPLICA: Readonly<Replica> = {
  writtenCount: 0,
  shownCount: 0,
  shown: {},
  latest: [],
  held: [],
  unanswered: [],
  backlog: [],
};

/** Returns the posts on the stage. The last row is kept for a status, so that the chat doesn't jump. */
export const listVisiblePosts = ({ latest }: Replica) => latest.slice(1 - SHOWN_COUNT);

const RESEND_TIMER = 'resend';

export const hasCoordinator = ({ order }: ChatParams): boolean =>
  order === 'first is sequencer' || order === 'one copy';

export const hasCopy = ({ order, coordinator }: ChatParams, node: string): boolean =>
  order !== 'one copy' || node === coordinator;

export function hasPost(set: PostSet, { author, sequenceNumber }: Post): boolean {
  const { count = 0, later = [] } = set[author] ?? {};
  return sequenceNumber <= count || later.includes(sequenceNumber);
}

function addPost(set: PostSet, { author, sequenceNumber }: Post): PostSet {
  const numbers = [...(set[author]?.later ?? []), sequenceNumber];
  let count = set[author]?.count ?? 0;
  while (numbers.includes(count + 1)) count++;
  return { ...set, [author]: { count, later: numbers.filter((number) => number > count) } };
}

const listPeers = (ctx: ChatContext) => ctx.nodes('screen').filter((id) => id !== ctx.self);
const isFull = ({ backlog, unanswered }: Replica) => backlog.length + unanswered.length >= MAX_BACKLOG;

function show(ctx: ChatContext, replica: Replica, post: ChatPost): void {
  replica.shown = addPost(replica.shown, post);
  replica.shownCount++;
  replica.latest = sortForReading([...replica.latest, post]).slice(-SHOWN_COUNT) as ChatPost[];
  replica.held = replica.held.filter((other) => other !== post);
  ctx.persist('shown', post);
}

function canShow({ params }: ChatContext, { shown, shownCount }: Replica, post: ChatPost): boolean {
  if (post.position !== undefined) return !params.holdsBack || post.position === shownCount;
  return Object.entries(post.dependencies).every(([author, count]) => (shown[author]?.count ?? 0) >= count);
}

/** Shows a post as the first server, and sends it to all other copies. */
function publish(ctx: ChatContext, replica: Replica, draft: ChatPost): void {
  const post = hasCoordinator(ctx.params) ? { ...draft, position: replica.shownCount } : draft;
  show(ctx, replica, post);
  const to = listPeers(ctx).filter((peer) => hasCopy(ctx.params, peer));
  for (const peer of to) ctx.send(peer, 'post', { posts: [post] });
  if (to.length > 0) replica.backlog = [...replica.backlog, { post, to }];
}

function write(ctx: ChatContext, replica: Replica, draft: ChatMessages['write']): void {
  const { order, coordinator } = ctx.params;
  const { call, text, question, otherwise = text } = draft;
  const counts = Object.entries(replica.shown).map(([author, { count }]) => [author, count]);
  const post: ChatPost = {
    call,
    author: ctx.self,
    sequenceNumber: ++replica.writtenCount,
    text: replica.latest.some((other) => other.text === question) ? text : otherwise,
    dependencies: order === 'causal' ? Object.fromEntries(counts) : {},
    ...(order === 'eventual' && { timestamp: (replica.latest.at(-1)?.timestamp ?? 0) + 1 }),
  };
  ctx.persist('written', post);
  if (!hasCoordinator(ctx.params) || ctx.self === coordinator) return publish(ctx, replica, post);
  replica.unanswered = [...replica.unanswered, post];
  ctx.send(nodeId(coordinator), 'request', { posts: replica.unanswered });
}

function receive(ctx: ChatContext, replica: Replica, posts: readonly ChatPost[]): void {
  const isNew = (post: ChatPost) =>
    !hasPost(replica.shown, post) && !replica.held.some(({ call }) => call === post.call);
  const findReady = () => replica.held.find((post) => canShow(ctx, replica, post));
  replica.held = [...replica.held, ...posts.filter(isNew)];
  for (let post = findReady(); post; post = findReady()) show(ctx, replica, post);
}

function resend(ctx: ChatContext, { backlog, unanswered }: Replica): void {
  if (unanswered.length > 0) ctx.send(nodeId(ctx.params.coordinator), 'request', { posts: unanswered });
  for (const peer of listPeers(ctx)) {
    const posts = backlog.filter(({ to }) => to.includes(peer)).map(({ post }) => post);
    if (posts.length > 0) ctx.send(peer, 'post', { posts });
  }
}

/** Starts or stops the resend timer, so that it runs while anything is unconfirmed. */
function updateTimer(ctx: ChatContext, state: { isTimerSet: boolean }, replica: Replica): void {
  const isWaiting = replica.backlog.length + replica.unanswered.length > 0;
  if (isWaiting === state.isTimerSet) return;
  state.isTimerSet = isWaiting;
  if (isWaiting) ctx.after(RESEND_TIMER, ctx.params.resendUs);
  else ctx.cancel(RESEND_TIMER);
}

const readReplica = (ctx: ChatContext): Replica => ({ ...(ctx.durable('replica') ?? EMPTY_REPLICA) });

export const server: ChatRole<{ isTimerSet: boolean }> = {
  init: () => ({ isTimerSet: false }),
  onRecover(ctx) {
    const state = { isTimerSet: false };
    resend(ctx, readReplica(ctx));
    updateTimer(ctx, state, readReplica(ctx));
    return state;
  },
  onTimer(ctx) {
    resend(ctx, readReplica(ctx));
    ctx.after(RESEND_TIMER, ctx.params.resendUs);
  },
  onMessage(ctx, state, { from, kind, body }) {
    const replica = readReplica(ctx);
    switch (kind) {
      case 'write':
        if (isFull(replica)) return ctx.send(from, 'rejected', { call: body.call });
        write(ctx, replica, body);
        break;
      case 'request':
        for (const post of body.posts)
          if (!hasPost(replica.shown, post) && !isFull(replica)) publish(ctx, replica, post);
        if (!hasCopy(ctx.params, from)) ctx.send(from, 'saved', body);
        break;
      case 'post':
      case 'saved':
        replica.unanswered = replica.unanswered.filter(
          (own) => !body.posts.some(({ call }) => call === own.call),
        );
        if (kind === 'saved') break;
        receive(ctx, replica, body.posts);
        ctx.send(from, 'received', { shown: replica.shown });
        break;
      case 'received':
        replica.backlog = replica.backlog
          .map(({ post, to }) => ({ post, to: to.filter((id) => id !== from || !hasPost(body.shown, post)) }))
          .filter(({ to }) => to.length > 0);
        break;
      case 'read':
        if (!hasCopy(ctx.params, ctx.self)) return ctx.send(nodeId(ctx.params.coordinator), 'read', body);
        return ctx.send(from, 'readReply', { ...body, shown: replica.shown, latest: replica.latest });
      case 'readReply':
        replica.latest = body.latest;
        for (const user of ctx.nodes('person').filter((id) => ctx.hasLink(id))) ctx.send(user, kind, body);
        break;
      case 'rejected':
        return;
    }
    updateTimer(ctx, state, replica);
    ctx.persist('replica', replica);
  },
};

/** Has a link to one server. A timer with the request's id marks its deadline in the trace. */
export const person: ChatRole<null> = {
  init: () => null,
  onInvoke(ctx, _state, { id, f, value }) {
    const home = ctx.nodes('screen').find((node) => ctx.hasLink(node)) as NodeId;
    if (f === 'get') ctx.send(home, 'read', { call: id });
    else ctx.send(home, 'write', { ...(value as Draft), call: id });
    ctx.after(id, ctx.params.deadlineUs);
    // A node has one operation at a time, and requests overlap.
    ctx.complete(id, 'ok', { as: 'value' });
  },
  onMessage() {},
  onTimer() {},
};
