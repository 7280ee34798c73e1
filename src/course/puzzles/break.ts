/** Break: the learner is the network. */

import type { ProtocolModule } from '#/engine/contracts';
import type { Variant } from '#/engine/scenario/schema/scenario';
import { isRepairVerb } from '#/engine/sim';
import type { BreakPuzzle, Case } from '../schema/puzzle';
import { flattenConditions, type Judge } from './judge';
import { ManualNetwork, type NetworkMove } from './manual-network';
import { mergeVariants } from './merge-variants';
import { Play } from './play';
import { type Search, solve } from './solver';

/** The budget of a search during play. No Break may have more positions, so that every dead end is found. */
export const MAX_BREAK_STATES = 20_000;

/**
 * @param change Applied on top of the puzzle's variant, such as its fix.
 * @throws {SimulationError} If the variant or the opening is invalid.
 */
export function startBreak(puzzle: BreakPuzzle, module: ProtocolModule, change?: Variant): Play {
  const { scenario, variant, network, goals } = puzzle;
  const conditions = [...goals, ...(network.actions ?? [])].flatMap(({ when = [] }) =>
    flattenConditions(when),
  );
  return Play.start(
    new ManualNetwork(scenario, module, mergeVariants(variant, change), network),
    conditions.flatMap((condition) => ('waiting' in condition ? condition.waiting : [])),
  );
}

export const meetsGoals = ({ goals }: BreakPuzzle, judge: Judge): boolean =>
  goals.every(({ when }) => judge.meets(when));

/** Says which goal a play has missed, or returns undefined for a win. */
export const findMissedGoal = ({ goals }: BreakPuzzle, judge: Judge): string | undefined =>
  goals.find(({ when }) => !judge.meets(when))?.missed;

export const createBreakSearch = (puzzle: BreakPuzzle, { network, position }: Play): Search => ({
  network,
  from: position,
  isWon: (judge) => meetsGoals(puzzle, judge),
});

export type Outlook =
  /** `moves` is a shortest way on. */
  | { readonly type: 'winnable'; readonly moves: readonly string[] }
  /** The first `keptMoves` moves can stay. The next one lost the last win. */
  | { readonly type: 'dead end'; readonly keptMoves: number }
  | { readonly type: 'unknown' };

/** Finds out whether a play can still be won. */
export function findOutlook(puzzle: BreakPuzzle, play: Play, maxStates = MAX_BREAK_STATES): Outlook {
  const search = (from: Play) => solve(createBreakSearch(puzzle, from), maxStates);
  const result = search(play);
  if (result.outcome === 'win') return { type: 'winnable', moves: result.moves };
  if (result.outcome === 'unfinished') return { type: 'unknown' };
  let kept = play.previous;
  while (kept?.previous && search(kept).outcome === 'none') kept = kept.previous;
  return { type: 'dead end', keptMoves: kept?.moves.length ?? 0 };
}

/** A play goes on for this many moves after the losing one, so that the learner sees the system defend itself. */
export const MOVES_AFTER_LOSS = 3;

/** Whether a move lets the system go on with its work, which one more fault doesn't. */
const isProgress = (move: NetworkMove): boolean =>
  move.type !== 'action' || move.action.commands.every(({ verb }) => verb === 'invoke' || isRepairVerb(verb));

/**
 * Whether the loss of a play that can't be won any more is announced now. Drops count as moves.
 * @param keptMoves The number of moves before the losing one.
 */
export const isLossDue = ({ outcomes = [] }: BreakPuzzle, play: Play, keptMoves: number): boolean =>
  play.moves.length > keptMoves + MOVES_AFTER_LOSS ||
  !play.listMoves().some(isProgress) ||
  outcomes.some(({ isFinal, when }) => isFinal && play.createJudge().meets(when));

/** Lists the cases that may explain a play's last move as a dead end. Only those about drops explain a drop. */
export function listDeadEndCases({ deadEnds }: BreakPuzzle, lost: Play): readonly Case[] {
  if (lost.moves.at(-1)?.type !== 'drop') return deadEnds;
  return deadEnds.filter(({ when }) =>
    when.some((condition) => 'count' in condition && condition.count.type === 'dropped'),
  );
}
