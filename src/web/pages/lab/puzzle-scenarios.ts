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

/** The names that a link may have. */
export const puzzleScenarioNames = puzzles
  .filter(opensInLab)
  .flatMap(listIds)
  .map((id) => getLabScenarioName(id));

const findListed = (name: string) =>
  findCurrent(puzzles.filter(opensInLab), parseLabScenarioName(name) ?? '');

export const isPuzzleScenario = (name: string): boolean => findListed(name) !== undefined;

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
