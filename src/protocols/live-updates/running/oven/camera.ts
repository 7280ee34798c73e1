/** A camera with a buffer of its own, so that a design can choose which picture a full buffer drops. */

import type { Context, Role } from '#/engine/sim';
import { second } from '#/engine/units';
import type { Update, UpdateMessages, UpdateParams } from '../../types';

export interface FeedParams extends UpdateParams {
  /** The same as the link's bandwidth. */
  readonly bytesPerSecond: number;
  /** How many pictures can wait, besides the one that is being sent. */
  readonly bufferSize: number;
  readonly dropsOldest: boolean;
}

/** What a `take picture` operation completes with. */
export type Admission = { readonly bytes: number; readonly droppedNumber: number | null };

type Picture = { readonly update: Update; readonly bytes: number };

interface CameraState {
  isSending: boolean;
  buffer: Picture[];
}

function sendNext(ctx: Context<UpdateMessages, FeedParams>, state: CameraState): void {
  const picture = state.buffer.shift();
  state.isSending = picture !== undefined;
  if (!picture) return;
  for (const screen of ctx.nodes('screen')) ctx.send(screen, 'picture', picture.update, picture.bytes);
  ctx.after('picture', Math.ceil((picture.bytes * second) / ctx.params.bytesPerSecond));
}

/** It never slows down, and doesn't notice a cut link. Its operation's value is the picture's number. */
export const camera: Role<CameraState, UpdateMessages, FeedParams> = {
  init: () => ({ isSending: false, buffer: [] }),
  onInvoke(ctx, state, { id, value }) {
    const { pictureBytes: bytes, bufferSize, dropsOldest } = ctx.params;
    state.buffer.push({ update: { sequenceNumber: Number(value), at: ctx.monotonic(), text: null }, bytes });
    const [dropped] = state.buffer.length > bufferSize ? state.buffer.splice(dropsOldest ? 0 : -1, 1) : [];
    const admission: Admission = { bytes, droppedNumber: dropped?.update.sequenceNumber ?? null };
    ctx.complete(id, 'ok', { as: 'value', value: admission });
    if (!state.isSending) sendNext(ctx, state);
  },
  onTimer: sendNext,
};
