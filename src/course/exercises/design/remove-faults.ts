/**
 * Removes faults that only set the timing of a failure. A crash may merely hold a call back until a key expires.
 * Ordinary shrinking keeps that crash, because it doesn't move the call.
 */

import type { FaultEvent, FuzzCase } from '#/engine/search/trial';
import { getFaultEnd } from '../judge-trial';
import { byTime } from '../random-workload';
import { FAULT_VERBS } from './declaration';

/** Without a fault, messages get other latencies, so a race may be a few hops earlier or later. */
const OFFSETS_US = [0, -20, 20, -40, 40, -60, 60, -90, -120].map((ms) => 1000 * ms);
const OTHER_SEEDS = [2, 3, 4, 5, 6, 7, 8, 9];
const MAX_RUNS = 300;

/** The same for a fault and its end. */
function getGroup(fault: FaultEvent): string {
  if (!('command' in fault)) return '';
  const { command } = fault;
  const verbs = Object.values<readonly string[]>(FAULT_VERBS).find((all) => all.includes(command.verb));
  return JSON.stringify([verbs, 'node' in command && command.node, 'message' in command && command.message]);
}

/** Yields the trial without some faults, with other latencies, or with calls that start when those faults ended. */
function* generateCandidates(trial: FuzzCase, removed: readonly FaultEvent[]): Generator<FuzzCase> {
  const rest = { ...trial, faults: trial.faults.filter((fault) => !removed.includes(fault)) };
  yield rest;
  const endUs = Math.max(...removed.map(getFaultEnd));
  for (const offsetUs of OFFSETS_US)
    for (const [index, moved] of trial.calls.entries()) {
      const at = Math.max(0, endUs + offsetUs);
      yield { ...rest, calls: trial.calls.with(index, { ...moved, at }).sort(byTime) };
      if (index === trial.calls.length - 1) continue;
      const calls = trial.calls.map((call, i) => (i < index ? call : { ...call, at: Math.max(call.at, at) }));
      yield { ...rest, calls };
    }
  for (const seed of OTHER_SEEDS) yield { ...rest, seed };
}

/** Returns a failing trial with fewer faults, or `trial` itself if it finds none. Yields between runs. */
export function* removeFaults(
  trial: FuzzCase,
  fails: (trial: FuzzCase) => boolean,
): Generator<undefined, FuzzCase> {
  const groups = [...new Set(trial.faults.map(getGroup))];
  let [best, runs] = [trial, 0];
  for (const chosen of [...(groups.length > 1 ? [groups] : []), ...groups.map((group) => [group])]) {
    const removed = best.faults.filter((fault) => chosen.includes(getGroup(fault)));
    if (removed.length === 0) continue;
    for (const candidate of generateCandidates(best, removed)) {
      if (runs++ >= MAX_RUNS) return best;
      yield;
      if (!fails(candidate)) continue;
      best = candidate;
      break;
    }
  }
  return best;
}
