/** Verifies a puzzle without searching: its schema, its names, and that its recorded solution still replays. */

import { findDuplicates } from '#/engine/analysis/validate-scenario';
import type { ProtocolModule } from '#/engine/contracts';
import { assertKnown } from '#/engine/scenario/build-config';
import { flattenIssues, formatIssues } from '#/engine/scenario/schema/format-issues';
import type { Entry } from '#/engine/sim';
import { HISTORY_TYPES, isHistoryEntry } from '#/engine/sim/trace/run-history';
import { meetsGoals, startBreak } from '../puzzles/break';
import { getPuzzleDigest } from '../puzzles/compute-solution';
import { getInitialDesign, isAttack, listDesigns, startAttack } from '../puzzles/defend';
import { describeMoves } from '../puzzles/describe-play';
import { flattenConditions } from '../puzzles/judge';
import type { Play } from '../puzzles/play';
import { getTrialResults, isSoundDesign, type Solution } from '../puzzles/solution';
import {
  type BreakPuzzle,
  type Case,
  type Condition,
  type DefendPuzzle,
  simulatedPuzzleSchema,
} from '../schema/puzzle';
import { stripTerms } from '../term-markup';
import { failed, failIfAny, failOnThrow, type Verdict } from './verdict';

const MAX_RULE_WORDS = 60;
const MAX_PAR = 12;
export const RECORD = 'Run `npm run lab -- puzzles <lesson> --record`.';

export const validateRulesLength = ({ rules }: { readonly rules: string }): readonly string[] =>
  stripTerms(rules).split(' ').length > MAX_RULE_WORDS
    ? [`Shorten the rules to ${MAX_RULE_WORDS} words.`]
    : [];

const isSearchable = (condition: Condition): boolean =>
  'count' in condition
    ? isHistoryEntry(condition.count as Entry)
    : !['earlier', 'measure', 'status'].some((key) => key in condition);

/**
 * Checks the rules of a search.
 * @param goals What the search looks for.
 * @throws {SimulationError} If a name is unknown.
 */
function validateNetwork(start: Play, goals: readonly Case[]): readonly string[] {
  const { rules, module, scenario } = start.network;
  const { holds, keepsLatest = [], actions = [] } = rules;
  const conditions = [...goals, ...actions].flatMap(({ when = [] }) => flattenConditions(when));
  const awaited = conditions.flatMap((condition) => ('waiting' in condition ? condition.waiting : []));
  for (const filter of [...holds, ...keepsLatest, ...awaited])
    assertKnown('message', typeof filter === 'string' ? filter : filter.kind, module.labels.messageKinds);
  const nodes = scenario.nodes.map(({ id }) => id);
  for (const command of actions.flatMap(({ commands }) => commands))
    if ('node' in command) assertKnown('node', command.node, nodes);
  return [
    ...findDuplicates(
      'actions',
      actions.map(({ id }) => id),
    ),
    ...[...goals, ...actions]
      .filter(({ when = [] }) => !flattenConditions(when).every(isSearchable))
      .map(
        (owner) =>
          `“${'text' in owner ? owner.text : owner.label}” needs the trace, but a search keeps no trace. Use only facts, properties, \`now\`, and entries of the types ${[...HISTORY_TYPES].join(', ')}.`,
      ),
  ];
}

const validateNarration = (play: Play): readonly string[] =>
  describeMoves(play).flatMap(({ move, outcome }) =>
    outcome ? [] : `Let the scene’s describeEvent say what follows from: ${move}.`,
  );

function validateBreak(puzzle: BreakPuzzle, module: ProtocolModule, { moves }: Solution): readonly string[] {
  const start = startBreak(puzzle, module);
  const isWon = (play: Play) => meetsGoals(puzzle, play.createJudge());
  const win = start.tryReplay(moves);
  if (!win || !isWon(win)) return [`The recorded solution no longer wins. ${RECORD}`];
  const errors = [...validateNarration(win)];
  if (moves.length === 0) errors.push('The goals are met at the start. Change them, or shorten the opening.');
  if (moves.length > MAX_PAR)
    errors.push(`Par is ${moves.length}. Bring it to ${MAX_PAR} with an opening, or hold fewer kinds.`);
  if (win.createJudge().findText(puzzle.explanations) === null)
    errors.push('Add an explanation that fits the shortest win.');
  if (puzzle.oldTrick && start.replay(puzzle.oldTrick.moves).path.some(isWon))
    errors.push('The old trick still wins. Change the system or the goals, so that it fails.');
  return errors;
}

function validateDefend(puzzle: DefendPuzzle, module: ProtocolModule, solution: Solution): readonly string[] {
  const designs = listDesigns(puzzle);
  const soundCount = designs.filter(({ id }) => isSoundDesign(solution, id)).length;
  const errors = [
    ...findDuplicates(
      'designs',
      designs.map(({ id }) => id),
    ),
  ];
  if (puzzle.isDilemma && soundCount > 0) errors.push('A design holds, so remove isDilemma.');
  if (!puzzle.isDilemma && soundCount === 0) errors.push('No design holds. Add one, or set isDilemma.');
  if (2 * soundCount >= designs.length)
    errors.push('Half of the designs or more hold. Add a plausible false fix, or a trial for the cost.');
  for (const design of designs) {
    puzzle.trials.forEach((trial, i) => {
      const { moves, text } = getTrialResults(solution, design.id)[i] ?? {};
      if (!isAttack(trial) || !moves) return;
      const play = startAttack(puzzle, module, design, trial).tryReplay(moves);
      if (play && play.createJudge().findText(trial.failures) === text)
        errors.push(...validateNarration(play));
      else errors.push(`The recorded attack on “${design.id}” no longer works. ${RECORD}`);
    });
  }
  return errors;
}

/** Finds the mistakes that would mislead a search, or make it throw. The verdict says what to change. */
export function verifyPuzzleRules(input: unknown, module: ProtocolModule): Verdict {
  const { data: puzzle, error } = simulatedPuzzleSchema.safeParse(input);
  if (!puzzle) return failed(`${formatIssues({ issues: flattenIssues(error.issues) }).join('; ')}.`);
  return failOnThrow(() => {
    const searches =
      puzzle.kind === 'break'
        ? [
            {
              start: startBreak(puzzle, module),
              goals: puzzle.goals,
              texts: [...puzzle.explanations, ...puzzle.deadEnds, ...(puzzle.outcomes ?? [])],
            },
          ]
        : [getInitialDesign(puzzle), ...listDesigns(puzzle)].flatMap((design) =>
            puzzle.trials.filter(isAttack).map((trial) => ({
              start: startAttack(puzzle, module, design, trial),
              goals: trial.failures,
              texts: [],
            })),
          );
    const errors = searches.flatMap(({ start, goals, texts }) => {
      const judge = start.createJudge();
      // One by one, so that a condition that fails hides no unknown name in the next.
      for (const condition of flattenConditions([...goals, ...texts].flatMap(({ when }) => when)))
        judge.meets([condition]);
      return validateNetwork(start, goals);
    });
    errors.push(...validateRulesLength(puzzle));
    return failIfAny([...new Set(errors)], 'The rules are well formed.');
  });
}

/**
 * @param input One item of a lesson's `puzzles.ts`.
 * @param module The protocol of the puzzle's scenario.
 * @param solution Its entry in `solutions.json`, if it has one.
 */
export function verifyPuzzle(
  input: unknown,
  module: ProtocolModule,
  solution: Solution | undefined,
): Verdict {
  const rules = verifyPuzzleRules(input, module);
  if (rules.verdict !== 'passed') return rules;
  return failOnThrow(() => {
    const puzzle = simulatedPuzzleSchema.parse(input);
    if (solution?.digest !== getPuzzleDigest(puzzle, module))
      return failed(`The solution is missing or out of date. ${RECORD}`);
    return puzzle.kind === 'break'
      ? failIfAny(validateBreak(puzzle, module, solution), `Won in ${solution.moves.length} moves.`)
      : failIfAny(
          [...new Set(validateDefend(puzzle, module, solution))],
          `Solved by: ${solution.moves.join(', ')}.`,
        );
  });
}
