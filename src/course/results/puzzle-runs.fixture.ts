/** The systems and runs that a lesson's puzzles put on the stage, for the oracles and the sweep of single faults. */

import { range } from 'd3-array';
import type { ProtocolModule } from '#/engine/contracts';
import type { RunSetup } from '#/engine/runs/record-run';
import { getFaultDefaults } from '#/engine/scenario/faults';
import { canonicalJson } from '#/engine/sim';
import { loadCoursePuzzles } from '../puzzles/course-puzzles.fixture';
import { getInitialDefence, getTrialVariant, isAttack, listDefences } from '../puzzles/defend';
import { listAuditedTries, listSpanTries, type Try } from '../puzzles/list-tries';
import { parseTry, setUpTry } from '../puzzles/live';
import { getLiveMoveId, type LiveMove } from '../puzzles/live-moves';
import { mergeVariants } from '../puzzles/merge-variants';
import { isSoundDefence, type LoadedPuzzle } from '../puzzles/solution';
import type { LiveSystem } from '../schema/live-system';
import type { LivePuzzle, SimulatedPuzzle } from '../schema/puzzle';

const MAX_SLIDER_FIXES = 3;

export interface NamedRun extends RunSetup {
  /** Says how to play it: "safe-bank: majority". */
  readonly name: string;
  /** Set for a try of a Live puzzle. */
  readonly moves?: Try;
}

/** Picks up to `count` evenly spaced items, with the first and the last. `count` is at least 2. */
function pickEvenly<T>(items: readonly T[], count: number): readonly T[] {
  if (items.length <= count) return items;
  return range(count).map((i) => items[Math.round((i * (items.length - 1)) / (count - 1))] as T);
}

/**
 * Loads the puzzles that stand in a lesson's article, which are those with a `situation`. Their scenarios take the
 * lesson's name, so that its oracle checks them.
 */
export async function loadArticlePuzzles(slug: string): Promise<LoadedPuzzle<SimulatedPuzzle>[]> {
  return (await loadCoursePuzzles([slug])).flatMap(({ puzzle, module, solution }) =>
    module && puzzle.situation
      ? { puzzle: { ...puzzle, scenario: { ...puzzle.scenario, name: slug } }, module, solution }
      : [],
  );
}

function listSystems({ puzzle, solution }: LoadedPuzzle<SimulatedPuzzle>): NamedRun[] {
  const createSystem = (name: string, ...changes: RunSetup['variant'][]): NamedRun => ({
    name: name ? `${puzzle.id}: ${name}` : puzzle.id,
    scenario: puzzle.scenario,
    variant: mergeVariants(puzzle.variant, ...changes),
    commands: [],
  });
  switch (puzzle.kind) {
    case 'live':
      return [createSystem('')];
    case 'break':
      return [createSystem(''), ...(puzzle.fix ? [createSystem('fix', puzzle.fix.variant)] : [])];
    case 'defend': {
      const fixes = listDefences(puzzle).filter(({ id }) => puzzle.isDilemma || isSoundDefence(solution, id));
      const hasSlider = puzzle.choices.some(({ isSlider }) => isSlider);
      return [getInitialDefence(puzzle), ...(hasSlider ? pickEvenly(fixes, MAX_SLIDER_FIXES) : fixes)].map(
        ({ id, options }) => createSystem(id, ...options.map(({ variant }) => variant)),
      );
    }
  }
}

/** Lists the different systems, without faults: each puzzle's start, its winning fixes, and a dilemma's options. */
export function listPuzzleSystems(puzzles: readonly LoadedPuzzle<SimulatedPuzzle>[]): NamedRun[] {
  const systems = puzzles.flatMap(listSystems);
  const keys = systems.map(({ scenario, variant }) => canonicalJson([scenario, variant]));
  return systems.filter((_, i) => keys.indexOf(keys[i] as string) === i);
}

const toRuns = (id: string, system: LiveSystem, module: ProtocolModule, tries: readonly Try[]): NamedRun[] =>
  tries.map((moves) => ({
    name: `${id}: ${moves.map(getLiveMoveId).join(', ')}`,
    moves,
    ...setUpTry(system, module, moves),
  }));

/** Lists up to `count` runs of a Live puzzle with moved and repaired faults. Other kinds have none. */
export function listSpanRuns({ puzzle, module }: LoadedPuzzle<SimulatedPuzzle>, count: number): NamedRun[] {
  if (puzzle.kind !== 'live') return [];
  const { all } = listSpanTries(puzzle, module, parseTry(puzzle, module, puzzle.solution) ?? [], 'all');
  return toRuns(puzzle.id, puzzle, module, pickEvenly(all, count));
}

/** Lists a Live puzzle's solution, and then up to `count` runs that add two faults to it. */
export function listSolutionRuns(puzzle: LivePuzzle, module: ProtocolModule, count: number): NamedRun[] {
  const { nodes, links } = puzzle.scenario;
  const { delayUs } = getFaultDefaults(puzzle.scenario);
  const faults = [
    ...nodes.map(({ id }): LiveMove => ({ type: 'crash', node: id })),
    ...links.flatMap(({ between: [a, b] }): LiveMove[] => [
      { type: 'cut', a, b },
      { type: 'delay', a, b, delayUs },
      { type: 'lose', a, b },
    ]),
  ].map(getLiveMoveId);
  const pairs = faults.flatMap((first, i) => faults.slice(i + 1).map((second) => [first, second]));
  const tries = [[], ...pickEvenly(pairs, count)]
    .map((added) => parseTry(puzzle, module, [...puzzle.solution, ...added]))
    .filter((moves) => moves !== null);
  return toRuns(puzzle.id, puzzle, module, tries);
}

/** Lists the timed runs of up to `count` tries of a puzzle, and of its solution. A Break has none. */
export function listPuzzleRuns(
  { puzzle, module, solution }: LoadedPuzzle<SimulatedPuzzle>,
  count: number,
): NamedRun[] {
  if (puzzle.kind === 'break') return [];
  if (puzzle.kind === 'live')
    return toRuns(puzzle.id, puzzle, module, pickEvenly(listAuditedTries(puzzle, module).all, count));
  const all = listDefences(puzzle);
  const defences = new Set([...all.filter(({ id }) => id === solution.moves[0]), ...pickEvenly(all, count)]);
  const days = puzzle.trials.filter((trial) => !isAttack(trial));
  return [...defences].flatMap((defence) =>
    days.map((trial) => ({
      name: `${puzzle.id}: ${defence.id}, ${trial.title}`,
      scenario: puzzle.scenario,
      variant: getTrialVariant(puzzle, defence, trial),
      commands: [],
    })),
  );
}
