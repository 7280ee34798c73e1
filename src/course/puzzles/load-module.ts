import { loadProtocol } from '#/protocols/load-protocol';
import type { Puzzle } from '../schema/puzzle';
import type { LoadedPuzzle, Solution } from './solution';

/** Adds the protocol that a puzzle runs on. A brief needs none. */
export const loadModule = async (puzzle: Puzzle, solution: Solution): Promise<LoadedPuzzle> =>
  puzzle.kind === 'brief'
    ? { puzzle, solution, module: null }
    : { puzzle, solution, module: await loadProtocol(puzzle.scenario.protocol) };
