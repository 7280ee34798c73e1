/** What the solver has found ahead of time, as recorded in a lesson's `solutions.json`, and grading by it. */

import type { ProtocolModule } from '#/engine/contracts';
import type { Brief, DefendPuzzle, LivePuzzle, Puzzle, SimulatedPuzzle } from '../schema/puzzle';
import type { TermDefinitions } from '../term-markup';
import { meetsGoals, startBreak } from './break';
import { listDefences } from './defend';
import { judgeTry, parseTry } from './live';
import { isLasting, parseLiveMove } from './live-moves';
import type { PuzzleOutcome } from './outcome';

export interface TrialResult {
  readonly holds: boolean;
  /** The trial's text for this failure or success, with its numbers filled in. */
  readonly text: string;
  /** With a slider: how playback ends, so that a held slider simulates each stop only for the picture. */
  readonly ending?: { readonly outcome: PuzzleOutcome; readonly stopUs: number | null };
  /** The final value of each limit, if another trial can take this one's place on the stage. Null for an empty measure. */
  readonly values?: readonly (number | null)[];
  /** A shortest attack, if one succeeds. */
  readonly moves?: readonly string[];
  /** The number of positions, if no attack succeeds in any of them. */
  readonly states?: number;
}

export interface Solution {
  /** Of the puzzle's rules, to tell when the recording is out of date. */
  readonly digest: string;
  /** A shortest win: a Break's moves, whose number is par, or the ids of the defences to try. */
  readonly moves: readonly string[];
  /** For a Defend: each defence's results, in the order of the trials. */
  readonly designs?: Readonly<Record<string, readonly TrialResult[]>>;
  /** For a brief: the ids of all designs that hold, the smallest first. */
  readonly holding?: readonly string[];
}

interface Loaded<Kind extends Puzzle, Module> {
  readonly puzzle: Kind;
  readonly solution: Solution;
  readonly module: Module;
  /** Of the terms in its rules. Only pages load them. */
  readonly definitions?: TermDefinitions | undefined;
  /** The address of its lesson's playground, if that has one. Only pages set it. */
  readonly playgroundPath?: string | undefined;
}

export type LoadedBrief = Loaded<Brief, null>;

/** All that is needed to play or grade a puzzle. Only a brief has no `module`. */
export type LoadedPuzzle<Kind extends Puzzle = Puzzle> = [Kind] extends [SimulatedPuzzle]
  ? Loaded<Kind, ProtocolModule>
  : Loaded<SimulatedPuzzle, ProtocolModule> | LoadedBrief;

/** What is known of a puzzle without loading it. */
export interface ListedPuzzle
  extends Pick<Puzzle, 'id' | 'replaces' | 'kind' | 'title' | 'concept' | 'isOptional'> {
  /** The lesson's slug. */
  readonly lesson: string;
  /** The fewest moves that win a Break. Null for the other kinds. */
  readonly par: number | null;
  readonly difficulty: 'Easy' | 'Medium' | 'Hard';
}

/** However many stops a slider has, it is too low, right or too high. */
const SLIDER_CASES = 3;

/**
 * Rates a puzzle by how much there is to think through: a brief by how rare and how long its solutions are, a Defend
 * by its number of designs, a Live puzzle by whether its faults must be combined or timed, and a Break by its moves.
 */
export function rateDifficulty(
  puzzle: Puzzle,
  { moves = [], holding = [] }: Partial<Solution> = {},
): ListedPuzzle['difficulty'] {
  if (puzzle.kind === 'brief') {
    if (holding.length <= 2) return 'Hard';
    const cardCount = (moves[0] ?? '').split(/[ /]/).length;
    return cardCount <= 3 ? 'Easy' : 'Medium';
  }
  if (puzzle.kind === 'live') {
    const parsed = moves.map(parseLiveMove);
    const isTimed = parsed.some((move) => move && isLasting(move) && move.span);
    // One gesture cuts several links, so only different kinds of move count.
    return isTimed || new Set(parsed.map((move) => move?.type)).size > 1 ? 'Medium' : 'Easy';
  }
  const size =
    puzzle.kind === 'defend'
      ? puzzle.choices.reduce(
          (count, { isSlider, options }) => count * (isSlider ? SLIDER_CASES : options.length),
          1,
        )
      : moves.length;
  if (size <= 4) return 'Easy';
  return size <= 6 ? 'Medium' : 'Hard';
}

/** A learner's work on a puzzle. Moves are as in `isSolvedBy`. */
export interface SavedPlay {
  readonly moves: readonly string[];
  /** How many hints were shown. */
  readonly hints: number;
  /** The best moves that solved it, or null. */
  readonly best: readonly string[] | null;
  /** Saved by 1.x: whether the learner expected some defence of a dilemma to pass every trial. */
  readonly prediction?: 'possible' | 'impossible' | undefined;
  /** Set once the solution has been shown. */
  readonly hasGivenUp?: true | undefined;
}

/** Returns an empty list for an unknown defence. */
export const getTrialResults = (
  { designs: defences = {} }: Solution,
  defence: string,
): readonly TrialResult[] => (Object.hasOwn(defences, defence) ? (defences[defence] ?? []) : []);

export function isSoundDefence(solution: Solution, defence: string): boolean {
  const results = getTrialResults(solution, defence);
  return results.length > 0 && results.every(({ holds }) => holds);
}

const isDefended = (puzzle: DefendPuzzle, solution: Solution, tried: readonly string[]): boolean =>
  puzzle.isDilemma
    ? listDefences(puzzle).every(({ id }) => tried.includes(id))
    : tried.some((defence) => isSoundDefence(solution, defence));

/** A page asks about the same moves with each change that it saves, and each answer takes a whole run. */
const gradedTries = new WeakMap<LivePuzzle, Map<string, boolean>>();

/**
 * Spares `isSolvedBy` a run that the caller has judged already.
 * @param isWon From `getLiveResult`, for the whole run of exactly these moves.
 */
export function cacheGrade(puzzle: LivePuzzle, moves: readonly string[], isWon: boolean): void {
  const grades = gradedTries.get(puzzle) ?? new Map<string, boolean>();
  gradedTries.set(puzzle, grades.set(JSON.stringify(moves), isWon));
}

function isWinningTry(puzzle: LivePuzzle, module: ProtocolModule, moves: readonly string[]): boolean {
  const parsed = parseTry(puzzle, module, moves);
  if (!parsed) return false;
  const cached = gradedTries.get(puzzle)?.get(JSON.stringify(moves));
  const isWon = cached ?? judgeTry(puzzle, module, parsed).meets(puzzle.goal);
  cacheGrade(puzzle, moves, isWon);
  return isWon;
}

/**
 * Grades a play, which may come from outside.
 * @param moves The ids of the moves of a Live puzzle or a Break, which are replayed, or of the defences or designs tried.
 */
export function isSolvedBy({ puzzle, solution, module }: LoadedPuzzle, moves: readonly string[]): boolean {
  if (!module) return moves.some((design) => solution.holding?.includes(design));
  if (puzzle.kind === 'defend') return isDefended(puzzle, solution, moves);
  if (puzzle.kind === 'live') return isWinningTry(puzzle, module, moves);
  const play = startBreak(puzzle, module).tryReplay(moves);
  return play !== null && meetsGoals(puzzle, play.createJudge());
}

/** Returns true unless the solution was shown in this attempt. Misses and hints are free. */
export const isUnaided = ({ prediction, hasGivenUp }: SavedPlay): boolean =>
  !hasGivenUp && prediction !== 'possible';
