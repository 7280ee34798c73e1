/** Random runs, for a design that is too large to search. They can find harm, and never prove its absence. */

import { createRng, pickOne, type Rng } from '#/engine/search/fuzz/rng';
import { applyMove } from '../apply-move';
import { listFailureMoves, listFreeMoves, type Move } from '../moves';
import type { Program } from '../program';
import { isFinished, listBrokenInvariants } from '../promises';
import { StateSpace } from '../search/state-space';
import { createInitialState } from '../state';
import { type Ending, EndingReader, MAX_ENDINGS } from './endings';
import { settle } from './serial-runs';

const SEED = 1;
const MAX_SAMPLES = 2000;
const MAX_RANDOM_MOVES = 200;
/** For the search that finishes one run, and for all of those together. */
const MAX_BYTES_PER_SAMPLE = 500_000;
const MAX_TOTAL_BYTES = 60_000_000;

/** Stops at a broken invariant, unless a known ending breaks it with no more failures. */
function walkRandomly(program: Program, maxFailures: number, known: readonly Ending[], rng: Rng) {
  let state = createInitialState(program);
  const moves: Move[] = [];
  let failureCount = 0;
  const isBroken = () =>
    listBrokenInvariants(program, state).some(
      (property) =>
        !known.some(({ broken, failures }) => broken.includes(property) && failures <= failureCount),
    );
  const movesPerFailure = 2 + rng(1 + program.steps.length * Math.max(1, program.users.length));
  // Timers never stop, so a run that looks finished goes on only by chance.
  const isOver = () => isFinished(state) && state.executions.length === 0 && rng(4) === 0;
  while (moves.length < MAX_RANDOM_MOVES && !isOver() && !isBroken()) {
    const failures =
      failureCount < maxFailures && rng(movesPerFailure) === 0 ? listFailureMoves(program, state) : [];
    const failure = failures.length > 0 ? pickOne(rng, failures) : undefined;
    const move: Move | undefined = failure ?? pickOne(rng, listFreeMoves(program, state));
    if (!move) break;
    if (failure) failureCount++;
    moves.push(move);
    state = applyMove(program, state, move).state;
  }
  return { failures: failureCount, run: isBroken() ? { moves, state } : settle(program, { moves, state }) };
}

/** Keeps the run with fewer failures, or else the shorter one. */
export const mergeEndings = (known: Ending, found: Ending): Ending =>
  (found.failures - known.failures || found.moves.length - known.moves.length) < 0 ? found : known;

/**
 * Adds the endings of random runs to those of a search. A small search finishes each run, so that "in the end" means
 * the same as there. Yields after each run.
 * @param searchedFailures Runs with at most this many failures are known, and don't count.
 * @param budgetShare How much of the usual budget it may spend, up to 1.
 */
export function* sampleEndings(
  program: Program,
  searched: readonly Ending[],
  searchedFailures: number,
  maxFailures: number,
  budgetShare: number,
): Generator<number, { endings: Ending[]; sampleCount: number }> {
  const endings = new Map(searched.map((ending) => [ending.key, ending]));
  let sampleCount = 0;
  let totalBytes = 0;
  for (let i = 0; i < budgetShare * MAX_SAMPLES && totalBytes < budgetShare * MAX_TOTAL_BYTES; i++) {
    const failureLimit = maxFailures - (i % (maxFailures - searchedFailures));
    const { run, failures } = walkRandomly(program, failureLimit, searched, createRng(SEED, i));
    if (failures <= searchedFailures) continue;
    const space = new StateSpace(program, true, run.state);
    for (const _ of space.exploreFreeMoves(failures)) if (space.estimatedBytes > MAX_BYTES_PER_SAMPLE) break;
    totalBytes += space.estimatedBytes;
    const ends = new EndingReader(space, run.moves).listEndings();
    if (ends.length > 0) sampleCount++;
    for (const end of ends) {
      const known = endings.get(end.key);
      if (known) endings.set(end.key, mergeEndings(known, end));
      else if (endings.size < MAX_ENDINGS || end.broken.length > 0) endings.set(end.key, end);
    }
    yield sampleCount;
  }
  return { endings: [...endings.values()], sampleCount };
}
