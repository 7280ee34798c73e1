/**
 * The server role. It logs a line for each job and forwards the job. Every message carries the sender's
 * Lamport timestamp and, if enabled, its latest wall-clock or hybrid timestamp.
 */

import type { HybridTimestamp, NodeId, Role } from '#/engine/sim';
import { formatClock } from '../time/timestamp';
import { getInitialTime, getNextTime, receiveTime, ZERO_TIME } from './timestamps';
import {
  type ClockContext,
  type ClockDisk,
  type ClockMessages,
  type ClockParams,
  formatLine,
  type Job,
  type LogLine,
  type ServerState,
} from './types';

export type WriteLine = (ctx: ClockContext, line: LogLine) => void;

function logAndForward(
  ctx: ClockContext,
  state: ServerState,
  { call, job, step }: Job,
  write: WriteLine,
): void {
  const task = ctx.durable('task');
  if (task === undefined) throw new Error(`${ctx.self} has no task on its disk.`);
  const { text, next, notifies } = task;
  state.number += 1;
  Object.assign(state, getNextTime(ctx, state, step));
  const line: LogLine = { call, job, step, text, clock: ctx.now(), ...state };
  write(ctx, line);
  if (next !== undefined) ctx.send(next, 'job', { call, job, step: step + 1, ...state });
  if (notifies !== undefined) ctx.send(notifies, 'notify', { ...state });
}

function advanceClocks(ctx: ClockContext, state: ServerState, other: ServerState): void {
  const [own, received] = [state.number, other.number];
  state.number = { own, received, larger: Math.max(own, received) }[ctx.params.counterRule];
  receiveTime(ctx, state, other);
}

/** Used to ignore duplicate messages. */
const hasLogged = (ctx: ClockContext, { call, step }: Job): boolean =>
  (ctx.list('log')?.slice(0) ?? []).some((line) => line.call === call && line.step === step);

const formatTime = (time: HybridTimestamp): string =>
  time.l === ZERO_TIME.l ? 'no line yet' : formatClock(time);

export const createServer = (write: WriteLine): Role<ServerState, ClockMessages, ClockParams, ClockDisk> => ({
  init(ctx): ServerState {
    const log = ctx.list('log');
    const lastLine = log?.[log.length - 1];
    const state = { number: lastLine?.number ?? 0, ...getInitialTime(ctx, lastLine) };
    const stored = ctx.durable('clocks');
    if (stored) advanceClocks(ctx, state, stored);
    return state;
  },
  onInvoke(ctx, state, { id, f, value }) {
    if (f === 'notify') ctx.send(value as NodeId, 'notify', { ...state });
    else logAndForward(ctx, state, { call: id, job: String(value), step: 0 }, write);
    ctx.complete(id, 'ok', { as: 'value', value: null });
  },
  onMessage(ctx, state, { kind, body }) {
    advanceClocks(ctx, state, body);
    if (kind === 'notify') ctx.persist('clocks', { ...state });
    else if (!hasLogged(ctx, body)) logAndForward(ctx, state, body, write);
  },
  describe({ number, time }: ServerState, durable) {
    return {
      label: time ? formatTime(time) : `timestamp ${number}`,
      facts: [
        { name: 'Lamport clock', value: String(number) },
        { name: 'log', value: (durable.log ?? []).map(formatLine).join(', ') || 'empty' },
      ],
    };
  },
});
