/** Runs every defence of a Defend through every trial, and checks what the learner would read. */

import type { DefendPuzzle } from '../schema/puzzle';
import { validateCoverage } from './case-coverage';
import { listDefences } from './defend';
import { findAttack } from './find-attack';
import { toCheck } from './limits';
import { failsTrial, judgeDay } from './outcome';
import type { LoadedPuzzle } from './solution';

/** Returns what to change. */
export function auditDefend(loaded: LoadedPuzzle<DefendPuzzle>): readonly string[] {
  const { puzzle, module } = loaded;
  const shown = new Set<unknown>();
  const problems: string[] = [];
  const cases = puzzle.trials.flatMap((trial, index) => {
    const outcomes = [...(trial.outcomes ?? []), ...(puzzle.outcomes ?? [])];
    const success = { text: trial.success };
    for (const defence of listDefences(puzzle)) {
      const judge =
        findAttack(loaded, defence, index)?.createJudge() ?? judgeDay(puzzle, module, defence, trial);
      shown.add(judge.findCase(trial.failures) ?? success).add(judge.findCase(outcomes));
      if (trial.limits && judge.meets(trial.limits.map(toCheck)) === failsTrial(trial, judge))
        problems.push(`The limits and the failures of “${trial.title}” disagree on “${defence.id}”.`);
    }
    return [success, ...trial.failures, ...outcomes];
  });
  return [...problems, ...validateCoverage(cases, shown)];
}
