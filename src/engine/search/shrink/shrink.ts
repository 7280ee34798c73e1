/**
 * Shrinks a failing trial: fewer faults and calls, simpler faults, rounder times, and the scenario's own seed
 * if possible. Removing a fault does not change other random draws, so most irrelevant faults can be removed.
 */

import type { Command, Micros } from '#/engine/sim';
import type { FaultEvent, FuzzCase } from '../trial';
import { ddmin } from './ddmin';

const ROUNDING_UNITS_US = [100_000, 10_000, 1_000];
/** Tried in place of a much longer delay, which would make the rest of a timeline unreadable. */
const SHORTER_DELAYS_US = [5_000_000, 15_000_000, 40_000_000, 100_000_000];

const getRoundings = (us: Micros): readonly Micros[] =>
  ROUNDING_UNITS_US.map((unit) => Math.round(us / unit) * unit).filter((rounded) => rounded !== us);

function simplifyCommand(command: Command): readonly Command[] {
  switch (command.verb) {
    case 'crash': {
      const { afterEffect, on, ...immediate } = command;
      if (afterEffect === undefined) return [];
      const earlierCrashes = Array.from({ length: afterEffect }, (_, k) => ({ ...command, afterEffect: k }));
      return [immediate, ...earlierCrashes];
    }
    case 'rule': {
      const rules = Object.entries(command.rules).filter(([, value]) => value !== 0);
      const singleRules = rules.map(([name, value]) => ({ ...command, rules: { [name]: value } }));
      const rulesWithProbabilityOne = rules.map(([name]) => ({ ...command, rules: { [name]: 1 } }));
      return Object.keys(command.rules).length === 1
        ? rulesWithProbabilityOne.filter((c) => differs(c, command))
        : singleRules;
    }
    case 'slow':
      return command.factor > 2 ? [{ ...command, factor: 2 }] : [];
    case 'delay':
      return [...SHORTER_DELAYS_US.filter((byUs) => 2 * byUs < command.byUs), ...getRoundings(command.byUs)]
        .filter((byUs) => byUs > 0)
        .map((byUs) => ({ ...command, byUs }));
    case 'drop':
    case 'hold':
    case 'release':
    case 'duplicate':
    case 'cut':
    case 'heal':
    case 'disarm':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'clock':
    case 'set':
    case 'repair':
    case 'invoke':
      return [];
  }
}

const differs = (a: unknown, b: unknown): boolean => JSON.stringify(a) !== JSON.stringify(b);

/** Returns simpler variants of a fault, simplest first: weaker commands, then rounder times. */
function simplifyFault(fault: FaultEvent): readonly FaultEvent[] {
  const commands = 'command' in fault ? simplifyCommand(fault.command) : [];
  return [
    ...commands.map((command) => ({ at: fault.at, command })),
    ...getRoundings(fault.at).map((at) => ({ ...fault, at })),
  ];
}

const MAX_ROUNDS = 6;
/** The whole trial may be shifted earlier, until its first call or fault is at this time. */
const MIN_START_US = 100_000;

/**
 * Returns a smaller trial that still fails. Deterministic. Yields between runs.
 * @param trial Must fail.
 * @param maxRuns The maximum number of calls to `fails`.
 */
export function* shrink(
  trial: FuzzCase,
  fails: (trial: FuzzCase) => boolean,
  maxRuns: number,
): Generator<undefined, FuzzCase> {
  let runsLeft = maxRuns;
  let best = trial;
  /** Accepts a candidate if it still fails. */
  const tryCandidate = (candidate: FuzzCase): boolean => {
    if (runsLeft <= 0) return false;
    runsLeft--;
    if (!fails(candidate)) return false;
    best = candidate;
    return true;
  };
  for (let round = 0; round < MAX_ROUNDS && runsLeft > 0; round++) {
    const previousBest = best;
    yield* ddmin(best.faults, (faults) => tryCandidate({ ...best, faults }));
    yield* ddmin(best.calls, (calls) => tryCandidate({ ...best, calls }));
    if (best.seed !== null) tryCandidate({ ...best, seed: null });
    const idleUs = getStartTime(best) - MIN_START_US;
    if (idleUs > 0) tryCandidate(shiftEarlier(best, idleUs));
    for (let i = 0; i < best.faults.length; i++) yield* shrinkFault(i, () => best, tryCandidate);
    if (best === previousBest) break;
  }
  return best;
}

/** Returns the time of the first call or fault. */
const getStartTime = ({ calls, faults }: FuzzCase): Micros =>
  Math.min(...[...calls, ...faults].map(({ at }) => at));

const shiftEarlier = ({ calls, seed, faults }: FuzzCase, byUs: Micros): FuzzCase => ({
  seed,
  calls: calls.map((call) => ({ ...call, at: call.at - byUs })),
  faults: faults.map((fault) => ({ ...fault, at: fault.at - byUs })),
});

/** Simplifies the fault at index `i`, then minimizes its list of links. */
function* shrinkFault(
  i: number,
  getBest: () => FuzzCase,
  tryCandidate: (trial: FuzzCase) => boolean,
): Generator<undefined, void> {
  const withFault = (fault: FaultEvent): FuzzCase => {
    const faults = getBest().faults.map((existing, j) => (j === i ? fault : existing));
    return { ...getBest(), faults };
  };
  const isSorted = ({ faults }: FuzzCase) =>
    faults.every(({ at }, j) => j === 0 || at >= (faults[j - 1] as FaultEvent).at);
  for (const fault of simplifyFault(getBest().faults[i] as FaultEvent)) {
    yield;
    const candidate = withFault(fault);
    if (isSorted(candidate) && tryCandidate(candidate)) break;
  }
  const fault = getBest().faults[i] as FaultEvent;
  if (!('command' in fault) || !('links' in fault.command)) return;
  const { at, command } = fault;
  yield* ddmin(
    command.links,
    (links) => links.length > 0 && tryCandidate(withFault({ at, command: { ...command, links } })),
  );
}
