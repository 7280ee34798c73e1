/**
 * Logical clocks for pencil-and-paper exercises: timestamps as rows of numbers, and the common mistakes. Each
 * mistake is applied to the correct inputs, which separates an error from its follow-on errors.
 */

import {
  type HybridTimestamp,
  hybridClock,
  type LogicalClock,
  lamportClock,
  type VectorTimestamp,
  vectorClock,
} from '#/sim';

export interface ScriptedEvent {
  readonly node: string;
  readonly kind: 'local' | 'send' | 'receive';
  /** The message id, for sends and receives. */
  readonly message?: string | null | undefined;
  /** The node's wall clock, in milliseconds. */
  readonly wallMs?: number | null | undefined;
}

/** The inputs and result of a clock rule for one event. */
export interface ClockStep<S> {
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
  /** Replaces an event's timestamp as the input to later events. */
  getOverride: (index: number) => S | null = () => null,
): readonly ClockStep<S>[] {
  const nodeClocks = new Map<string, S>();
  const messageClocks = new Map<string, S>();
  return events.map(({ node, kind, message, wallMs }, index) => {
    const previous = nodeClocks.get(node) ?? rules.init(nodes);
    const site = { node, wall: wallMs ?? 0 };
    const received = kind === 'receive' ? (messageClocks.get(message ?? '') as S) : null;
    const stamp =
      received === null
        ? rules[kind === 'send' ? 'send' : 'local'](previous, site)
        : rules.receive(previous, received, site);
    const effective = getOverride(index) ?? stamp;
    if (kind === 'send') messageClocks.set(message ?? '', effective);
    nodeClocks.set(node, effective);
    return { previous, received, timestamp: stamp };
  });
}

export const paperClocks = ['lamport', 'vector', 'hlc'] as const;
export type PaperClock = (typeof paperClocks)[number];
export type Row = readonly number[];

export const clockErrors = [
  'no-increment',
  'wall',
  'ignores-message',
  'no-own-increment',
  'ticks-l',
  'no-reset',
  'always-resets',
  'own-c',
] as const;
export type ClockError = (typeof clockErrors)[number];

interface EventSite {
  readonly node: string;
  readonly wall: number;
}

/** Returns the timestamp that a mistaken rule gives an event, or null if the rule doesn't apply. */
type ErrorRule<S> = (step: ClockStep<S>, at: EventSite) => S | null;

export interface PaperClockRules<S> {
  readonly rules: LogicalClock<S>;
  readonly columns: (nodes: readonly string[]) => readonly string[];
  readonly toRow: (stamp: S, nodes: readonly string[]) => Row;
  readonly fromRow: (row: Row, nodes: readonly string[]) => S;
  readonly errors: Partial<Readonly<Record<ClockError, ErrorRule<S>>>>;
}

const lamport: PaperClockRules<number> = {
  rules: lamportClock,
  columns: () => ['L'],
  toRow: (stamp) => [stamp],
  fromRow: (row) => row[0] ?? 0,
  errors: {
    'ignores-message': ({ previous, received }, at) =>
      received === null ? null : lamportClock.local(previous, at),
    'no-own-increment': ({ previous, received }) => Math.max(previous, received ?? previous),
  },
};

const vector: PaperClockRules<VectorTimestamp> = {
  rules: vectorClock,
  columns: (nodes) => nodes,
  toRow: (counts, nodes) => nodes.map((node) => counts[node] ?? 0),
  fromRow: (row, nodes) => Object.fromEntries(nodes.map((node, i) => [node, row[i] ?? 0])),
  errors: {
    'ignores-message': ({ previous, received }, at) =>
      received === null ? null : vectorClock.local(previous, at),
    'no-own-increment': ({ previous, timestamp }, { node }) => ({
      ...timestamp,
      [node]: previous[node] ?? 0,
    }),
  },
};

const hlc: PaperClockRules<HybridTimestamp> = {
  rules: hybridClock,
  columns: () => ['l', 'c'],
  toRow: ({ l, c }) => [l, c],
  fromRow: ([l = 0, c = 0]) => ({ l, c }),
  errors: {
    'no-increment': ({ previous, received }) => received ?? previous,
    wall: (_, { wall }) => ({ l: wall, c: 0 }),
    'ignores-message': ({ previous, received }, at) =>
      received === null ? null : hybridClock.local(previous, at),
    'ticks-l': ({ timestamp: { l, c } }) => (c === 0 ? null : { l: l + 1, c: 0 }),
    'always-resets': ({ timestamp: { l } }) => ({ l, c: 0 }),
    'own-c': ({ previous, received, timestamp: { l } }) =>
      received === null ? null : { l, c: previous.c + 1 },
    'no-reset': ({ previous, received, timestamp: { l } }) => ({
      l,
      c: Math.max(previous.c, received?.c ?? 0) + 1,
    }),
  },
};

/** The rules of each clock, with the timestamp type erased: callers only exchange rows. */
export const paperClockRules = { lamport, vector, hlc } as Readonly<
  Record<PaperClock, PaperClockRules<unknown>>
>;
