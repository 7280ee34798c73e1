/** Computes what `solutions.json` records. */

import { least, sum } from 'd3-array';
import type { ProtocolModule } from '#/engine/contracts';
import { buildConfig } from '#/engine/scenario/build-config';
import { canonicalJson, formatDigest, SimulationError } from '#/engine/sim';
import { DIGEST_START, hashValue } from '#/engine/sim/trace/digest';
import type { BreakPuzzle, DefendPuzzle, SimulatedPuzzle, Trial } from '../schema/puzzle';
import { createBreakSearch, MAX_BREAK_STATES, startBreak } from './break';
import { type Defence, getInitialDefence, hasSlider, isAttack, listDefences, startAttack } from './defend';
import type { Judge } from './judge';
import { toCheck } from './limits';
import { failsTrial, judgeDay } from './outcome';
import { isSoundDefence, type Solution, type TrialResult } from './solution';
import { type Search, solve } from './solver';
import { getDayEnding } from './timed-ending';

/** The budget of a search that no learner waits for. */
export const MAX_OFFLINE_STATES = 100_000;

/** More than a limit shows, and few enough to keep `solutions.json` small. */
const RECORDED_DIGITS = 6;

function listRules(puzzle: SimulatedPuzzle) {
  switch (puzzle.kind) {
    case 'live':
      return [
        puzzle.goal,
        puzzle.solution,
        puzzle.slider,
        puzzle.action,
        puzzle.moments,
        puzzle.faultDurationUs,
      ];
    case 'break':
      return [puzzle.network, puzzle.goals.map(({ when }) => when)];
    case 'defend':
      return [puzzle.choices, puzzle.trials, puzzle.isDilemma];
  }
}

/** Digests the parts of a puzzle on which its solution depends. */
export function getPuzzleDigest(puzzle: SimulatedPuzzle, module: ProtocolModule): string {
  const config = buildConfig(puzzle.scenario, module, puzzle.variant);
  return formatDigest(hashValue(DIGEST_START, canonicalJson([config, listRules(puzzle)])));
}

/** Says why a search that has finished found no win, and what to change. */
function explainNoWin({ goals }: BreakPuzzle, search: Search, states: number): string {
  const impossible = goals.find(
    ({ when }) => solve({ ...search, isWon: (judge) => judge.meets(when) }, states).outcome !== 'win',
  );
  return impossible
    ? `“${impossible.text}” holds in none of the ${states} positions. Compare its condition with what --moves prints, hold more kinds, or raise untilUs.`
    : `Each goal can be met, but none of the ${states} positions meets them all. Hold more kinds, raise untilUs, or change the goals.`;
}

function findWin(puzzle: BreakPuzzle, module: ProtocolModule): readonly string[] {
  const search = createBreakSearch(puzzle, startBreak(puzzle, module));
  const result = solve(search, MAX_BREAK_STATES);
  if (result.outcome === 'win') return result.moves;
  throw new SimulationError(
    result.outcome === 'none'
      ? explainNoWin(puzzle, search, result.states)
      : `No win was found in ${result.states} positions. Hold fewer kinds, lower untilUs, or add an opening.`,
  );
}

function recordEnding(puzzle: DefendPuzzle, module: ProtocolModule, defence: Defence, trial: Trial) {
  if (!hasSlider(puzzle) || isAttack(trial)) return {};
  const { outcome, stopUs } = getDayEnding(puzzle, module, defence, trial);
  const { text, status, reaction } = outcome;
  return { ending: { outcome: { text, status, reaction }, stopUs } };
}

function recordValues({ trials }: DefendPuzzle, { limits }: Trial, judge: Judge) {
  if (!limits || trials.length === 1) return {};
  const values = limits.map((limit) => judge.getValue(toCheck(limit)));
  return { values: values.map((value) => value && Number(value.toPrecision(RECORDED_DIGITS))) };
}

function runTrial(puzzle: DefendPuzzle, module: ProtocolModule, defence: Defence, trial: Trial): TrialResult {
  const { failures, success } = trial;
  if (!isAttack(trial)) {
    const judge = judgeDay(puzzle, module, defence, trial);
    const failure = judge.findText(failures);
    const conditions = failures.flatMap(({ when }) => when);
    const text = failure ?? judge.format(success, conditions);
    return { holds: failure === null, text, ...recordValues(puzzle, trial, judge) };
  }
  const start = startAttack(puzzle, module, defence, trial);
  const isWon = (judge: Judge) => failsTrial(trial, judge);
  const result = solve({ network: start.network, from: start.position, isWon }, MAX_OFFLINE_STATES);
  switch (result.outcome) {
    case 'win': {
      const text = start.replay(result.moves).createJudge().findText(failures) as string;
      return { holds: false, text, moves: result.moves };
    }
    case 'none':
      return { holds: true, text: success, states: result.states };
    case 'unfinished':
      throw new SimulationError(
        `The attack on “${defence.id}” has more than ${result.states} positions. Hold fewer kinds, or lower untilUs.`,
      );
  }
}

/** Counts the stops between the start and a defence, so that the solution moves no slider without need. */
function countSliderSteps(puzzle: DefendPuzzle, defence: Defence): number {
  return sum(puzzle.choices, ({ options, isSlider }, i) => {
    const findStop = (other: Defence) => options.findIndex(({ id }) => id === other.options[i]?.id);
    return isSlider ? Math.abs(findStop(defence) - findStop(getInitialDefence(puzzle))) : 0;
  });
}

/** @throws {SimulationError} If a Break has no win, or a search doesn't finish. The message says what to change. */
export function computeSolution(puzzle: SimulatedPuzzle, module: ProtocolModule): Solution {
  const digest = getPuzzleDigest(puzzle, module);
  if (puzzle.kind === 'live') return { digest, moves: puzzle.solution };
  if (puzzle.kind === 'break') return { digest, moves: findWin(puzzle, module) };
  const all = listDefences(puzzle);
  const defences = Object.fromEntries(
    all.map((defence) => [
      defence.id,
      puzzle.trials.map((trial) => ({
        ...runTrial(puzzle, module, defence, trial),
        ...recordEnding(puzzle, module, defence, trial),
      })),
    ]),
  );
  const solution = { digest, moves: all.map(({ id }) => id), designs: defences };
  if (puzzle.isDilemma) return solution;
  const nearest = least(
    all.filter(({ id }) => isSoundDefence(solution, id)),
    (defence) => countSliderSteps(puzzle, defence),
  );
  return { ...solution, moves: nearest ? [nearest.id] : [] };
}
