/** Computes the last frame of a puzzle's solution. */

import { startBreak } from '#/course/puzzles/break';
import { type Defence, formatDefence, getInitialDefence, listDefences } from '#/course/puzzles/defend';
import { findAttack } from '#/course/puzzles/find-attack';
import { getLiveResult, judgeTry, parseTry, setUpTry } from '#/course/puzzles/live';
import { getBreakOutcome, getTrialOutcome, type PuzzleOutcome } from '#/course/puzzles/outcome';
import type { Play } from '#/course/puzzles/play';
import { getTrialResults, type LoadedPuzzle } from '#/course/puzzles/solution';
import { getDayEnding } from '#/course/puzzles/timed-ending';
import type { DefendPuzzle, SimulatedPuzzle, Trial } from '#/course/schema/puzzle';
import type { Player } from '#/web/player';
import { createPlayPlayer } from '#/web/puzzle/create-play-player';
import { createTimedPlayer } from '#/web/puzzle/create-timed-player';

interface SolutionStill {
  /** Names a Defend's trial, and in a dilemma the defence too. */
  readonly label?: string;
  /** Stands at the frame. */
  readonly run: Player;
  /** Set if messages are delivered by hand. */
  readonly play?: Play;
  readonly outcome: PuzzleOutcome;
}

function getTrialStill(loaded: LoadedPuzzle<DefendPuzzle>, defence: Defence, trial: Trial): SolutionStill {
  const { puzzle, module } = loaded;
  const label = puzzle.isDilemma ? `${trial.title} · ${formatDefence(puzzle, defence)}` : trial.title;
  const attack = findAttack(loaded, defence, puzzle.trials.indexOf(trial));
  if (attack)
    return {
      label,
      run: createPlayPlayer(attack),
      play: attack,
      outcome: getTrialOutcome(puzzle, trial, attack.createJudge()),
    };
  const { setup, stopUs, outcome } = getDayEnding(puzzle, module, defence, trial);
  const scenario = { ...setup.scenario, runLength: 'fixed' } as const;
  const run = createTimedPlayer(
    { scenario, variant: setup.variant, commands: [] },
    module,
    stopUs ?? scenario.stop.atUs,
  );
  return { label, run, outcome };
}

function listDefendStills(loaded: LoadedPuzzle<DefendPuzzle>, title?: string): readonly SolutionStill[] {
  const { puzzle, solution } = loaded;
  const defences = listDefences(puzzle);
  const fails = ({ id }: Defence, trial: Trial) =>
    getTrialResults(solution, id)[puzzle.trials.indexOf(trial)]?.holds === false;
  const trials = puzzle.trials.filter((trial) => title === undefined || trial.title === title);
  if (puzzle.isDilemma)
    return trials.flatMap((trial) => {
      const loser = defences.find((defence) => fails(defence, trial));
      return loser ? getTrialStill(loaded, loser, trial) : [];
    });
  const winner = defences.find(({ id }) => id === solution.moves.at(-1));
  if (!winner) throw new Error(`The recorded solution of ${puzzle.id} is out of date.`);
  const fixed = [getInitialDefence(puzzle), ...defences].flatMap((defence) =>
    trials.filter((trial) => fails(defence, trial)),
  );
  const shown = puzzle.viewpoint || title ? trials : fixed.slice(0, 1);
  return shown.map((trial) => getTrialStill(loaded, winner, trial));
}

/**
 * Returns how a solution ends. A Defend shows its winning defence in the first trial that needed a fix, or in both of
 * two worlds. A dilemma shows each trial with the first defence that fails it.
 * @param trialTitle Shows only this trial of a Defend.
 * @throws If the recorded solution doesn't fit the puzzle.
 */
export function listSolutionStills(
  { puzzle, module, solution }: LoadedPuzzle<SimulatedPuzzle>,
  trialTitle?: string,
): readonly SolutionStill[] {
  switch (puzzle.kind) {
    case 'live': {
      const moves = parseTry(puzzle, puzzle.solution);
      if (!moves) throw new Error(`The solution of ${puzzle.id} has a move that the puzzle doesn’t offer.`);
      const run = createTimedPlayer(setUpTry(puzzle, module, moves), module, puzzle.scenario.stop.atUs);
      return [{ run, outcome: getLiveResult(puzzle, judgeTry(puzzle, module, moves)).outcome }];
    }
    case 'break': {
      const win = startBreak(puzzle, module).replay(solution.moves);
      return [{ run: createPlayPlayer(win), play: win, outcome: getBreakOutcome(puzzle, win) }];
    }
    case 'defend':
      return listDefendStills({ puzzle, module, solution }, trialTitle);
  }
}
