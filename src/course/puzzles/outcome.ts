/** What became of the system in a play or a trial. */

import type { ProtocolModule } from '#/engine/contracts';
import { runToEnd } from '#/engine/runs/finished-run';
import type { BreakPuzzle, DefendPuzzle, OutcomeCase, Trial } from '../schema/puzzle';
import { meetsGoals } from './break';
import { type Defence, getTrialVariant } from './defend';
import { Judge } from './judge';
import type { Play } from './play';

export interface PuzzleOutcome extends Pick<OutcomeCase, 'text' | 'status' | 'reaction' | 'decidedBy'> {
  /** The conditions that chose it. Empty for the spec's own sentence. */
  readonly when?: OutcomeCase['when'];
}

/** Fills in the run's facts, in a case's text and in what its person says. */
const formatCase = (
  { text, when, reaction }: Pick<OutcomeCase, 'text' | 'when' | 'reaction'>,
  judge: Judge,
) => ({
  text: judge.format(text, when),
  reaction: reaction?.says ? { ...reaction, says: judge.format(reaction.says, when) } : reaction,
});

/**
 * Returns the first outcome that fits, or else the spec's own sentence. Its status is then the spec's only if that is
 * `violated`, so `puzzles.txt` can say `ok` where `results.txt` says `degraded` or `untested`.
 * @param hasFailed Whether the system did what the puzzle counts as a failure, which a spec may not promise to avoid.
 */
export function findOutcome(cases: readonly OutcomeCase[], judge: Judge, hasFailed: boolean): PuzzleOutcome {
  const found = judge.findCase(cases);
  if (found) {
    const { when, status, decidedBy } = found;
    const { text, reaction } = formatCase(found, judge);
    return { text, status, decidedBy, when, reaction };
  }
  const { text, status } = judge.getResult();
  if (status === 'violated') return { text, status, when: [] };
  return { text, status: hasFailed ? 'degraded' : 'ok', when: [] };
}

export function getBreakOutcome(puzzle: BreakPuzzle, play: Play): PuzzleOutcome {
  const judge = play.createJudge();
  return findOutcome(puzzle.outcomes ?? [], judge, meetsGoals(puzzle, judge));
}

export const failsTrial = ({ failures }: Trial, judge: Judge): boolean =>
  failures.some(({ when }) => judge.meets(when));

/** @param judge Of the trial's attack, or from `judgeDay`. */
export const getTrialOutcome = (puzzle: DefendPuzzle, trial: Trial, judge: Judge): PuzzleOutcome =>
  findOutcome([...(trial.outcomes ?? []), ...(puzzle.outcomes ?? [])], judge, failsTrial(trial, judge));

/** Simulates a trial that is no attack to its end. */
export function judgeDay(
  puzzle: DefendPuzzle,
  module: ProtocolModule,
  defence: Defence,
  trial: Trial,
): Judge {
  const run = runToEnd(puzzle.scenario, module, getTrialVariant(puzzle, defence, trial));
  return new Judge(puzzle.scenario, module, run, true);
}
