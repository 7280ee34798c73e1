/** Plays a person's attack on a design, and judges it as the search would. */

import { applyMove } from '../apply-move';
import { isFailure, listExpiries, listFailureMoves, listFreeMoves, type Move } from '../moves';
import type { Program } from '../program';
import { listBrokenInvariants, type Property } from '../promises';
import { DesignError } from '../schema';
import { DEFAULT_MAX_FAILURES } from '../search/check-design';
import { StateSpace } from '../search/state-space';
import { createInitialState, type State } from '../state';

/** Less than the search has, because a person waits for each answer. */
const DEFAULT_MAX_BYTES = 50_000_000;
/** Each position keeps all its moves, so a counter that a timer raises for ever would fill the memory. */
const MAX_RUN_LENGTH = 1000;
const TOO_LARGE = 'This design is too large to attack by hand.';

/** Among the ids of moves, this one stands for all moves of `runToEnd`. */
export const RUN_TO_END = 'rest';

export interface Position {
  readonly state: State;
  readonly stateId: number;
  /** The moves that have led here. */
  readonly moves: readonly Move[];
  readonly failuresLeft: number;
  /** The attack has succeeded if there is any. */
  readonly broken: readonly Property[];
  /** Whether the run can end here. Timers and failures may still move. */
  readonly isEnding: boolean;
  readonly legalMoves: readonly Move[];
}

function listOperands(move: Move): readonly (string | number)[] {
  if ('execution' in move) return [move.execution];
  if ('user' in move) return [move.user];
  if ('slot' in move) return [move.slot];
  if ('service' in move) return [move.service];
  return 'message' in move ? [move.flow, move.message] : [move.flow, move.subject.user, move.subject.key];
}

/** Returns an id without spaces, such as "lost-reply.0". Links and saved work contain these, so they must not change. */
export const getMoveId = (move: Move): string =>
  [move.kind.replace(' ', '-'), ...listOperands(move).map(encodeURIComponent)].join('.');

const isAboutGoodDay = (property: Property): boolean =>
  property === 'success' || (typeof property === 'object' && 'possible' in property);

/** Its methods throw a `DesignError` once the design has proved too large. */
export class Referee {
  private readonly space: StateSpace;

  constructor(
    readonly program: Program,
    private readonly maxBytes = DEFAULT_MAX_BYTES,
  ) {
    this.space = new StateSpace(program);
  }

  start(): Position {
    if (this.space.searchedFailures < 0) this.explore(this.space.exploreLayer());
    return this.judge(createInitialState(this.program), []);
  }

  /** @param move One of the position's `legalMoves`. */
  play({ state, moves }: Position, move: Move): Position {
    return this.judge(applyMove(this.program, state, move).state, [...moves, move]);
  }

  /** Plays moves by their ids, from the start. Returns null if any is illegal. */
  replay(ids: readonly string[]): Position | null {
    let position = this.start();
    for (const id of ids) {
      const move = position.legalMoves.find((legal) => getMoveId(legal) === id);
      if (move) position = this.play(position, move);
      else if (id === RUN_TO_END) position = this.runToEnd(position);
      else return null;
    }
    return position;
  }

  /**
   * Goes on without failures, until the run ends or a promise breaks. It takes no side: the oldest execution
   * finishes first, users retry, and timers come last. Only a cycle makes it try another order.
   */
  runToEnd(from: Position): Position {
    const rank = ({ kind }: Move) => Number(kind === 'tick');
    const visited = new Set<number>();
    const stack = [from];
    for (;;) {
      // Every state leads to an ending or a violation.
      const position = stack.pop() as Position;
      if (position.isEnding || position.broken.length > 0) return position;
      if (visited.has(position.stateId)) continue;
      if (position.moves.length > MAX_RUN_LENGTH) throw new DesignError(TOO_LARGE);
      visited.add(position.stateId);
      const moves = position.legalMoves.filter((move) => !isFailure(move)).sort((a, b) => rank(a) - rank(b));
      stack.push(...moves.reverse().map((move) => this.play(position, move)));
    }
  }

  private explore(search: Generator<void>): void {
    do {
      if (this.space.estimatedBytes > this.maxBytes) throw new DesignError(TOO_LARGE);
    } while (!search.next().done);
  }

  private judge(state: State, moves: readonly Move[]): Position {
    const { program, space } = this;
    const failures = moves.filter(isFailure).length;
    const failuresLeft = DEFAULT_MAX_FAILURES - failures;
    this.explore(space.exploreFrom(state, failures));
    const stateId = space.states.find(state) as number;
    const legalMoves = [
      ...listFreeMoves(program, state),
      ...(space.idleStates.has(stateId) ? listExpiries(state) : []),
      ...(failuresLeft > 0 ? listFailureMoves(program, state) : []),
    ];
    return {
      state,
      stateId,
      moves,
      failuresLeft,
      broken: [...space.violations]
        .filter(([property, ids]) => ids.includes(stateId) && (failures === 0 || !isAboutGoodDay(property)))
        .map(([property]) => property),
      isEnding: space.endings.includes(stateId),
      legalMoves: listBrokenInvariants(program, state).length > 0 ? [] : legalMoves,
    };
  }
}
