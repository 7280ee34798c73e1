/** The scenarios of puzzles, which the Lab doesn't list, and loads only when a link names one. */

import { puzzles } from 'virtual:lesson-puzzle-index';
import { findCurrent, listIds } from '#/course/grading/successors';
import {
  getLabScenario,
  getLabScenarioName,
  opensInLab,
  parseLabScenarioName,
} from '#/course/lab/puzzle-scenario';
import type { Scenario } from '#/engine/scenario/schema/scenario';

/** The names that a link may have. They include those of all retired puzzles, whose kind may have been another. */
export const puzzleScenarioNames = puzzles
  .flatMap((puzzle) => (opensInLab(puzzle) ? listIds(puzzle) : (puzzle.replaces ?? [])))
  .map((id) => getLabScenarioName(id));

const findListed = (name: string) =>
  findCurrent(puzzles.filter(opensInLab), parseLabScenarioName(name) ?? '');

export const isPuzzleScenario = (name: string): boolean => findListed(name) !== undefined;

/** Finds the puzzle that has replaced a scenario's. A link leads there if it has no scenario, as a brief hasn't. */
export const findSuccessor = (name: string) =>
  puzzles.find(({ replaces }) => replaces?.includes(parseLabScenarioName(name) ?? ''));

/**
 * Resolves to undefined unless the name is that of a puzzle's scenario. A retired puzzle's leads to its successor's.
 * @throws If the puzzle can't be fetched.
 */
export async function loadPuzzleScenario(name: string): Promise<Scenario | undefined> {
  const listed = findListed(name);
  if (!listed) return undefined;
  const { loadPuzzle } = await import('#/web/pages/puzzles/load-puzzles');
  const loaded = await loadPuzzle(listed);
  return loaded?.module ? { ...getLabScenario(loaded.puzzle), name } : undefined;
}
