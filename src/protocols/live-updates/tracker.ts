/** The shop's tracker: it keeps the latest news, answers whoever asks, and tells changes to those who want to be told. */

import type { Context, NodeId, Role } from '#/sim';
import { type News, newsIn } from './source';

export interface TrackerState {
  latest: News | null;
  /** The last news that it has sent to anybody. */
  told: number;
  /** What it has sent, and pays for, whether or not it arrives. */
  sentMessages: number;
  sentBytes: number;
}

function send(ctx: Context, state: TrackerState, to: NodeId, kind: string, bytes: number): void {
  const { n, at, what } = state.latest ?? { n: 0, at: 0, what: null };
  state.sentMessages++;
  state.sentBytes += bytes;
  ctx.send(to, kind, { n, at, what, isNew: n > state.told }, bytes);
  state.told = Math.max(state.told, n);
}

export const tracker: Role = {
  init: (): TrackerState => ({ latest: null, told: 0, sentMessages: 0, sentBytes: 0 }),
  onMessage(ctx, state: TrackerState, message) {
    if (message.kind === 'question') {
      return send(ctx, state, message.from, 'answer', ctx.params.answerBytes as number);
    }
    const news = newsIn(message.body);
    if (news.n <= (state.latest?.n ?? 0)) return;
    state.latest = news;
    if (ctx.params.learns === 'asks') return;
    for (const screen of ctx.nodes('screen')) {
      send(ctx, state, screen, 'change', ctx.params.changeBytes as number);
    }
  },
  describe: ({ latest, sentBytes }: TrackerState) => ({
    words: sentBytes < 1e6 ? `${sentBytes / 1000} kB sent` : `${(sentBytes / 1e6).toFixed(1)} MB sent`,
    facts: [{ name: 'latest', value: latest?.what ?? 'nothing yet' }],
  }),
};
