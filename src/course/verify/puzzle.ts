/** Verifies a puzzle without searching: its schema, its names, that its recorded solution replays, and its stills. */

import { findDuplicates } from '#/engine/analysis/validate-scenario';
import type { ProtocolModule } from '#/engine/contracts';
import { runToEnd } from '#/engine/runs/finished-run';
import { assertKnown } from '#/engine/scenario/build-config';
import { flattenIssues, formatIssues } from '#/engine/scenario/schema/format-issues';
import { canonicalJson, type Entry } from '#/engine/sim';
import { HISTORY_TYPES, isHistoryEntry } from '#/engine/sim/trace/run-history';
import { meetsGoals, startBreak } from '../puzzles/break';
import { getPuzzleDigest } from '../puzzles/compute-solution';
import {
  changeDefence,
  getInitialDefence,
  getTrialVariant,
  isAttack,
  listDefences,
  startAttack,
} from '../puzzles/defend';
import { describeMoves } from '../puzzles/describe-play';
import { isWithinBudget, toGoalPuzzle } from '../puzzles/harder-goal';
import { flattenConditions } from '../puzzles/judge';
import { findSlider, judgeTry, parseTry } from '../puzzles/live';
import type { Play } from '../puzzles/play';
import { getTrialResults, isSoundDefence, type Solution } from '../puzzles/solution';
import { getBreakStill, getLiveStill, listSolutionStills } from '../puzzles/solution-stills';
import type { LiveSystem } from '../schema/live-system';
import {
  type BreakPuzzle,
  type Case,
  type Condition,
  type DefendPuzzle,
  type LivePuzzle,
  type SimulatedPuzzle,
  simulatedPuzzleSchema,
} from '../schema/puzzle';
import { stripTerms } from '../term-markup';
import { type PlacedStill, verifyStill } from './stills';
import { failed, failIfAny, failOnThrow, type VerificationResult } from './verification-result';

const MAX_RULE_WORDS = 60;
/** For rules that leave the situation to the article. */
const MAX_GOAL_WORDS = 35;
const MAX_BUTTONS = 4;
/** Each defence's results are recorded, and downloaded with the lesson. */
const MAX_DEFENCES = 120;
const MAX_PAR = 12;
export const RECORD = 'Run `npm run lab -- puzzles <lesson> --record`.';

export function validateRulesLength({
  rules,
  situation,
}: Pick<BreakPuzzle, 'rules' | 'situation'>): readonly string[] {
  const maxWords = situation ? MAX_GOAL_WORDS : MAX_RULE_WORDS;
  return stripTerms(rules).split(' ').length > maxWords ? [`Shorten the rules to ${maxWords} words.`] : [];
}

const isSearchable = (condition: Condition): boolean =>
  'count' in condition
    ? isHistoryEntry(condition.count as Entry)
    : !['earlier', 'measure', 'status', 'disturbed'].some((key) => key in condition);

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

function validateBreak(
  puzzle: BreakPuzzle,
  module: ProtocolModule,
  { moves }: Solution,
  stills: readonly PlacedStill[],
): readonly string[] {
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
  return [...errors, ...stills.flatMap((still) => verifyStill(still, [getBreakStill(puzzle, win)]))];
}

/** Checks the names in a timeline's lanes, messages and conditions. Throws a `SimulationError` for an unknown one. */
function validateTimeline({ timeline, scenario, variant }: LiveSystem, module: ProtocolModule): void {
  if (!timeline) return;
  const { lanes, arrows, bars, marks } = timeline;
  const patterns = [
    ...[...arrows, ...marks].map(({ on }) => on),
    ...bars.flatMap(({ from, until }) => [from, ...until]),
  ];
  const nodes = [...Object.keys(lanes), ...patterns.flatMap(({ node, from, to }) => [node, from, to])];
  for (const node of nodes)
    if (node)
      assertKnown(
        'node',
        node,
        scenario.nodes.map(({ id }) => id),
      );
  for (const { kind } of patterns) if (kind) assertKnown('message', kind, module.labels.messageKinds);
  const judge = judgeTry({ scenario, variant }, module, []);
  for (const condition of flattenConditions([...arrows, ...marks].flatMap(({ when = [] }) => when)))
    judge.meets([condition]);
}

/**
 * Checks that a system is healthy while untouched, and that its slider exists.
 * @throws {SimulationError} If its timeline or a condition has an unknown name.
 */
function validateLiveSystem(
  system: LiveSystem,
  module: ProtocolModule,
  conditions: readonly Condition[],
): string[] {
  const errors: string[] = [];
  validateTimeline(system, module);
  const untouched = judgeTry(system, module, []);
  for (const condition of flattenConditions(conditions)) untouched.meets([condition]);
  const { status, text } = untouched.getResult();
  const hasFault = (['crashed', 'paused', 'dropped'] as const).some((type) =>
    untouched.meets([{ count: { type }, atLeast: 1 }]),
  );
  if (hasFault || status === 'degraded' || status === 'violated')
    errors.push(`The untouched run isn’t healthy: “${text}” Remove its faults from the scenario or variant.`);
  if (system.slider && !findSlider(system))
    errors.push(`The scenario has no slider called ${system.slider}.`);
  return errors;
}

function validateHarderGoal(opening: LivePuzzle, module: ProtocolModule): readonly string[] {
  if (!opening.harderGoal) return [];
  const puzzle = toGoalPuzzle(opening, opening.harderGoal);
  validateTimeline(puzzle, module);
  if (!isWithinBudget(puzzle, module, puzzle.solution))
    return [
      'The start and the solution of the harder goal must have the same faults, with valid spans on its axis.',
    ];
  const wins = (ids: readonly string[]) =>
    judgeTry(puzzle, module, parseTry(puzzle, module, ids) ?? []).meets(puzzle.goal);
  return wins(puzzle.solution) && !wins(puzzle.start)
    ? []
    : ['The solution of the harder goal must win, and its start must miss.'];
}

function validateLive(
  puzzle: LivePuzzle,
  module: ProtocolModule,
  stills: readonly PlacedStill[],
): readonly string[] {
  const { goal, explanations, misses, outcomes = [] } = puzzle;
  const conditions = [...explanations, ...misses, ...outcomes].flatMap(({ when }) => when);
  const errors = validateLiveSystem(puzzle, module, [...goal, ...conditions]);
  if (judgeTry(puzzle, module, []).meets(goal))
    errors.push('The untouched run meets the goal. Change the goal.');
  const solution = parseTry(puzzle, module, puzzle.solution);
  if (!solution)
    return [
      ...errors,
      'The solution has a move that isn’t on offer. Spell moves like “cut A B” or “delay A B 200ms”.',
    ];
  const end = getLiveStill(puzzle, module, solution);
  if (!end.judge.meets(goal)) errors.push('The solution misses the goal.');
  const getFrame = ({ isAtKeyMoment }: PlacedStill) =>
    isAtKeyMoment ? getLiveStill(puzzle, module, solution, true) : end;
  return [
    ...errors,
    ...validateHarderGoal(puzzle, module),
    ...stills.flatMap((still) => verifyStill(still, [getFrame(still)])),
  ];
}

function validateChoices(puzzle: DefendPuzzle, solution: Solution): readonly string[] {
  const initial = getInitialDefence(puzzle);
  const errors = puzzle.choices.flatMap(({ label, options, isSlider, start }, i) => {
    if (start && !options.some(({ id }) => id === start)) return `“${label}” has no option called ${start}.`;
    if (!isSlider)
      return options.length > MAX_BUTTONS ? `Give “${label}” at most ${MAX_BUTTONS} options.` : [];
    const wins = (option: (typeof options)[number]) =>
      isSoundDefence(solution, changeDefence(initial, i, option).id);
    const ends = [...options.slice(0, 1), ...options.slice(-1)];
    const middle = options.filter((_, stop) => Math.abs(stop - (options.length - 1) / 2) < 1);
    return [
      ...ends
        .filter(wins)
        .map(
          (end) => `Dragging “${label}” to its end, ${end.label}, wins. Add a trial or limit for its cost.`,
        ),
      ...middle
        .filter(wins)
        .map((stop) => `A tap on the middle of “${label}”, ${stop.label}, wins. Change its stops.`),
    ];
  });
  if (isSoundDefence(solution, initial.id))
    errors.push('The defence at the start holds. Start with another.');
  if (listDefences(puzzle).length > MAX_DEFENCES) errors.push(`Offer at most ${MAX_DEFENCES} defences.`);
  return errors;
}

/** Checks that the nodes of a viewpoint have the same state in both worlds when the learner chooses. */
function validateViewpoint(puzzle: DefendPuzzle, module: ProtocolModule): readonly string[] {
  const { viewpoint, trials, scenario } = puzzle;
  if (!viewpoint) return [];
  if (trials.length !== 2 || trials.some(isAttack))
    return ['A viewpoint needs two trials without `network`.'];
  if (trials.some(({ keyMoments }) => keyMoments))
    return ['Two worlds pause at the choice, and show no `keyMoments`.'];
  const [first, second] = trials.map((trial) => {
    const variant = getTrialVariant(puzzle, getInitialDefence(puzzle), trial);
    const { view } = runToEnd({ ...scenario, stop: { atUs: viewpoint.atUs } }, module, variant);
    const nodes = view.nodes.filter(({ id }) => viewpoint.nodes.includes(id));
    return canonicalJson(nodes.map(({ status, state, durable }) => ({ status, state, durable })));
  });
  return first === second ? [] : [`${viewpoint.nodes.join(' and ')} can tell the two worlds apart.`];
}

function validateDefend(
  puzzle: DefendPuzzle,
  module: ProtocolModule,
  solution: Solution,
  stills: readonly PlacedStill[],
): readonly string[] {
  validateTimeline(puzzle, module);
  const defences = listDefences(puzzle);
  const soundCount = defences.filter(({ id }) => isSoundDefence(solution, id)).length;
  const errors = [
    ...findDuplicates(
      'defences',
      defences.map(({ id }) => id),
    ),
    ...validateChoices(puzzle, solution),
    ...validateViewpoint(puzzle, module),
  ];
  if (puzzle.isDilemma && soundCount > 0) errors.push('A defence holds, so remove isDilemma.');
  if (!puzzle.isDilemma && soundCount === 0) errors.push('No defence holds. Add one, or set isDilemma.');
  if (2 * soundCount >= defences.length)
    errors.push('Half of the defences or more hold. Add a plausible false fix, or a trial for the cost.');
  for (const defence of defences) {
    puzzle.trials.forEach((trial, i) => {
      const { moves, text } = getTrialResults(solution, defence.id)[i] ?? {};
      if (!isAttack(trial) || !moves) return;
      const play = startAttack(puzzle, module, defence, trial).tryReplay(moves);
      if (play && play.createJudge().findText(trial.failures) === text)
        errors.push(...validateNarration(play));
      else errors.push(`The recorded attack on “${defence.id}” no longer works. ${RECORD}`);
    });
  }
  // Without a winning defence or a valid attack, there is no frame to check.
  if (errors.length > 0) return errors;
  return stills.flatMap((still) =>
    verifyStill(still, listSolutionStills({ puzzle, module, solution }, still)),
  );
}

function listSearches(
  puzzle: SimulatedPuzzle,
  module: ProtocolModule,
): readonly { readonly start: Play; readonly goals: readonly Case[]; readonly texts: readonly Case[] }[] {
  switch (puzzle.kind) {
    case 'live':
      return [];
    case 'break': {
      const texts = [...puzzle.explanations, ...puzzle.deadEnds, ...(puzzle.outcomes ?? [])];
      return [{ start: startBreak(puzzle, module), goals: puzzle.goals, texts }];
    }
    case 'defend':
      return [getInitialDefence(puzzle), ...listDefences(puzzle)].flatMap((defence) =>
        puzzle.trials.filter(isAttack).map((trial) => ({
          start: startAttack(puzzle, module, defence, trial),
          goals: trial.failures,
          texts: [],
        })),
      );
  }
}

/** Finds the mistakes that would mislead a search, or make it throw. The result says what to change. */
export function verifyPuzzleRules(input: unknown, module: ProtocolModule): VerificationResult {
  const { data: puzzle, error } = simulatedPuzzleSchema.safeParse(input);
  if (!puzzle) return failed(`${formatIssues({ issues: flattenIssues(error.issues) }).join('; ')}.`);
  return failOnThrow(() => {
    const errors = listSearches(puzzle, module).flatMap(({ start, goals, texts }) => {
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
 * @param stills Those in its explanation, whose checks must hold.
 */
export function verifyPuzzle(
  input: unknown,
  module: ProtocolModule,
  solution: Solution | undefined,
  stills: readonly PlacedStill[] = [],
): VerificationResult {
  const rules = verifyPuzzleRules(input, module);
  if (rules.verdict !== 'passed') return rules;
  return failOnThrow(() => {
    const puzzle = simulatedPuzzleSchema.parse(input);
    if (solution?.digest !== getPuzzleDigest(puzzle, module))
      return failed(`The solution is missing or out of date. ${RECORD}`);
    if (puzzle.kind === 'live')
      return failIfAny(validateLive(puzzle, module, stills), `Won by: ${solution.moves.join(', ')}.`);
    return puzzle.kind === 'break'
      ? failIfAny(validateBreak(puzzle, module, solution, stills), `Won in ${solution.moves.length} moves.`)
      : failIfAny(
          [...new Set(validateDefend(puzzle, module, solution, stills))],
          `Solved by: ${solution.moves.join(', ')}.`,
        );
  });
}
