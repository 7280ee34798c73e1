/**
 * Plays the failure or race that a brief names in its `rematch`. Everything else happens one step after another.
 *
 * The named user goes first, as far as the card. A `crash` strikes `after` it. In a `race`, the try pauses `before` it,
 * until the other users have finished or wait for its lock. A `slow` try pauses there too, while its lease expires and
 * a second try runs.
 */

import { applyMove, type Transition } from '#/engine/cards/apply-move';
import { type Position, Referee } from '#/engine/cards/by-hand/referee';
import { isFailure, type Move } from '#/engine/cards/moves';
import type { Program } from '#/engine/cards/program';
import { getStep, type State } from '#/engine/cards/state';
import type { Brief } from '../../schema/puzzle';
import { type Arrangement, formatArrangement } from './arrangement';
import { compileBrief, findCardId } from './compile-brief';

export interface Rematch {
  /** A complete run of a design that holds. */
  readonly moves: readonly Move[];
  readonly headline: string;
  /** The index in `moves` of the step at which the safeguard does its work. */
  readonly safeguardIndex: number;
}

/** Plays the first allowed move, until none is left or the run goes round in a circle. No timer fires. */
function playWhile(
  referee: Referee,
  from: Position,
  isAllowed: (move: Move, state: State) => boolean,
): Position {
  const visited = new Set<number>();
  let position = from;
  while (!visited.has(position.stateId)) {
    const { state, stateId, legalMoves } = position;
    visited.add(stateId);
    const next = legalMoves.find(
      (move) => !isFailure(move) && move.kind !== 'tick' && isAllowed(move, state),
    );
    if (next) position = referee.play(position, next);
  }
  return position;
}

/**
 * Plays the named attack on a design, which may hold or break.
 * @returns The positions just before the attack strikes, and at the end of the run.
 * @throws If the attack finds no place to strike.
 */
export function playNamedAttack(brief: Brief, arrangement: Arrangement): { strike: Position; end: Position } {
  const { attack } = brief.rematch;
  const program = compileBrief(brief, arrangement) as Program;
  const referee = new Referee(program);
  const cardIds = attack.kind === 'crash' ? attack.after : attack.before;
  const cardId = cardIds.find((id) => arrangement.flat().includes(id));
  const findAtCard = ({ executions }: State) =>
    executions.find((execution) => findCardId(brief, arrangement, getStep(program, execution)) === cardId);

  const user = program.users.findIndex(({ name }) => name === attack.user);
  let strike = playWhile(
    referee,
    referee.start(),
    (move, state) => !findAtCard(state) && (move.kind !== 'request' || move.user === user),
  );
  const victim = findAtCard(strike.state);
  const isVictims = (move: Move, { executions }: State) =>
    'execution' in move && executions[move.execution]?.serial === victim?.serial;
  if (attack.kind === 'crash')
    strike = playWhile(referee, strike, (_, state) => findAtCard(state) !== undefined);
  const failure = strike.legalMoves.find(
    (move) => move.kind === attack.kind && isVictims(move, strike.state),
  );
  if (!victim || (attack.kind !== 'race' && !failure))
    throw new Error(
      `The rematch can’t strike “${formatArrangement(brief, arrangement)}”. Check its user and cards.`,
    );

  let position = failure ? referee.play(strike, failure) : strike;
  // A slow try outlasts its lease. Otherwise the lease would look like the cure.
  const expiry = attack.kind === 'slow' && position.legalMoves.find(({ kind }) => kind === 'early expiry');
  if (expiry) position = referee.play(position, expiry);
  position = playWhile(referee, position, (move, state) => !isVictims(move, state));
  return { strike, end: referee.runToEnd(position) };
}

/** Whether a step is turned down, reads something that stops its flow, or sends a message. */
function isAtWork(
  program: Program,
  serial: number | undefined,
  { state, step, outcome }: Transition,
): boolean {
  if (!step || step.kind === 'reply') return false;
  if (!('read' in step.card)) return outcome !== 'ok' || step.kind === 'publish';
  const reader = state.executions.find((execution) => execution.serial === serial);
  return !reader || 'stop' in getStep(program, reader).card;
}

/**
 * Plays the named attack on a design that holds.
 * @throws If the attack can't strike, or none of the `safeguards` answers it.
 */
export function playRematch(brief: Brief, arrangement: Arrangement): Rematch {
  const { safeguards, headline } = brief.rematch;
  const program = compileBrief(brief, arrangement) as Program;
  const { strike, end } = playNamedAttack(brief, arrangement);
  let { state } = strike;
  for (const [i, move] of end.moves.slice(strike.moves.length).entries()) {
    const serial = 'execution' in move ? state.executions[move.execution]?.serial : undefined;
    const transition = applyMove(program, state, move);
    const cardId = transition.step && findCardId(brief, arrangement, transition.step);
    if (cardId && safeguards.includes(cardId) && isAtWork(program, serial, transition))
      return { moves: end.moves, headline, safeguardIndex: strike.moves.length + i };
    state = transition.state;
  }
  throw new Error(`No safeguard answers the rematch in “${formatArrangement(brief, arrangement)}”.`);
}
