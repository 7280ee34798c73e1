/**
 * A server that writes a line about each job and passes the job on. What it writes, and to whom it passes jobs, stands on its
 * disk. Every message carries the largest Lamport number that its sender knows, and the latest timestamp, if there are any.
 */

import type { Context, Hybrid, Json, NodeId, Role } from '#/sim';
import { momentText } from '../time/stamp';
import { type Job, type Line, LOG, linesIn, textOf } from './line';
import { firstTime, hearTime, nextTime, noTime, type Timed } from './timestamps';

export interface Task {
  readonly says: string;
  /** Who does the next step; nobody where left out. */
  readonly next?: NodeId;
}

export interface ServerState extends Timed {
  /** The largest number that it has written or heard of. */
  number: number;
}

function write(ctx: Context, state: ServerState, { call, job, step }: Job): void {
  const { says, next } = ctx.durable('task') as unknown as Task;
  state.number += 1;
  Object.assign(state, nextTime(ctx, state));
  const line: Line = { call, job, step, says, clock: ctx.now(), ...state };
  ctx.append(LOG, line as unknown as Json);
  if (next !== undefined) ctx.send(next, 'job', { call, job, step: step + 1, ...state } as unknown as Json);
}

/** A copy of a message changes nothing. */
const hasWritten = (ctx: Context, { call, step }: Job): boolean =>
  (ctx.list(LOG)?.slice(0) ?? []).some((kept) => {
    const line = kept as unknown as Line;
    return line.call === call && line.step === step;
  });

const timeWords = (time: Hybrid): string => (time.l === noTime.l ? 'no line yet' : momentText(time));

export const server: Role = {
  init(ctx): ServerState {
    const log = ctx.list(LOG);
    const last = log?.[log.length - 1] as unknown as Line | undefined;
    return { number: last?.number ?? 0, ...firstTime(ctx, last) };
  },
  onInvoke(ctx, state: ServerState, { id, f, value }) {
    if (f === 'tell') ctx.send(value as NodeId, 'tell', { ...state } as unknown as Json);
    else write(ctx, state, { call: id, job: String(value), step: 0 });
    ctx.complete(id, 'ok', { as: 'value', value: null });
  },
  onMessage(ctx, state: ServerState, { kind, body }) {
    const heard = body as unknown as Job & ServerState;
    state.number = Math.max(state.number, heard.number);
    hearTime(ctx, state, heard);
    if (kind === 'job' && !hasWritten(ctx, heard)) write(ctx, state, heard);
  },
  describe({ number, time }: ServerState, durable) {
    return {
      words: time ? timeWords(time) : `number ${number}`,
      emphasis: 'filled',
      facts: [
        { name: 'largest number it knows', value: String(number) },
        { name: 'log', value: linesIn(durable).map(textOf).join(', ') || 'empty' },
      ],
    };
  },
};
