import type { Outlook } from '#/course/puzzles/break';
import type { BreakPuzzle } from '#/course/schema/puzzle';
import { createSimulationClient } from '#/web/workers/clients';

const client = createSimulationClient();

/** Asks the solver, in a worker. Loaded on demand, because a lesson's first screen needs neither. */
export function searchOutlook(puzzle: BreakPuzzle, moves: readonly string[]): Promise<Outlook> {
  const fallback = async () => (await import('#/web/workers/simulation-jobs')).findPuzzleOutlook;
  return client.run('findPuzzleOutlook', { puzzle, moves }, { fallback });
}
