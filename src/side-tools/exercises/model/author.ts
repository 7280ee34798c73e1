/** Helpers for defining exercises. Times are milliseconds of virtual time. */

import type { TimedCommand } from '#/engine/scenario/faults';
import type { Command, Json, LinkRef, LinkRules, NodeId, Verb } from '#/engine/sim';
import type { FaultSchedule, Finding, PlannedCall, RunEvent } from './exercise';

export type { Exercise, PlannedCall, RunEvent, RunFacts, UserCall } from './exercise';

/** Loss, delay, duplication, reordering and partitions. */
export const NETWORK_FAULTS: readonly Verb[] = ['drop', 'delay', 'duplicate', 'cut', 'heal', 'rule'];
export const CRASHES: readonly Verb[] = ['crash', 'restart'];
/** After this time without an answer, one of Faultline's clients tries the next server. */
export const CLIENT_TIMEOUT_MS = 400;

type Faults = readonly TimedCommand[];

const at = (ms: number, command: Command): TimedCommand => ({ at: ms * 1000, command });

/** Returns the link directions from each node of one group to each node of another. */
export const oneWay = (senders: readonly string[], receivers: readonly string[]): readonly LinkRef[] =>
  senders.flatMap((from) => receivers.map((to) => ({ from, to }) as LinkRef));

/** Returns both directions of the links between two groups. */
export const between = (a: readonly string[], b: readonly string[]): readonly LinkRef[] => [
  ...oneWay(a, b),
  ...oneWay(b, a),
];

/** Cuts links. Without `untilMs`, they stay cut. */
export const cut = (links: readonly LinkRef[], fromMs: number, untilMs?: number): Faults => [
  at(fromMs, { verb: 'cut', links }),
  ...(untilMs === undefined ? [] : [at(untilMs, { verb: 'heal', links })]),
];

const applyRule = (
  rule: keyof LinkRules,
  value: number,
  links: readonly LinkRef[],
  fromMs: number,
  untilMs: number,
): Faults => [
  at(fromMs, { verb: 'rule', links, rules: { [rule]: value } }),
  at(untilMs, { verb: 'rule', links, rules: { [rule]: 0 } }),
];

/** Delays the messages that are sent in a period by `byMs`. */
export const delay = (links: readonly LinkRef[], byMs: number, fromMs: number, untilMs: number): Faults =>
  applyRule('delayUs', byMs * 1000, links, fromMs, untilMs);

/** Duplicates every message that is sent in a period. */
export const duplicate = (links: readonly LinkRef[], fromMs: number, untilMs: number): Faults =>
  applyRule('duplicate', 1, links, fromMs, untilMs);

/** Crashes a node, keeping its disk. Without `restartMs`, it stays down. */
export const crash = (id: string, atMs: number, restartMs?: number): Faults => {
  const node = id as NodeId;
  return [
    at(atMs, { verb: 'crash', node, disk: 'kept' }),
    ...(restartMs === undefined ? [] : [at(restartMs, { verb: 'restart', node })]),
  ];
};

/** Crashes a node in its next handler, after a number of that handler's effects. */
export const crashInHandler = (id: string, afterEffect: number, atMs: number, restartMs: number): Faults => [
  at(atMs, { verb: 'crash', node: id as NodeId, disk: 'kept', afterEffect }),
  at(restartMs, { verb: 'restart', node: id as NodeId }),
];

export const pause = (id: string, fromMs: number, untilMs: number): Faults => [
  at(fromMs, { verb: 'pause', node: id as NodeId }),
  at(untilMs, { verb: 'resume', node: id as NodeId }),
];

export const stepClock = (id: string, byMs: number, atMs: number): Faults => [
  at(atMs, { verb: 'clock', node: id as NodeId, stepUs: byMs * 1000 }),
];

/** Makes a node's wall clock and monotonic clock run fast, by parts per million. */
export const driftClock = (id: string, driftPpm: number, atMs: number): Faults => [
  at(atMs, { verb: 'clock', node: id as NodeId, driftPpm }),
];

export const schedule = (name: string, ...faults: readonly Faults[]): FaultSchedule => ({
  name,
  faults: faults.flat().sort((a, b) => a.at - b.at),
});

/** Gives a schedule its own calls: one every 100 ms on one node, with these bodies. */
export const withCalls = (
  base: FaultSchedule,
  node: string,
  name: string,
  bodies: readonly Json[],
): FaultSchedule => ({
  ...base,
  calls: bodies.map((body, i): PlannedCall => [100 * (i + 1), node, name, body]),
});

export const range = (length: number): readonly number[] => Array.from({ length }, (_, i) => i + 1);

/** Partitions of growing length. Random ones are too short to catch code that gives up after some tries. */
export const longPartitions = (links: readonly LinkRef[], fromMs = 50): readonly FaultSchedule[] =>
  [3, 20, 90].map((seconds) =>
    schedule(`a partition of ${seconds} s`, cut(links, fromMs, fromMs + seconds * 1000)),
  );

export const withEvidence = (sentence: string, ...evidence: readonly RunEvent<unknown>[]): Finding => ({
  sentence,
  evidence,
});

const isRunEvent = (item: unknown): item is RunEvent<unknown> =>
  typeof item === 'object' && item !== null && 'atMs' in item && 'order' in item;

/**
 * Returns the first finding that `check` gives for an item, or null. If the item is a call or an output, it is
 * the evidence of a plain sentence.
 */
export function findFirst<Item>(
  items: readonly Item[],
  check: (item: Item, index: number) => Finding | false | null | undefined,
): Finding | null {
  for (const [index, item] of items.entries()) {
    const finding = check(item, index);
    if (finding)
      return typeof finding === 'string' && isRunEvent(item) ? withEvidence(finding, item) : finding;
  }
  return null;
}
