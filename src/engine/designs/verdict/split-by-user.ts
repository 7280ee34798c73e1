/**
 * Searches users who share nothing one at a time, so that their states add up instead of multiplying.
 *
 * Leave the other users' moves out of a run, and it is still a run, with no more failures and the same result for
 * this user. So whatever can happen to a user can happen while all others have a good day.
 */

import { applyMove } from '../apply-move';
import { getSide } from '../comparison';
import { getOperand, isReceivedValue } from '../compile-flow';
import { listExpiries, type Move } from '../moves';
import type { Program } from '../program';
import { isFinished, listBrokenInvariants, listFacts } from '../promises';
import type { DesignPromise } from '../schema';
import { findShortestPaths } from '../search/shortest-paths';
import { INITIAL_STATE, StateSpace } from '../search/state-space';
import { createInitialState, type State } from '../state';
import { settle } from './serial-runs';

/** For one user's runs without failures. */
const MAX_BYTES = 2_000_000;

/** One crash of a service can hit several users, so a promise about several needs them together. */
function isAboutOneUser(promise: DesignPromise): boolean {
  if ('atMost' in promise) return promise.each === true || promise.atMost === 0;
  return new Set(listFacts(promise).map(({ user }) => user)).size === 1;
}

function areUsersIndependent({ design, users, items, flows, steps, tracksOrder }: Program): boolean {
  const usesSharedRow = steps.some(
    (step) => step.kind === 'statement' && !step.item.per && (!('read' in step.card) || step.card.lock),
  );
  const canLoseSharedRow = [...items.values()].some(
    ({ per, store }) => !per && design.parts[store] === 'cache',
  );
  const hasOwnerlessTimer = flows.some(({ on, needsSubject }) => on === 'timer' && !needsSubject);
  return (
    users.length > 1 &&
    !tracksOrder &&
    !usesSharedRow &&
    !canLoseSharedRow &&
    !hasOwnerlessTimer &&
    design.promises.every(isAboutOneUser)
  );
}

/** Lists the first of each group of users whom no card or promise can tell apart. */
function listDistinctUsers({ design, users, flows }: Program): number[] {
  const facts = design.promises.flatMap(listFacts);
  const usesValues = [
    ...flows
      .flatMap(({ code }) => code)
      .map((each) => 'card' in each && each.kind !== 'publish' && getOperand(each.card)),
    ...facts.map((fact) => 'item' in fact && getSide(fact)),
  ].some(isReceivedValue);
  const keys = users.map(({ name, asks, retries, insists, value = 1 }) =>
    JSON.stringify([
      asks,
      retries,
      insists,
      usesValues && value,
      facts.some(({ user }) => user === name) && name,
    ]),
  );
  return [...new Set(keys)].map((key) => keys.indexOf(key));
}

const play = (program: Program, from: State, moves: readonly Move[]): State =>
  moves.reduce((state, move) => applyMove(program, state, move).state, from);

/** Moves count executions and messages by index. While a user has none, the moves of others fit unchanged. */
const isQuiet = ({ executions, messages }: State): boolean => executions.length + messages.length === 0;

/** Returns whether it has finished. */
function exploreFirstLayer(space: StateSpace): boolean {
  for (const _ of space.exploreLayer()) if (space.estimatedBytes > MAX_BYTES) return false;
  return true;
}

/** Returns the moves of one user's good day, up to its last expiry. Undefined if it never comes to rest. */
function findGoodDay(program: Program, user: number): Move[] | undefined {
  const solo = { ...program, soloUser: user };
  const served = settle(solo, { moves: [], state: createInitialState(solo) }, { kind: 'request', user });
  const space = new StateSpace(solo, true, served.state);
  exploreFirstLayer(space);
  const { graph, states, endings } = space;
  const ending = endings.find((id) => isQuiet(states.get(id)) && listExpiries(states.get(id)).length === 0);
  if (ending === undefined) return undefined;
  const paths = findShortestPaths(graph, states.size, {
    direction: 'outgoing',
    roots: [INITIAL_STATE],
    maxFailures: 0,
  });
  return [...served.moves, ...space.getMoves(paths.getEdges(ending))];
}

/** One user's states, once the others are served. Its runs are those of the whole design. */
class SoloSpace extends StateSpace {
  constructor(
    program: Program,
    user: number,
    private readonly otherMoves: readonly Move[],
  ) {
    super({ ...program, soloUser: user }, true, play(program, createInitialState(program), otherMoves));
  }

  /** A story starts with this user if it can, and has the others only if it needs an ending. */
  override getMoves(edges: readonly number[]): Move[] {
    const { program, otherMoves, states } = this;
    const moves = super.getMoves(edges);
    const end = play(program, states.get(INITIAL_STATE), moves);
    const earlier = listBrokenInvariants(
      program,
      play(program, states.get(INITIAL_STATE), moves.slice(0, -1)),
    );
    if (listBrokenInvariants(program, end).some((property) => !earlier.includes(property))) return moves;
    return isFinished(end) && isQuiet(end) ? [...moves, ...otherMoves] : [...otherMoves, ...moves];
  }
}

/**
 * Returns a space for each different user, with the runs without failures explored. Null if the users must be
 * searched together.
 */
export function splitByUser(program: Program): StateSpace[] | null {
  if (!areUsersIndependent(program)) return null;
  const goodDays: Move[][] = [];
  for (const user of program.users.keys()) {
    const moves = findGoodDay(program, user);
    if (!moves) return null;
    goodDays.push(moves);
  }
  const spaces = listDistinctUsers(program).map(
    (user) => new SoloSpace(program, user, goodDays.toSpliced(user, 1).flat()),
  );
  // What is `possible` is a promise about all users, and the others' good days must break nothing.
  const holds = spaces.every((space) => exploreFirstLayer(space) && space.violations.size === 0);
  return holds ? spaces : null;
}
