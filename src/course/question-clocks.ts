/** Logical clocks for the hand-written events of questions and pictures. A timestamp is a row of numbers. */

import {
  type HybridTimestamp,
  hybridClock,
  type LogicalClock,
  lamportClock,
  type VectorTimestamp,
  vectorClock,
} from '#/engine/sim';

export interface ScriptedEvent {
  readonly node: string;
  readonly kind: 'local' | 'send' | 'receive';
  /** The message id, for sends and receives. */
  readonly message?: string | null | undefined;
  /** The node's wall clock, in milliseconds. */
  readonly wallMs?: number | null | undefined;
}

/** The inputs and result of a clock rule for one event. */
interface ClockStep<S> {
  readonly previous: S;
  /** The message's timestamp, or null if the event is not a receive. */
  readonly received: S | null;
  readonly timestamp: S;
}

/**
 * Computes the timestamps of a script of events with the simulator's clock rules. Every send must precede its
 * receives.
 */
export function runClockScript<S>(
  rules: LogicalClock<S>,
  nodes: readonly string[],
  events: readonly ScriptedEvent[],
): readonly ClockStep<S>[] {
  const nodeClocks = new Map<string, S>();
  const messageClocks = new Map<string, S>();
  return events.map(({ node, kind, message, wallMs }) => {
    const previous = nodeClocks.get(node) ?? rules.init(nodes);
    const context = { node, wall: wallMs ?? 0 };
    const received = kind === 'receive' ? (messageClocks.get(message ?? '') as S) : null;
    const timestamp =
      received === null
        ? rules[kind === 'send' ? 'send' : 'local'](previous, context)
        : rules.receive(previous, received, context);
    if (kind === 'send') messageClocks.set(message ?? '', timestamp);
    nodeClocks.set(node, timestamp);
    return { previous, received, timestamp };
  });
}

export const clockNames = ['lamport', 'vector', 'hlc'] as const;
export type ClockName = (typeof clockNames)[number];
export type Stamp = readonly number[];

interface QuestionClock<S> {
  readonly rules: LogicalClock<S>;
  readonly toRow: (timestamp: S, nodes: readonly string[]) => Stamp;
}

const lamport: QuestionClock<number> = { rules: lamportClock, toRow: (timestamp) => [timestamp] };

const vector: QuestionClock<VectorTimestamp> = {
  rules: vectorClock,
  toRow: (counts, nodes) => nodes.map((node) => counts[node] ?? 0),
};

/** A row is the physical time and the counter. */
const hlc: QuestionClock<HybridTimestamp> = { rules: hybridClock, toRow: ({ l, c }) => [l, c] };

/** The rules of each clock, with the timestamp type erased: callers only exchange rows. */
export const questionClocks = { lamport, vector, hlc } as Readonly<Record<ClockName, QuestionClock<unknown>>>;
