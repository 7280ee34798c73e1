/** Computes the last frame or the key moment of a puzzle's solution, which the page draws and verification checks. */

import type { ProtocolModule } from '#/engine/contracts';
import { runToEnd } from '#/engine/runs/finished-run';
import type { RunSetup } from '#/engine/runs/record-run';
import { withTimeLimit } from '#/engine/scenario/time-limit';
import { type Micros, SimulationError } from '#/engine/sim';
import type { BreakPuzzle, DefendPuzzle, LivePuzzle, SimulatedPuzzle, Trial } from '../schema/puzzle';
import { startBreak } from './break';
import { type Defence, formatDefence, getInitialDefence, listDefences } from './defend';
import { findAttack } from './find-attack';
import { Judge } from './judge';
import { findFirstKeyMoment, findKeyMoment, type KeyMoment } from './key-moment';
import { getLiveResult, judgeTry, parseTry, setUpTry } from './live';
import type { LiveMove } from './live-moves';
import { getBreakOutcome, getTrialOutcome, type PuzzleOutcome } from './outcome';
import type { Play } from './play';
import { getTrialResults, type LoadedPuzzle } from './solution';
import { getDayEnding } from './timed-ending';

export interface SolutionStill {
  /** Names a Defend's trial, and in a dilemma the defence too. */
  readonly label?: string;
  /** The title of a Defend's trial. */
  readonly trial?: string;
  /** The end of a play, if messages are delivered by hand, or else a moment of a run that plays in time. */
  readonly frame: Play | { readonly setup: RunSetup; readonly atUs: Micros };
  /** Judges the run up to that frame. At a run's end, that includes routine messages, which the stage skips. */
  readonly judge: Judge;
  readonly outcome: PuzzleOutcome;
}

export interface StillSelection {
  /** Shows only the trial of a Defend with this title. */
  readonly trial?: string | undefined;
  /** Shows the key moment of a timed run instead of its last frame. */
  readonly isAtKeyMoment?: boolean;
}

function toKeyMomentStill(moment: KeyMoment | null, setup: RunSetup, outcome: PuzzleOutcome): SolutionStill {
  if (!moment) throw new SimulationError('A still asks for a key moment, but the solution’s run has none.');
  // The outcome's words and its reaction are about the end.
  return {
    frame: { setup, atUs: moment.atUs },
    judge: moment.judge,
    outcome: { status: outcome.status, text: moment.text },
  };
}

export function getLiveStill(
  puzzle: LivePuzzle,
  module: ProtocolModule,
  moves: readonly LiveMove[],
  isAtKeyMoment = false,
): SolutionStill {
  const setup = setUpTry(puzzle, module, moves);
  const judge = judgeTry(puzzle, module, moves);
  const { outcome, source } = getLiveResult(puzzle, judge);
  if (isAtKeyMoment) return toKeyMomentStill(findKeyMoment(source?.keyMoment, setup, judge), setup, outcome);
  return { frame: { setup, atUs: setup.scenario.stop.atUs }, judge, outcome };
}

export const getBreakStill = (puzzle: BreakPuzzle, win: Play): SolutionStill => ({
  frame: win,
  judge: win.createJudge(),
  outcome: getBreakOutcome(puzzle, win),
});

function getTrialStill(
  loaded: LoadedPuzzle<DefendPuzzle>,
  defence: Defence,
  trial: Trial,
  isAtKeyMoment?: boolean,
): SolutionStill {
  const { puzzle, module } = loaded;
  const label = puzzle.isDilemma ? `${trial.title} · ${formatDefence(puzzle, defence)}` : trial.title;
  const attack = findAttack(loaded, defence, puzzle.trials.indexOf(trial));
  if (attack) {
    const judge = attack.createJudge();
    return {
      label,
      trial: trial.title,
      frame: attack,
      judge,
      outcome: getTrialOutcome(puzzle, trial, judge),
    };
  }
  const { setup, end, stopUs, outcome } = getDayEnding(puzzle, module, defence, trial);
  const { variant } = setup;
  const scenario = { ...setup.scenario, runLength: 'fixed' } as const;
  if (isAtKeyMoment) {
    const day = { scenario, variant, commands: [] };
    const moment = findFirstKeyMoment(trial.keyMoments, day, new Judge(scenario, module, end, true));
    return { ...toKeyMomentStill(moment, day, outcome), label, trial: trial.title };
  }
  const run = stopUs === null ? end : runToEnd(withTimeLimit(scenario, stopUs), module, variant);
  return {
    label,
    trial: trial.title,
    frame: { setup: { scenario, variant, commands: [] }, atUs: stopUs ?? scenario.stop.atUs },
    judge: new Judge(scenario, module, run, stopUs === null),
    outcome,
  };
}

function listDefendStills(
  loaded: LoadedPuzzle<DefendPuzzle>,
  { trial: title, isAtKeyMoment }: StillSelection,
): readonly SolutionStill[] {
  const { puzzle, solution } = loaded;
  const defences = listDefences(puzzle);
  const fails = ({ id }: Defence, trial: Trial) =>
    getTrialResults(solution, id)[puzzle.trials.indexOf(trial)]?.holds === false;
  const trials = puzzle.trials.filter((trial) => title === undefined || trial.title === title);
  if (puzzle.isDilemma)
    return trials.flatMap((trial) => {
      const loser = defences.find((defence) => fails(defence, trial));
      return loser ? getTrialStill(loaded, loser, trial, isAtKeyMoment) : [];
    });
  const winner = defences.find(({ id }) => id === solution.moves.at(-1));
  if (!winner) throw new Error(`The recorded solution of ${puzzle.id} is out of date.`);
  const fixed = [getInitialDefence(puzzle), ...defences].flatMap((defence) =>
    trials.filter((trial) => fails(defence, trial)),
  );
  const shown = puzzle.viewpoint || title ? trials : fixed.slice(0, 1);
  return shown.map((trial) => getTrialStill(loaded, winner, trial, isAtKeyMoment));
}

/**
 * Returns how a solution ends. A Defend shows its winning defence in the first trial that needed a fix, or in both of
 * two worlds. A dilemma shows each trial with the first defence that fails it.
 * @throws If the recorded solution doesn't fit the puzzle.
 */
export function listSolutionStills(
  { puzzle, module, solution }: LoadedPuzzle<SimulatedPuzzle>,
  selection: StillSelection = {},
): readonly SolutionStill[] {
  switch (puzzle.kind) {
    case 'live': {
      const moves = parseTry(puzzle, module, puzzle.solution);
      if (!moves) throw new Error(`The solution of ${puzzle.id} has a move that the puzzle doesn’t offer.`);
      return [getLiveStill(puzzle, module, moves, selection.isAtKeyMoment)];
    }
    case 'break':
      return [getBreakStill(puzzle, startBreak(puzzle, module).replay(solution.moves))];
    case 'defend':
      return listDefendStills({ puzzle, module, solution }, selection);
  }
}
