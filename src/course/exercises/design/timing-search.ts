/** Varies when a design's calls start, without any fault. This finds plain races, and what expires too early. */

import { pickOne, type Rng } from '#/engine/search/fuzz/rng';
import type { FuzzCase } from '#/engine/search/trial';
import type { Entry, Invocation, Micros } from '#/engine/sim';
import { byTime, generateWorkload } from '../random-workload';

const MAX_CALLS = 6;
/** Later handlers are mostly periodic work. */
const MAX_CANDIDATES = 40;

/** Returns a few calls that start together, or with gaps of these lengths. */
export function generateSpacedCalls(
  rng: Rng,
  callPool: readonly Invocation[],
  gapsUs: readonly Micros[],
): Invocation[] {
  const calls = generateWorkload(rng, callPool, 2 + rng(MAX_CALLS - 1));
  const areTogether = rng(2) === 0;
  let at = calls[0]?.at ?? 0;
  return calls.map((call, i) => {
    if (i > 0 && !areTogether && rng(3) > 0) at += pickOne(rng, gapsUs);
    return { ...call, at };
  });
}

/** Returns the id of the call that caused each entry, if a call did. */
export function listOrigins(trace: readonly Entry[]): readonly (string | undefined)[] {
  const origins: (string | undefined)[] = [];
  for (const entry of trace) origins.push(entry.type === 'invoked' ? entry.call : origins[entry.cause]);
  return origins;
}

/**
 * Moves one call, or all of them, so that a handler that it causes runs just before or after an unrelated one
 * on the same node, such as a poll. Chance would miss a gap of milliseconds in a period of minutes.
 * @param trace Of `trial`.
 * @returns Null if no node has such a pair of handlers.
 */
export function alignCalls(rng: Rng, trial: FuzzCase, trace: readonly Entry[]): FuzzCase | null {
  const origins = listOrigins(trace);
  const starts = trace.filter(({ type }) => ['delivered', 'invoked', 'timer fired'].includes(type));
  const getRivals = ({ id, node, at }: Entry) =>
    starts.filter((other) => other.node === node && origins[other.id] !== origins[id] && other.at > at);
  const candidates = starts
    .filter(({ id }) => origins[id] !== undefined)
    .slice(0, MAX_CANDIDATES)
    .filter((entry) => getRivals(entry).length > 0);
  if (candidates.length === 0) return null;
  const moved = pickOne(rng, candidates);
  const rivals = getRivals(moved).slice(0, MAX_CANDIDATES);
  const periodic = rivals.filter(({ id }) => origins[id] === undefined);
  const isPeriodic = periodic.length > 0 && rng(3) > 0;
  const rival = pickOne(rng, isPeriodic ? periodic.slice(0, 3) : rivals);
  const byUs = rival.at - moved.at + pickOne(rng, [-1, 1]);
  const movesAll = isPeriodic && rng(4) > 0;
  const calls = trial.calls.map((call) =>
    movesAll || call.id === origins[moved.id] ? { ...call, at: call.at + byUs } : call,
  );
  return { ...trial, calls: calls.sort(byTime) };
}
