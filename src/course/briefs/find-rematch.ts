/**
 * Plays an attack that broke one design against another that holds. Moves don't carry over between designs, so this
 * finds the run of the new design that departs least from the old one, as an edit distance does.
 */

import { applyMove, type Transition } from '#/engine/designs/apply-move';
import { type Position, Referee } from '#/engine/designs/by-hand/referee';
import { getFailureKind, isFailure, type Move } from '#/engine/designs/moves';
import type { Program, Step } from '#/engine/designs/program';
import type { FailureKind } from '#/engine/designs/schema';
import { createInitialState, getStep, type State } from '#/engine/designs/state';
import { findBlocker } from '#/engine/designs/statements';

export interface Rematch {
  /** A complete run of the new design. */
  readonly moves: readonly Move[];
  /**
   * `same`: each old failure hits the same try, after the same of the steps that both designs have. In an attack
   * without failures, the reads and writes among them keep their order, unless a lock or a stop prevents it.
   * `similar`: a failure or a step had to move.
   * `different`: an old failure is left out.
   */
  readonly likeness: 'same' | 'similar' | 'different';
  /** A failure that the old attack didn't have, and without which the safeguard would stay idle. */
  readonly extraFailure: FailureKind | null;
}

/** What a rematch must show. */
export interface RematchGoal {
  readonly isSafeguard: (transition: Transition) => boolean;
  readonly isGoodEnding: (state: State) => boolean;
}

/** A move, in terms that mean the same in both designs. */
interface Cue {
  readonly kind: Move['kind'];
  readonly isFailure: boolean;
  readonly isReply: boolean;
  /** Names one try of a flow for a user, or else the row or service that fails. */
  readonly actor: string;
  /** The step that it takes or disturbs. Empty for a move between steps. */
  readonly action: string;
}

interface History {
  readonly cues: readonly Cue[];
  /** By the serial of their execution. */
  readonly actors: readonly string[];
}

interface Candidate extends History, Omit<Rematch, 'moves'> {
  readonly position: Position;
  /** The cues of the old attack that are still to be played. */
  readonly pending: readonly Cue[];
  readonly hasShownSafeguard: boolean;
  readonly cost: number;
}

const COSTS = {
  move: 1,
  reordering: 6,
  earlyFailure: 30,
  extraFailure: 20,
  movedFailure: 40,
  missingFailure: 80,
};
/** The failures that are easiest to follow. */
const EXTRA_FAILURES: readonly Move['kind'][] = ['crash', 'slow', 'early expiry'];
const EMPTY_HISTORY: History = { cues: [], actors: [] };

const isBetweenSteps = ({ kind }: Move): boolean => kind === 'crash' || kind === 'slow';

/** Leaves out locks, keys and conditions, because a fix adds those to the same action. */
function getActionId(step: Step): string {
  const { flow, kind, card } = step;
  if ('reply' in card) return JSON.stringify([flow, kind, card.reply]);
  if (step.kind !== 'statement') return JSON.stringify([flow, kind, step.part]);
  const verb = ['read', 'delete'].find((name) => name in card) ?? 'write';
  return JSON.stringify([flow, verb, step.item.name, 'value' in card ? card.value : null]);
}

function recordMove(program: Program, history: History, before: State, move: Move, after: State): History {
  const started = after.executions.find(({ serial }) => serial === before.nextSerial);
  const running = 'execution' in move ? before.executions[move.execution] : undefined;
  const actors = [...history.actors];
  if (started) {
    const prefix = `${started.flow} ${started.user} `;
    actors[started.serial] = prefix + actors.filter((actor) => actor?.startsWith(prefix)).length;
  }
  const cue = {
    kind: move.kind,
    isFailure: isFailure(move),
    isReply: move.kind === 'step' && running !== undefined && getStep(program, running).kind === 'reply',
    actor: actors[(started ?? running)?.serial ?? -1] ?? JSON.stringify(move),
    action: running && !isBetweenSteps(move) ? getActionId(getStep(program, running)) : '',
  };
  return { actors, cues: [...history.cues, cue] };
}

function listCues(program: Program, moves: readonly Move[]): readonly Cue[] {
  let state = createInitialState(program);
  let history = EMPTY_HISTORY;
  for (const move of moves) {
    const before = state;
    state = applyMove(program, before, move).state;
    history = recordMove(program, history, before, move, state);
  }
  return history.cues;
}

const isMatch = (a: Cue, b: Cue): boolean =>
  a.kind === b.kind && a.actor === b.actor && (a.isFailure || a.action === b.action);

class RematchSearch {
  private readonly referee: Referee;
  private readonly sharedActions: ReadonlySet<string>;
  private readonly script: readonly Cue[];
  private readonly isRace: boolean;

  constructor(
    private readonly program: Program,
    private readonly goal: RematchGoal,
    oldProgram: Program,
    oldMoves: readonly Move[],
  ) {
    const oldActions = oldProgram.steps.map(getActionId);
    this.referee = new Referee(program);
    this.sharedActions = new Set(program.steps.map(getActionId).filter((id) => oldActions.includes(id)));
    this.script = listCues(oldProgram, oldMoves).filter(({ kind, action }) =>
      kind === 'step' ? this.sharedActions.has(action) : kind !== 'give up',
    );
    this.isRace = !oldMoves.some(isFailure);
  }

  /** Dijkstra's algorithm, with one bucket for each cost. */
  run(): Rematch | null {
    const start: Candidate = {
      ...EMPTY_HISTORY,
      position: this.referee.start(),
      // When a user hears an answer makes no difference to the others.
      pending: this.script.filter(({ isReply }) => !isReply),
      likeness: 'same',
      extraFailure: null,
      hasShownSafeguard: false,
      cost: 0,
    };
    const buckets = [[start]];
    const visited = new Set<string>();
    for (const bucket of buckets)
      for (const candidate of bucket ?? []) {
        const { position, pending, hasShownSafeguard, likeness, extraFailure } = candidate;
        const cueNumbers = pending.map((cue) => this.script.indexOf(cue));
        const key = [position.stateId, hasShownSafeguard, extraFailure, cueNumbers].join();
        if (visited.has(key)) continue;
        visited.add(key);
        const canEnd = hasShownSafeguard && position.isEnding && this.goal.isGoodEnding(position.state);
        if (canEnd && pending.length === 0) return { moves: position.moves, likeness, extraFailure };
        // Of equally near runs, the first wins. Its failure should come before the safeguard that answers it.
        const moves = position.legalMoves.toSorted((a, b) => Number(isFailure(b)) - Number(isFailure(a)));
        const successors = moves.flatMap((move) => this.play(candidate, move) ?? []);
        if (canEnd) successors.push(this.dropPending(candidate));
        for (const next of successors) {
          buckets[next.cost] ??= [];
          buckets[next.cost]?.push(next);
        }
      }
    return null;
  }

  private dropPending(candidate: Candidate): Candidate {
    const missing = candidate.pending.filter((cue) => cue.isFailure).length;
    const ended = { ...this.chargeReordering(candidate), pending: [] };
    if (missing === 0) return ended;
    return { ...ended, likeness: 'different', cost: ended.cost + missing * COSTS.missingFailure };
  }

  private chargeReordering(candidate: Candidate): Candidate {
    const likeness = this.isRace ? 'similar' : candidate.likeness;
    return { ...candidate, likeness, cost: candidate.cost + COSTS.reordering };
  }

  /** Returns null for a failure that has no place in the rematch. */
  private play(from: Candidate, move: Move): Candidate | null {
    const mayBeExtra = EXTRA_FAILURES.includes(move.kind) && !from.extraFailure && !from.hasShownSafeguard;
    if (isFailure(move) && !mayBeExtra && !from.pending.some(({ kind }) => kind === move.kind)) return null;
    const transition = applyMove(this.program, from.position.state, move);
    const { cues, actors } = recordMove(this.program, from, from.position.state, move, transition.state);
    const cue = cues.at(-1) as Cue;
    const match = from.pending.find((other) => isMatch(cue, other));
    if (cue.isFailure && !match && !mayBeExtra) return null;

    const hasEnded = (actor: string) =>
      actors.includes(actor) && !transition.state.executions.some(({ serial }) => actors[serial] === actor);
    const next: Candidate = {
      ...from,
      cues,
      actors,
      position: this.referee.play(from.position, move),
      pending: from.pending.filter((other) => other !== match && (other.isFailure || !hasEnded(other.actor))),
      // Surviving a failure that comes after the safeguard's work would look like luck.
      hasShownSafeguard: (from.hasShownSafeguard && !cue.isFailure) || this.goal.isSafeguard(transition),
      cost: from.cost + COSTS.move,
    };
    if (isFailure(move)) {
      if (!match)
        return { ...next, extraFailure: getFailureKind(move), cost: next.cost + COSTS.extraFailure };
      const [taken, oldTaken] = [this.listTaken(cues, cue), this.listTaken(this.script, match)];
      if (cue.action !== match.action || taken.join() !== oldTaken.join()) {
        // With less work under way, the old design might have survived the failure too.
        const penalty = taken.length < oldTaken.length ? COSTS.earlyFailure : 0;
        return { ...next, likeness: 'similar', cost: next.cost + COSTS.movedFailure + penalty };
      }
    }
    return this.isOutOfTurn(from, cue, match) ? this.chargeReordering(next) : next;
  }

  /** Lists the shared steps that a failure's actor has taken before it, sorted. */
  private listTaken(cues: readonly Cue[], failure: Cue): string[] {
    const taken = cues
      .slice(0, cues.indexOf(failure))
      .filter(({ actor, action }) => actor === failure.actor && this.sharedActions.has(action))
      .map(({ action }) => action);
    return [...new Set(taken.sort())];
  }

  /** Whether a move overtakes another actor, who went first in the old attack and isn't waiting for a lock. */
  private isOutOfTurn({ position: { state }, pending, actors }: Candidate, cue: Cue, match?: Cue): boolean {
    if (!match) return false;
    const waiting = state.executions
      .filter((execution) => findBlocker(this.program, state, execution))
      .map(({ serial }) => actors[serial]);
    return pending
      .slice(0, pending.indexOf(match))
      .some(({ actor }) => actor !== cue.actor && !waiting.includes(actor));
  }
}

/**
 * Finds the run of `program` that meets the goal, and is nearest to `oldMoves`.
 * @param oldProgram Has the same users, items and flows, with other cards.
 * @returns Null if no run meets the goal.
 */
export const findRematch = (
  program: Program,
  goal: RematchGoal,
  oldProgram: Program,
  oldMoves: readonly Move[],
): Rematch | null => new RematchSearch(program, goal, oldProgram, oldMoves).run();
