/** The Lab opens a puzzle's runs in the puzzle's own scenario, under a name that says where to load it. */

import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Micros } from '#/engine/sim';
import type { Puzzle, SimulatedPuzzle } from '../schema/puzzle';
import { getMaxExtensionUs } from './fault-spans';

/** Part of links and saved runs, so it must never change. */
const NAME_PREFIX = 'puzzle-';

/** True if a puzzle has runs that play in time. A Break's messages wait to be delivered, which the Lab can't do. */
export const opensInLab = ({ kind }: Pick<Puzzle, 'kind'>): boolean => kind === 'live' || kind === 'defend';

/** @param extensionUs How much longer than the puzzle's scenario the run goes on, after a late fault or a repair. */
export const getLabScenarioName = (puzzleId: string, extensionUs: Micros = 0): string =>
  `${NAME_PREFIX}${puzzleId}${extensionUs > 0 ? `+${extensionUs}` : ''}`;

/** Returns the arguments of `getLabScenarioName`, and null for any other name. */
export function parseLabScenarioName(name: string): { puzzleId: string; extensionUs: Micros } | null {
  const [, puzzleId, extension = 0] =
    new RegExp(`^${NAME_PREFIX}([^+]+)(?:\\+(\\d{1,10}))?$`).exec(name) ?? [];
  return puzzleId === undefined ? null : { puzzleId, extensionUs: Number(extension) };
}

/** @param extensionUs Is cut to what a try can have, because it may come from a link. */
export function getLabScenario(puzzle: SimulatedPuzzle, extensionUs: Micros = 0): Scenario {
  const { id, title, scenario } = puzzle;
  const atUs = scenario.stop.atUs + Math.min(extensionUs, getMaxExtensionUs(puzzle));
  const named: Scenario = {
    ...scenario,
    name: getLabScenarioName(id, extensionUs),
    title,
    runLength: 'fixed',
    stop: { ...scenario.stop, atUs },
  };
  if (puzzle.kind !== 'live' || !puzzle.slider) return named;
  // The first knob sets how bad the failure is, which here is the job of the puzzle's slider.
  return { ...named, primaryKnobs: [...new Set([puzzle.slider, ...(scenario.primaryKnobs ?? []).slice(1)])] };
}
