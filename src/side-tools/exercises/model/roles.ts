/** The simulator roles of an exercise: one that applies the effects of a learner's code, and one per service. */

import type { Context, Json, NodeId, Role } from '#/engine/sim';
import { type CacheRow, type EffectCache, NO_ROW } from './effect-cache';
import type { Endpoint, Exercise, Shape } from './exercise';
import { type HeartbeatLog, isHeartbeat, isQuiet, noteArrival } from './heartbeats';
import { formatShapeType } from './node-api';
import {
  type Envelope,
  type Input,
  REPLY_SUFFIX,
  RESERVED_PREFIX,
  type SandboxEffect,
} from './sandbox/effects';

export const LEARNER_ROLE = 'your code';

/** The names of Faultline's own history records. An output is the durable list `@<name>`. */
export const CALL_RECORD = `${RESERVED_PREFIX}call`;
export const ANSWER_RECORD = `${RESERVED_PREFIX}answer`;
export const ERROR_RECORD = `${RESERVED_PREFIX}error`;

export type CallRecord = { id: string; name: string; body: Json; past: Record<string, number> };
export type AnswerRecord = { id: string; value: Json };
export type ErrorRecord = { message: string; line: number | null };

/** The inputs whose messages may be heartbeats, or replies to them. */
type RoutineCause = 'timer' | 'heartbeat';

export interface LearnerState {
  /** The process's position in the effect cache. */
  row: number;
  readonly seed: number;
  /** The text of the last `node.show`. */
  label: string;
  hasFailed: boolean;
  /** The ids of the users' calls that this process has got and not answered. */
  openCalls: readonly string[];
  past: Record<string, number>;
  /** Messages to the node itself, which use timers because there is no link for them. */
  localMessages: number;
  readonly heartbeats: HeartbeatLog;
  /** Counters for the limits below. */
  second: number;
  effectsInSecond: number;
  outputLength: number;
}

const MAX_EFFECTS_PER_SECOND = 1_500;
const MAX_OUTPUT_LENGTH = 16_000_000;
const TOO_MANY_EFFECTS = `The node caused more than ${MAX_EFFECTS_PER_SECOND} messages, timers or writes in one second. Look for messages that multiply, such as refusals that each cause a retry at once.`;
const FORGED_ANSWER =
  'The code answered a call that isn’t running. It has changed a built-in object that Faultline needs. Remove that change.';
const TOO_MUCH_OUTPUT = 'The node sent or saved more than 16 MB. Look for data that keeps growing.';

function hasShape(value: Json | undefined, shape: Shape): boolean {
  if (shape === 'string') return typeof value === 'string';
  if (shape === 'string[]') return Array.isArray(value) && value.every((item) => typeof item === 'string');
  if (typeof value !== 'object' || value === null) return false;
  return Object.entries(shape).every(([name, type]) => typeof (value as Record<string, Json>)[name] === type);
}

const formatMismatch = (receiver: string, shape: Shape, value: Json | undefined): string =>
  `${receiver} needs ${formatShapeType(shape)}, but got ${String(JSON.stringify(value)).slice(0, 80)}.`;

export const recordError = (ctx: Context, value: ErrorRecord): void =>
  ctx.record({ kind: 'effect', name: ERROR_RECORD, value });

export function createLearnerRole(exercise: Exercise, cache: EffectCache): Role<LearnerState> {
  function fail(ctx: Context, state: LearnerState, message: string, line: number | null = null): void {
    state.hasFailed = true;
    recordError(ctx, { message, line });
  }

  function apply(ctx: Context, state: LearnerState, effect: SandboxEffect, cause?: RoutineCause): void {
    switch (effect[0]) {
      case 'set':
        return ctx.persist(effect[1], effect[2]);
      case 'append':
        return ctx.append(effect[1], effect[2]);
      case 'output': {
        const [, name, value, line] = effect;
        const { nodes, writer } = exercise.outputs[name] ?? {};
        if (!writer || !nodes?.includes(ctx.self))
          return fail(ctx, state, `${ctx.self} has no ${name}.`, line);
        if (!hasShape(value, writer.shape))
          return fail(ctx, state, formatMismatch(`${name}.${writer.method}`, writer.shape, value), line);
        return ctx.append(RESERVED_PREFIX + name, value);
      }
      case 'transaction':
        if (!exercise.hasTransactions) return fail(ctx, state, 'This exercise has no transactions.');
        return ctx.atomically(() => {
          for (const write of effect[1]) apply(ctx, state, write);
        });
      case 'send': {
        const [, to, kind, envelope] = effect;
        if (to === ctx.self) return ctx.after(`message ${++state.localMessages}`, 1, { kind, envelope });
        const isRoutine =
          cause && isHeartbeat(state.heartbeats, effect, ctx.monotonic(), cause === 'heartbeat');
        const marked = isRoutine ? { ...envelope, isRoutine } : envelope;
        return ctx.send(
          to as NodeId,
          kind,
          exercise.tracksCausality ? { ...marked, past: state.past } : marked,
        );
      }
      case 'setTimer':
        return ctx.after(effect[1], effect[2]);
      case 'clearTimer':
        return ctx.cancel(effect[1]);
      case 'answer': {
        const [, id, value] = effect;
        if (!state.openCalls.includes(id)) return fail(ctx, state, FORGED_ANSWER);
        state.openCalls = state.openCalls.filter((other) => other !== id);
        ctx.record({ kind: 'effect', name: ANSWER_RECORD, value: { id, value } satisfies AnswerRecord });
        return ctx.complete(id, 'ok', { as: 'value', value });
      }
      case 'log':
        return ctx.note(effect[1]);
      case 'show':
        state.label = effect[1];
        return;
      case 'error':
        return fail(ctx, state, effect[1], effect[2]);
    }
  }

  function handle(ctx: Context, state: LearnerState, input: Input, cause?: RoutineCause): void {
    if (state.hasFailed) return;
    const monotonicUs = ctx.monotonic();
    const environment = `[${ctx.now()},${monotonicUs},${state.seed}]`;
    state.row = cache.getRow(ctx.self, state.row, JSON.stringify(input), environment);
    const { effects, size } = cache.rows[state.row] as CacheRow;

    const second = Math.floor(monotonicUs / 1_000_000);
    state.effectsInSecond = (second === state.second ? state.effectsInSecond : 0) + effects.length;
    state.second = second;
    state.outputLength += size;
    if (state.effectsInSecond > MAX_EFFECTS_PER_SECOND) return fail(ctx, state, TOO_MANY_EFFECTS);
    if (state.outputLength > MAX_OUTPUT_LENGTH) return fail(ctx, state, TOO_MUCH_OUTPUT);
    const quietCause = cause && isQuiet({ effects, size }) ? cause : undefined;
    try {
      for (const effect of effects) if (!state.hasFailed) apply(ctx, state, effect, quietCause);
    } catch (error) {
      // Only code that has tampered with the runtime gets past its checks.
      fail(ctx, state, (error as Error).message);
    }
  }

  function boot(ctx: Context, durable: Partial<Record<string, Json>>, incarnation: number): LearnerState {
    const seed = ctx.choose(1 << 16) * (1 << 16) + ctx.choose(1 << 16);
    const state: LearnerState = {
      row: NO_ROW,
      seed,
      label: '',
      hasFailed: false,
      past: {},
      localMessages: 0,
      heartbeats: {},
      openCalls: [],
      second: 0,
      effectsInSecond: 0,
      outputLength: 0,
    };
    const outputs = Object.entries(exercise.outputs).flatMap(([name, { nodes, writer }]) => {
      const entries = nodes.includes(ctx.self) ? (durable[RESERVED_PREFIX + name] ?? []) : null;
      return writer ? { name, method: writer.method, entries } : [];
    });
    const disk = Object.entries(durable).filter(([key]) => !key.startsWith(RESERVED_PREFIX));
    const isNeighbour = (node: NodeId) => node !== ctx.self && ctx.hasLink(node);
    handle(ctx, state, [
      'boot',
      {
        id: ctx.self,
        peers: ctx.nodes(LEARNER_ROLE).filter(isNeighbour),
        neighbours: ctx.nodes().filter(isNeighbour),
        disk: Object.fromEntries(disk) as Record<string, Json>,
        incarnation,
        outputs,
        hasTransactions: exercise.hasTransactions ?? false,
      },
    ]);
    return state;
  }

  return {
    init: (ctx) => boot(ctx, {}, 0),
    onRecover: (ctx, durable) => boot(ctx, durable, 1 + ctx.choose(1 << 20)),
    onMessage(ctx, state, { from, kind, body }) {
      const { past = {}, isRoutine, ...envelope } = body as Envelope;
      noteArrival(state.heartbeats, from, kind);
      if (exercise.tracksCausality) {
        for (const [node, count] of Object.entries(past))
          if (count > (state.past[node] ?? 0)) state.past = { ...state.past, [node]: count };
      }
      handle(ctx, state, ['message', from, kind, envelope], isRoutine && 'heartbeat');
    },
    onTimer(ctx, state, { name, data }) {
      const message = data as { kind: string; envelope: Envelope } | null;
      if (message) handle(ctx, state, ['message', ctx.self, message.kind, message.envelope]);
      else handle(ctx, state, ['timer', name], 'timer');
    },
    onInvoke(ctx, state, { id, f: name, value: body }) {
      // An operation's id ends in the node's count of calls, which survives crashes.
      state.past = { ...state.past, [ctx.self]: Number(id.slice(id.lastIndexOf('/') + 1)) };
      const value: CallRecord = { id, name, body, past: state.past };
      ctx.record({ kind: 'effect', name: CALL_RECORD, value });
      state.openCalls = [...state.openCalls, id];
      handle(ctx, state, ['call', id, name, body]);
    },
    describe: ({ hasFailed, label }) => ({
      label: hasFailed ? 'stopped by an error' : label || 'running',
      facts: [],
    }),
  };
}

export function createServiceRole(endpoints: Readonly<Record<string, Endpoint>>): Role<null> {
  return {
    init: () => null,
    onMessage(ctx, _, { from, kind, body: envelope }) {
      const { body, callId } = envelope as Envelope;
      const endpoint = Object.hasOwn(endpoints, kind) ? endpoints[kind] : undefined;
      if (!endpoint) {
        const message = `There is no '${kind}' request. Use one of these: ${Object.keys(endpoints).join(', ')}.`;
        return recordError(ctx, { message, line: null });
      }
      if (endpoint.shape && !hasShape(body, endpoint.shape))
        return recordError(ctx, { message: formatMismatch(`'${kind}'`, endpoint.shape, body), line: null });
      const reply = endpoint.handle(body as never, {
        from,
        nowMs: ctx.monotonic() / 1000,
        list: <Value>(output: string) => (ctx.durable(RESERVED_PREFIX + output) ?? []) as readonly Value[],
        append: (output, value) => ctx.append(RESERVED_PREFIX + output, value),
      });
      if (callId !== undefined) ctx.send(from, kind + REPLY_SUFFIX, { body: reply, replyTo: callId });
    },
  };
}
