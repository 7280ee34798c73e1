import { type Entry, type RunInput, SimulationError, type View } from '#/engine/sim';
import type { MessageFilter } from '../schema/puzzle';
import { countMoves } from './count-moves';
import { type Judge, matchesFilter } from './judge';
import {
  createMessageMove,
  type EventObserver,
  type ManualNetwork,
  type NetworkMove,
  type Position,
} from './manual-network';
import { MAX_MOVES } from './play-limits';

/** A position with the way that led to it: all that is needed to draw it, explain it and undo it. Immutable. */
export class Play {
  readonly position: Position;
  readonly trace: readonly Entry[];
  /** The commands so far. They replay the run by event index. */
  readonly steps: readonly RunInput[];
  /** The view before the last move, and after each of its events. */
  readonly views: readonly View[];
  /** The moves since the puzzle's start. */
  readonly moves: readonly NetworkMove[];
  /** Null at the puzzle's start. */
  readonly previous: Play | null;
  private readonly successors = new Map<string, Play>();

  private constructor(
    readonly network: ManualNetwork,
    private readonly undroppable: readonly MessageFilter[],
    last?: { readonly play: Play; readonly move: NetworkMove; readonly isOpening: boolean },
  ) {
    const steps = [...(last?.play.steps ?? [])];
    const views = last ? [last.play.view] : [];
    const observer: EventObserver = (view, command) => {
      views.push(view);
      if (command) steps.push({ index: view.index - 1, at: view.at, command });
    };
    this.position = last ? network.play(last.play.position, last.move, observer) : network.start(observer);
    this.trace = [...(last?.play.trace ?? []), ...this.position.entries];
    this.steps = steps;
    this.views = views;
    this.previous = last && !last.isOpening ? last.play : null;
    this.moves = last && !last.isOpening ? [...last.play.moves, last.move] : [];
  }

  /**
   * Returns a puzzle's start, after the opening moves.
   * @param undroppable The messages that may not be thrown away.
   * @throws {SimulationError} If an opening move is impossible.
   */
  static start(network: ManualNetwork, undroppable: readonly MessageFilter[] = []): Play {
    return (network.rules.opening ?? []).reduce(
      (play, id) => new Play(network, undroppable, { play, move: play.getMove(id), isOpening: true }),
      new Play(network, undroppable),
    );
  }

  get view(): View {
    return this.views.at(-1) as View;
  }

  get moveIds(): readonly string[] {
    return this.moves.map(({ id }) => id);
  }

  /** The number of moves to compare with par. Throwing a message away is free. */
  get score(): number {
    return countMoves(this.moveIds);
  }

  /** The start, and the play after each move. */
  get path(): readonly Play[] {
    return [...(this.previous?.path ?? []), this];
  }

  createJudge(): Judge {
    return this.network.createJudge(this.position, this.trace);
  }

  listMoves(): readonly NetworkMove[] {
    if (this.moves.length >= MAX_MOVES) return [];
    const moves = this.network.listMoves(this.position);
    const drops = moves.flatMap((move) =>
      move.type === 'deliver' && !this.undroppable.some((filter) => matchesFilter(filter, move.message.sent))
        ? createMessageMove('drop', move.message)
        : [],
    );
    return [...moves, ...drops];
  }

  /** The same moves always give the same object. */
  after(move: NetworkMove): Play {
    const next =
      this.successors.get(move.id) ??
      new Play(this.network, this.undroppable, { play: this, move, isOpening: false });
    this.successors.set(move.id, next);
    return next;
  }

  /** @throws {SimulationError} If a move is impossible when its turn comes. */
  replay(ids: readonly string[]): Play {
    return ids.reduce<Play>((play, id) => play.after(play.getMove(id)), this);
  }

  /** Like `replay`, for moves from outside: returns null if one is impossible. */
  tryReplay(ids: readonly string[]): Play | null {
    try {
      return this.replay(ids);
    } catch (error) {
      if (error instanceof SimulationError) return null;
      throw error;
    }
  }

  /** Like `replay`, but passes over the moves that are impossible. */
  replayPossible(ids: readonly string[]): Play {
    return ids.reduce<Play>((play, id) => play.tryReplay([id]) ?? play, this);
  }

  private getMove(id: string): NetworkMove {
    const moves = this.listMoves();
    const move = moves.find((candidate) => candidate.id === id);
    if (move) return move;
    const offered = moves.filter(({ type }) => type !== 'drop').map((other) => `“${other.id}”`);
    throw new SimulationError(
      `The move “${id}” is not possible. Use one of: ${offered.join(', ') || 'none'}.`,
    );
  }
}
