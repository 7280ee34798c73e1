/** What became of the system in a play or a trial. */

import type { ProtocolModule } from '#/engine/contracts';
import { formatMeasure, measures } from '#/engine/metrics/measures';
import { runToEnd } from '#/engine/runs/finished-run';
import { SimulationError } from '#/engine/sim';
import { formatCount, formatNumber } from '#/engine/text';
import type { BreakPuzzle, DefendPuzzle, OutcomeCase, Trial } from '../schema/puzzle';
import { meetsGoals } from './break';
import { type Design, getTrialVariant } from './defend';
import { Judge } from './judge';
import type { Play } from './play';

/** A number that is above its maximum, or below its minimum. */
export interface MissedLimit {
  readonly value: number;
  readonly limit: number;
  /** With the unit: "400 calls". */
  readonly limitText: string;
  /** The difference, with the unit: "250 calls". */
  readonly gapText: string;
}

export interface Outcome extends Pick<OutcomeCase, 'text' | 'status' | 'reaction' | 'decidedBy'> {
  /** The conditions that chose it. Empty for the spec's own sentence. */
  readonly when?: OutcomeCase['when'];
  readonly missedLimit?: MissedLimit | undefined;
}

function findMissedLimit({ when: [condition], unit, text }: OutcomeCase, judge: Judge) {
  if (unit === undefined) return undefined;
  const check = condition && 'not' in condition ? condition.not[0] : undefined;
  const isNumeric = check !== undefined && ('number' in check || 'measure' in check || 'count' in check);
  const limit = isNumeric ? (check.atMost ?? check.atLeast) : undefined;
  if (!isNumeric || limit === undefined)
    throw new SimulationError(`“${text}” has a unit, so start its conditions with not(…) of a limit.`);
  const value = judge.getValue(check);
  if (value === null) return undefined;
  const format = (amount: number) =>
    'measure' in check
      ? formatMeasure(check.measure, amount)
      : unit.replace('#', () => formatNumber(Number(amount.toFixed(2))));
  const gap = Math.abs(value - limit);
  // Two percentages differ by points.
  const isShare = 'measure' in check && measures[check.measure].unit === 'share';
  const points = formatCount(Number((isShare ? 100 * gap : gap).toFixed(1)), 'percentage point');
  return {
    value,
    limit,
    limitText: format(limit),
    gapText: isShare || unit === '# %' ? points : format(gap),
  };
}

/**
 * Returns the first outcome that fits, or else the spec's own sentence.
 * @param hasFailed Whether the system did what the puzzle counts as a failure, which a spec may not promise to avoid.
 */
export function findOutcome(cases: readonly OutcomeCase[], judge: Judge, hasFailed: boolean): Outcome {
  const found = judge.findCase(cases);
  if (found) {
    const { text, when, status, reaction, decidedBy } = found;
    return {
      text: judge.format(text, when),
      status,
      decidedBy,
      when,
      reaction: reaction?.says ? { ...reaction, says: judge.format(reaction.says, when) } : reaction,
      missedLimit: findMissedLimit(found, judge),
    };
  }
  const { text, status } = judge.getResult();
  if (status === 'violated') return { text, status, when: [] };
  return { text, status: hasFailed ? 'degraded' : 'ok', when: [] };
}

export function getBreakOutcome(puzzle: BreakPuzzle, play: Play): Outcome {
  const judge = play.createJudge();
  return findOutcome(puzzle.outcomes ?? [], judge, meetsGoals(puzzle, judge));
}

export const failsTrial = ({ failures }: Trial, judge: Judge): boolean =>
  failures.some(({ when }) => judge.meets(when));

/** @param judge Of the trial's attack, or from `judgeDay`. */
export const getTrialOutcome = (puzzle: DefendPuzzle, trial: Trial, judge: Judge): Outcome =>
  findOutcome([...(trial.outcomes ?? []), ...(puzzle.outcomes ?? [])], judge, failsTrial(trial, judge));

/** Simulates a trial that is no attack to its end. */
export function judgeDay(puzzle: DefendPuzzle, module: ProtocolModule, design: Design, trial: Trial): Judge {
  const run = runToEnd(puzzle.scenario, module, getTrialVariant(puzzle, design, trial));
  return new Judge(puzzle.scenario, module, run, true);
}
