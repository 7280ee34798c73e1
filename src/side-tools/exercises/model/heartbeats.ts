/**
 * Recognizes heartbeats as they are sent, so that the figure draws them quietly. The debugger has its own, better
 * rule, because it knows the whole run and the variables.
 */

import type { Micros } from '#/engine/sim';
import { REPLY_SUFFIX, type SandboxEffect } from './sandbox/effects';
import type { StepResult } from './sandbox/sandbox';

type Send = Extract<SandboxEffect, { 0: 'send' }>;

interface Series {
  readonly body: string;
  readonly at: Micros;
  readonly intervalUs: Micros;
  readonly isRoutine: boolean;
  /** For a call: whether a reply has arrived since. */
  isAnswered: boolean;
}

/** A process's latest message that may be a heartbeat, by receiver and kind. */
export type HeartbeatLog = Record<string, Record<string, Series>>;

/** Bounds on the state and on the work per event. */
const MAX_KINDS = 8;
const MAX_SIZE = 2_000;

const QUIET_TYPES: readonly SandboxEffect[0][] = ['send', 'setTimer', 'clearTimer', 'show'];

/** Whether a handler does so little that its messages may be heartbeats. */
export const isQuiet = ({ effects, size }: Pick<StepResult, 'effects' | 'size'>): boolean =>
  size <= MAX_SIZE && effects.every(([type]) => QUIET_TYPES.includes(type));

const getShape = (body: string): string => body.replace(/[\d.]+/g, '#');

/** Quoted, because the code may call a message `__proto__`. */
const getKey = (kind: string): string => `“${kind}”`;

export function noteArrival(log: HeartbeatLog, from: string, kind: string): void {
  const series = kind.endsWith(REPLY_SUFFIX) && log[from]?.[getKey(kind.slice(0, -REPLY_SUFFIX.length))];
  if (series) series.isAnswered = true;
}

/** Logs a message that a timer or a heartbeat has caused, and returns whether it is a heartbeat or a reply to one. */
export function isHeartbeat(
  log: HeartbeatLog,
  [, to, kind, envelope]: Send,
  at: Micros,
  isReply: boolean,
): boolean {
  const kinds = Object.hasOwn(log, to) ? (log[to] as Record<string, Series>) : {};
  const key = getKey(kind);
  const previous = kinds[key];
  if (!previous && Object.keys(kinds).length >= MAX_KINDS) return false;
  const body = JSON.stringify(envelope.body ?? null);
  const intervalUs = at - (previous?.at ?? 0);
  const isRoutine =
    previous !== undefined &&
    // A heartbeat may carry a counter. So does an election, but that has no fixed interval.
    (body === previous.body ||
      ((isReply || intervalUs === previous.intervalUs) && getShape(body) === getShape(previous.body))) &&
    // A call that is repeated without ever being answered is a retry.
    (envelope.callId === undefined || previous.isAnswered || previous.isRoutine);
  kinds[key] = { body, at, intervalUs, isRoutine, isAnswered: false };
  log[to] = kinds;
  return isRoutine;
}
