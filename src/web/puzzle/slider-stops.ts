/** Lists the runs that one drag of a slider can reach, nearest first. Only those with heavy traffic are worth caching. */

import { range, sort } from 'd3-array';
import { changeDefence, type Defence, getTrialVariant } from '#/course/puzzles/defend';
import { findSlider, type LiveSystem, type RunSetup, setUpTry } from '#/course/puzzles/live';
import { addMoves, getLiveMoveId, type LiveMove, removeMoves } from '#/course/puzzles/live-moves';
import { getTrialResults, type LoadedPuzzle, type TrialResult } from '#/course/puzzles/solution';
import type { DefendPuzzle, Trial } from '#/course/schema/puzzle';
import type { ProtocolModule } from '#/engine/contracts';
import { getScene } from '#/engine/presentation/scenes';
import type { Scenario } from '#/engine/scenario/schema/scenario';
import type { Micros } from '#/engine/sim';
import type { SliderStop } from './last-frame-cache';

const hasHeavyTraffic = (scenario: Scenario, module: ProtocolModule) =>
  getScene(scenario, module).sampleEvery !== undefined;

/** A slider at its healthy value is no move. */
export const withSliderValue = (system: LiveSystem, moves: readonly LiveMove[], value: number) =>
  (value === findSlider(system)?.start ? removeMoves : addMoves)(moves, [{ type: 'slider', value }]);

export const toLiveStop = (
  system: LiveSystem,
  module: ProtocolModule,
  moves: readonly LiveMove[],
): SliderStop => ({
  id: JSON.stringify(moves.map(getLiveMoveId).sort()),
  stopUs: null,
  getSetup: () => setUpTry(system, module, moves),
});

export function listLiveStops(
  system: LiveSystem,
  module: ProtocolModule,
  moves: readonly LiveMove[],
): SliderStop[] {
  const slider = findSlider(system);
  if (!slider || !hasHeavyTraffic(system.scenario, module)) return [];
  const { min, max, step, start } = slider;
  const current = moves.find((move) => move.type === 'slider')?.value ?? start;
  const values = new Set([...range(min, max, step), max].map((value) => Number(value.toFixed(6))));
  return sort(values, (value) => Math.abs(value - current)).map((value) =>
    toLiveStop(system, module, withSliderValue(system, moves, value)),
  );
}

export const setUpTrial = (puzzle: DefendPuzzle, defence: Defence, index: number): RunSetup => ({
  scenario: { ...puzzle.scenario, runLength: 'fixed' },
  variant: getTrialVariant(puzzle, defence, puzzle.trials[index] as Trial),
  commands: [],
});

export const toTrialStop = (
  puzzle: DefendPuzzle,
  defence: Defence,
  index: number,
  stopUs: Micros | null,
): SliderStop => ({
  id: `${index} ${defence.id}`,
  stopUs,
  getSetup: () => setUpTrial(puzzle, defence, index),
});

/** Returns the index of the trial with which a test ends: the first that fails, or else the last. */
export function findDecidingTrial({ viewpoint }: DefendPuzzle, results: readonly TrialResult[]): number {
  const failure = results.findIndex(({ holds }) => !holds);
  if (failure >= 0) return failure;
  // Two worlds play at once, and the first speaks for both.
  return viewpoint ? 0 : results.length - 1;
}

export function listDefendStops(
  { puzzle, module, solution }: LoadedPuzzle<DefendPuzzle>,
  current: Defence,
): SliderStop[] {
  if (!hasHeavyTraffic(puzzle.scenario, module)) return [];
  const neighbours = puzzle.choices.flatMap(({ options, isSlider }, choiceIndex) => {
    if (!isSlider) return [];
    const picked = options.findIndex(({ id }) => id === current.options[choiceIndex]?.id);
    return options.map((option, position) => ({
      defence: changeDefence(current, choiceIndex, option),
      distance: Math.abs(position - picked),
    }));
  });
  return sort(neighbours, ({ distance }) => distance).flatMap(({ defence }) => {
    const results = getTrialResults(solution, defence.id);
    const index = findDecidingTrial(puzzle, results);
    const ending = results[index]?.ending;
    return ending ? toTrialStop(puzzle, defence, index, ending.stopUs) : [];
  });
}
