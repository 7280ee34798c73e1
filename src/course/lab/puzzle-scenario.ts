/** The Lab opens a puzzle's runs in the puzzle's own scenario, under a name that says where to load it. */

import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Puzzle, SimulatedPuzzle } from '../schema/puzzle';

/** Part of links and saved runs, so it must never change. */
const NAME_PREFIX = 'puzzle-';

/** True if a puzzle has runs that play in time. A Break's messages wait to be delivered, which the Lab can't do. */
export const opensInLab = ({ kind }: Pick<Puzzle, 'kind'>): boolean => kind === 'live' || kind === 'defend';

export const getLabScenarioName = (puzzleId: string): string => `${NAME_PREFIX}${puzzleId}`;

/** Returns the puzzle's id, or null for the name of any other scenario. */
export const parseLabScenarioName = (name: string): string | null =>
  name.startsWith(NAME_PREFIX) ? name.slice(NAME_PREFIX.length) : null;

export function getLabScenario(puzzle: SimulatedPuzzle): Scenario {
  const { id, title, scenario } = puzzle;
  const named: Scenario = { ...scenario, name: getLabScenarioName(id), title, runLength: 'fixed' };
  if (puzzle.kind !== 'live' || !puzzle.slider) return named;
  // The first knob sets how bad the failure is, which here is the job of the puzzle's slider.
  return { ...named, primaryKnobs: [...new Set([puzzle.slider, ...(scenario.primaryKnobs ?? []).slice(1)])] };
}
