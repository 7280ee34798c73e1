/** A screen that shows the newest news it has: it asks for it, or is told, or both. */

import type { Context, Message, Role } from '#/sim';
import { type News, newsIn } from './source';

export const LEARNS = ['asks', 'is told', 'both'] as const;

export interface ScreenState {
  shows: News | null;
  messages: number;
  /** How many of them said something new. */
  news: number;
  /** How long news has taken at most, from when it was true until it was shown. */
  latestUs: number;
  /** How late a finished pizza was seen; null before. */
  seenLateUs: number | null;
}

/** The first picture that shows the pizza finished is the one that counts: then Sam takes it out. */
function look(ctx: Context, state: ScreenState, { at }: News): void {
  const doneAtUs = ctx.params.doneAtUs as number;
  if (doneAtUs === 0 || at < doneAtUs || state.seenLateUs !== null) return;
  state.seenLateUs = ctx.monotonic() - doneAtUs;
  ctx.persist('seen', state.seenLateUs);
  for (const oven of ctx.nodes('source')) ctx.send(oven, 'take out', null, 0);
}

function onMessage(ctx: Context, state: ScreenState, message: Message): void {
  const news = newsIn(message.body);
  state.messages++;
  if (news.n <= (state.shows?.n ?? 0)) return;
  state.shows = { n: news.n, at: news.at, what: news.what };
  state.news++;
  state.latestUs = Math.max(state.latestUs, ctx.monotonic() - news.at);
  look(ctx, state, news);
}

export const screen: Role = {
  init(ctx): ScreenState {
    const asks = ctx.nodes('tracker').length > 0 && ctx.params.learns !== 'is told';
    if (asks) ctx.after('ask', ctx.params.askEveryUs as number);
    return { shows: null, messages: 0, news: 0, latestUs: 0, seenLateUs: null };
  },
  onTimer(ctx) {
    const tracker = ctx.nodes('tracker')[0];
    if (tracker !== undefined) ctx.send(tracker, 'question', null, 500);
    ctx.after('ask', ctx.params.askEveryUs as number);
  },
  onMessage,
  describe({ shows, messages, news, latestUs }: ScreenState) {
    const second = Math.floor((shows?.at ?? 0) / 1_000_000);
    return {
      words: shows === null ? 'nothing yet' : (shows.what ?? `shows second ${second}`),
      emphasis: 'filled',
      facts: [
        { name: 'messages', value: String(messages) },
        { name: 'with news', value: String(news) },
        { name: 'late by up to', value: `${Math.round(latestUs / 100_000) / 10} s` },
      ],
    };
  },
};
