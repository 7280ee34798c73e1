/**
 * The three roles: a source produces updates, an optional tracker server stores and serves them, and a screen
 * displays them.
 */

import type { Message, NodeId } from '#/engine/sim';
import { second } from '#/engine/units';
import {
  EMPTY_CAPTION,
  type Update,
  type UpdateContext,
  type UpdateMessages,
  type UpdateRole,
} from './types';

export interface ScreenState {
  current: Update | null;
  messages: number;
  /** The number of messages that contained a new update. */
  updateCount: number;
  /** The longest delay from an update's creation to its display. */
  maxDelayUs: number;
}

/** Tells the source to take the pizza out of the oven, on the first picture that shows it done. */
function reactIfDone(ctx: UpdateContext, { at }: Update): void {
  const doneAtUs = ctx.params.doneAtUs;
  if (doneAtUs === 0 || at < doneAtUs || ctx.durable('seen') !== undefined) return;
  ctx.persist('seen', ctx.monotonic() - doneAtUs);
  for (const source of ctx.nodes('source')) ctx.send(source, 'take out', null, 0);
}

function handleScreenMessage(
  ctx: UpdateContext,
  state: ScreenState,
  { kind, body: update }: Message<UpdateMessages>,
): void {
  state.messages++;
  if (update === null) return ctx.record({ kind: 'effect', name: 'no news' });
  const shownNumber = state.current?.sequenceNumber ?? 0;
  const isIgnored = ctx.params.ignoresOlderUpdates && update.sequenceNumber < shownNumber;
  if (isIgnored || update.sequenceNumber === shownNumber) {
    if (kind !== 'picture') ctx.record({ kind: 'effect', name: 'no news' });
    return;
  }
  if (update.sequenceNumber < shownNumber) ctx.note('replaces its status with an older one');
  state.current = { sequenceNumber: update.sequenceNumber, at: update.at, text: update.text };
  state.updateCount++;
  state.maxDelayUs = Math.max(state.maxDelayUs, ctx.monotonic() - update.at);
  if (update.text === EMPTY_CAPTION) return;
  ctx.record({ kind: 'effect', name: 'shown', value: update.sequenceNumber });
  reactIfDone(ctx, update);
}

/** Shows the newest update it has received by polling, by push, or both. */
export const screen: UpdateRole<ScreenState> = {
  init(ctx): ScreenState {
    const shouldPoll = ctx.nodes('tracker').length > 0 && ctx.params.delivery !== 'push';
    if (shouldPoll) ctx.after('next poll', ctx.params.pollIntervalUs);
    return { current: null, messages: 0, updateCount: 0, maxDelayUs: 0 };
  },
  onTimer(ctx, { current }) {
    const tracker = ctx.nodes('tracker')[0];
    if (tracker !== undefined)
      ctx.send(tracker, 'question', ctx.params.hasConditionalPolls ? current : null, 500);
    ctx.after('next poll', ctx.params.pollIntervalUs);
  },
  onMessage: handleScreenMessage,
  describe({ current, messages, updateCount, maxDelayUs }: ScreenState) {
    const shownSecond = Math.floor((current?.at ?? 0) / second);
    return {
      label: current === null ? 'nothing yet' : (current.text ?? `shows second ${shownSecond}`),
      facts: [
        { name: 'messages', value: String(messages) },
        { name: 'with news', value: String(updateCount) },
        { name: 'late by up to', value: `${Math.round(maxDelayUs / 100_000) / 10} s` },
      ],
    };
  },
};

interface SourceState {
  sent: number;
  sequenceNumber: number;
  lastText: string | null;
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
  state.sent++;
  ctx.send(to, kind, { sequenceNumber: ++state.sequenceNumber, at: ctx.monotonic(), text }, bytes);
}

/** Returns what the camera sees, or null if there is no oven. */
function getCaption(ctx: UpdateContext): string | null {
  const { doneAtUs, burntAtUs } = ctx.params;
  if (doneAtUs === 0) return null;
  if (ctx.durable('taken out')) return EMPTY_CAPTION;
  const now = ctx.monotonic();
  if (now < doneAtUs) return 'pizza raw';
  if (now < burntAtUs) return 'pizza done';
  return 'pizza burnt';
}

function startSource(ctx: UpdateContext, sequenceNumber: number): SourceState {
  const intervalUs = ctx.params.pictureIntervalUs;
  if (intervalUs > 0) ctx.after('picture', intervalUs);
  return { sent: 0, sequenceNumber, lastText: null };
}

/** A camera that sends pictures periodically, or a courier who reports events. */
export const source: UpdateRole<SourceState> = {
  init(ctx) {
    if (ctx.params.doneAtUs > 0) ctx.record({ kind: 'effect', name: 'put in' });
    return startSource(ctx, 0);
  },
  // Receivers ignore old sequence numbers. Taking the next one from the clock saves a disk write per update.
  onRecover: (ctx) => startSource(ctx, ctx.monotonic()),
  onTimer(ctx, state) {
    const text = getCaption(ctx);
    // Keeps playback going while the pizza is in the oven, even if no picture arrives.
    if (text !== EMPTY_CAPTION)
      ctx.record({ kind: 'effect', name: 'picture taken', value: state.sequenceNumber + 1 });
    sendUpdate(ctx, state, 'picture', text, ctx.params.pictureBytes);
    ctx.after('picture', ctx.params.pictureIntervalUs);
  },
  /** The only message to a source is `take out`. */
  onMessage(ctx) {
    ctx.persist('taken out', true);
  },
  onInvoke(ctx, state, op) {
    const report = { op: op.id, sequenceNumber: state.sequenceNumber + 1 };
    ctx.record({ kind: 'effect', name: 'reported', value: report });
    sendUpdate(ctx, state, 'report', String(op.value ?? 'news'), 500);
    ctx.complete(op.id, 'ok', { as: 'value', value: null });
  },
  describe: ({ sent, lastText }: SourceState) => ({
    label: sent === 0 ? 'nothing yet' : (lastText ?? (sent === 1 ? '1 picture' : `${sent} pictures`)),
    facts: [{ name: 'sent', value: String(sent) }],
  }),
};

interface TrackerState {
  /** The sequence number of the newest update sent. */
  lastSentNumber: number;
  /** Traffic since the last start, including messages that are lost. */
  sentBytes: number;
}

export const NOT_MODIFIED_BYTES = 500;

function bill(ctx: UpdateContext, state: TrackerState, bytes: number): void {
  ctx.record({ kind: 'effect', name: 'billed', value: bytes });
  state.sentBytes += bytes;
}

function sendLatest(
  ctx: UpdateContext,
  state: TrackerState,
  to: NodeId,
  kind: 'answer' | 'change',
  bytes: number,
): void {
  const { sequenceNumber, at, text } = ctx.durable('latest') ?? { sequenceNumber: 0, at: 0, text: null };
  bill(ctx, state, bytes);
  ctx.send(to, kind, { sequenceNumber, at, text, isNew: sequenceNumber > state.lastSentNumber }, bytes);
  state.lastSentNumber = Math.max(state.lastSentNumber, sequenceNumber);
}

/** Stores the latest update, answers polls and pushes changes. */
export const tracker: UpdateRole<TrackerState> = {
  init: (): TrackerState => ({ lastSentNumber: 0, sentBytes: 0 }),
  onMessage(ctx, state, message) {
    if (message.kind === 'question') {
      const isCurrent = message.body?.sequenceNumber === ctx.durable('latest')?.sequenceNumber;
      if (!ctx.params.hasConditionalPolls || !isCurrent)
        return sendLatest(ctx, state, message.from, 'answer', ctx.params.answerBytes);
      bill(ctx, state, NOT_MODIFIED_BYTES);
      return ctx.send(message.from, 'not modified', null, NOT_MODIFIED_BYTES);
    }
    const update = message.body;
    if (update === null || update.sequenceNumber <= (ctx.durable('latest')?.sequenceNumber ?? 0)) return;
    ctx.persist('latest', update);
    if (ctx.params.delivery === 'poll') return;
    for (const screen of ctx.nodes('screen')) {
      sendLatest(ctx, state, screen, 'change', ctx.params.changeBytes);
    }
  },
  describe: ({ sentBytes }, { latest }) => ({
    label: sentBytes < 1e6 ? `${sentBytes / 1000} kB sent` : `${(sentBytes / 1e6).toFixed(1)} MB sent`,
    facts: [{ name: 'latest', value: latest?.text ?? 'nothing yet' }],
  }),
};
