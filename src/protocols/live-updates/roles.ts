/**
 * The three roles: a source produces updates, an optional tracker server stores and serves them, and a screen
 * displays them.
 */

import type { Message, NodeId } from '#/sim';
import type { Update, UpdateContext, UpdateMessages, UpdateRole } from './types';

export interface ScreenState {
  current: Update | null;
  messages: number;
  /** The number of messages that contained a new update. */
  updateCount: number;
  /** The longest delay from an update's creation to its display. */
  maxDelayUs: number;
  /** The time from the pizza being done until the screen showed it, or null until then. */
  doneSeenDelayUs: number | null;
}

/** Tells the source to take the pizza out of the oven, on the first picture that shows it done. */
function checkOven(ctx: UpdateContext, state: ScreenState, { at }: Update): void {
  const doneAtUs = ctx.params.doneAtUs;
  if (doneAtUs === 0 || at < doneAtUs || state.doneSeenDelayUs !== null) return;
  state.doneSeenDelayUs = ctx.monotonic() - doneAtUs;
  ctx.persist('seen', state.doneSeenDelayUs);
  for (const oven of ctx.nodes('source')) ctx.send(oven, 'take out', null, 0);
}

function handleScreenMessage(
  ctx: UpdateContext,
  state: ScreenState,
  { body: update }: Message<UpdateMessages>,
): void {
  if (update === null) return;
  state.messages++;
  if (update.sequenceNumber <= (state.current?.sequenceNumber ?? 0)) return;
  state.current = { sequenceNumber: update.sequenceNumber, at: update.at, text: update.text };
  state.updateCount++;
  state.maxDelayUs = Math.max(state.maxDelayUs, ctx.monotonic() - update.at);
  checkOven(ctx, state, update);
}

/** Shows the newest update it has received by polling, by push, or both. */
export const screen: UpdateRole<ScreenState> = {
  init(ctx): ScreenState {
    const shouldPoll = ctx.nodes('tracker').length > 0 && ctx.params.delivery !== 'push';
    if (shouldPoll) ctx.after('next poll', ctx.params.pollIntervalUs);
    return { current: null, messages: 0, updateCount: 0, maxDelayUs: 0, doneSeenDelayUs: null };
  },
  onTimer(ctx) {
    const tracker = ctx.nodes('tracker')[0];
    if (tracker !== undefined) ctx.send(tracker, 'question', null, 500);
    ctx.after('next poll', ctx.params.pollIntervalUs);
  },
  onMessage: handleScreenMessage,
  describe({ current, messages, updateCount, maxDelayUs }: ScreenState) {
    const second = Math.floor((current?.at ?? 0) / 1_000_000);
    return {
      label: current === null ? 'nothing yet' : (current.text ?? `shows second ${second}`),
      emphasis: 'filled',
      facts: [
        { name: 'messages', value: String(messages) },
        { name: 'with news', value: String(updateCount) },
        { name: 'late by up to', value: `${Math.round(maxDelayUs / 100_000) / 10} s` },
      ],
    };
  },
};

export interface SourceState {
  sent: number;
  /** When the latest update was sent, on the source's monotonic clock. */
  lastSentAtUs: number;
  lastText: string | null;
  isPizzaOut: boolean;
}

function sendUpdate(
  ctx: UpdateContext,
  state: SourceState,
  kind: 'picture' | 'report',
  text: string | null,
  bytes: number,
): void {
  const to = ctx.nodes('tracker')[0] ?? ctx.nodes('screen')[0];
  if (to === undefined) return;
  state.lastText = text;
  state.lastSentAtUs = ctx.monotonic();
  ctx.send(to, kind, { sequenceNumber: ++state.sent, at: state.lastSentAtUs, text }, bytes);
}

/** Returns what the camera sees, or null if there is no oven. */
function describeOven(ctx: UpdateContext, { isPizzaOut }: SourceState): string | null {
  const { doneAtUs, burntAtUs } = ctx.params;
  if (doneAtUs === 0) return null;
  if (isPizzaOut) return 'oven empty';
  const now = ctx.monotonic();
  return now < doneAtUs ? 'pizza raw' : now < burntAtUs ? 'pizza done' : 'pizza burnt';
}

/** A camera that sends pictures periodically, or a courier who reports events. */
export const source: UpdateRole<SourceState> = {
  init(ctx): SourceState {
    const intervalUs = ctx.params.pictureIntervalUs;
    if (intervalUs > 0) ctx.after('picture', intervalUs);
    return { sent: 0, lastSentAtUs: 0, lastText: null, isPizzaOut: false };
  },
  onTimer(ctx, state) {
    sendUpdate(ctx, state, 'picture', describeOven(ctx, state), ctx.params.pictureBytes);
    ctx.after('picture', ctx.params.pictureIntervalUs);
  },
  /** The only message to a source is `take out`. */
  onMessage(_, state) {
    state.isPizzaOut = true;
  },
  onInvoke(ctx, state, op) {
    sendUpdate(ctx, state, 'report', String(op.value ?? 'news'), 500);
    ctx.complete(op.id, 'ok', { as: 'value', value: null });
  },
  describe: ({ sent, lastText }: SourceState) => ({
    label: sent === 0 ? 'nothing yet' : (lastText ?? (sent === 1 ? '1 picture' : `${sent} pictures`)),
    facts: [{ name: 'sent', value: String(sent) }],
  }),
};

export interface TrackerState {
  latest: Update | null;
  /** The sequence number of the newest update sent. */
  lastSentNumber: number;
  /** Billed traffic, including messages that are lost. */
  sentMessages: number;
  sentBytes: number;
}

function sendLatest(
  ctx: UpdateContext,
  state: TrackerState,
  to: NodeId,
  kind: 'answer' | 'change',
  bytes: number,
): void {
  const { sequenceNumber, at, text } = state.latest ?? { sequenceNumber: 0, at: 0, text: null };
  state.sentMessages++;
  state.sentBytes += bytes;
  ctx.send(to, kind, { sequenceNumber, at, text, isNew: sequenceNumber > state.lastSentNumber }, bytes);
  state.lastSentNumber = Math.max(state.lastSentNumber, sequenceNumber);
}

/** Stores the latest update, answers polls and pushes changes. */
export const tracker: UpdateRole<TrackerState> = {
  init: (): TrackerState => ({ latest: null, lastSentNumber: 0, sentMessages: 0, sentBytes: 0 }),
  onMessage(ctx, state, message) {
    if (message.kind === 'question') {
      return sendLatest(ctx, state, message.from, 'answer', ctx.params.answerBytes);
    }
    const update = message.body;
    if (update === null || update.sequenceNumber <= (state.latest?.sequenceNumber ?? 0)) return;
    state.latest = update;
    if (ctx.params.delivery === 'poll') return;
    for (const screen of ctx.nodes('screen')) {
      sendLatest(ctx, state, screen, 'change', ctx.params.changeBytes);
    }
  },
  describe: ({ latest, sentBytes }: TrackerState) => ({
    label: sentBytes < 1e6 ? `${sentBytes / 1000} kB sent` : `${(sentBytes / 1e6).toFixed(1)} MB sent`,
    facts: [{ name: 'latest', value: latest?.text ?? 'nothing yet' }],
  }),
};
