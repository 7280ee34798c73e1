/** Runs in which nothing fails and nothing overlaps. They show what a design is meant to do. */

import { applyMove } from '../apply-move';
import { listFreeMoves, type Move } from '../moves';
import type { Program } from '../program';
import { StateStore } from '../search/state-store';
import { countEffects, createInitialState, type State } from '../state';

/** A timer that counts never comes to rest. */
const MAX_BACKGROUND_EXECUTIONS = 60;
/** Leaving some runs out only lists more problems. */
export const MAX_SERIAL_RUNS = 300;

/** Some moves from the initial state, and the state after them. */
export interface Run {
  readonly moves: readonly Move[];
  readonly state: State;
}

/** A state sorts its messages by content, but on a good day they arrive as they were sent. */
interface OrderedRun extends Run {
  readonly messageIds: readonly string[];
}

/** Makes a move, and lets every execution finish, the oldest first. */
function runExecutions(program: Program, run: OrderedRun, first?: Move): OrderedRun {
  let { state, messageIds } = run;
  const moves = [...run.moves];
  const findStep = () => listFreeMoves(program, state).find((move) => 'execution' in move);
  for (let move = first ?? findStep(); move; move = findStep()) {
    moves.push(move);
    state = applyMove(program, state, move).state;
    const ids = state.messages.map(({ id }) => id);
    messageIds = [...new Set([...messageIds, ...ids])].filter((id) => ids.includes(id));
  }
  return { moves, state, messageIds };
}

/** Makes the move `first`, if any. Then runs executions, messages and timers one at a time, until nothing new happens. */
export function settle(program: Program, from: Run, first?: Move, runsTimers = true): Run {
  let run = runExecutions(program, { ...from, messageIds: [] }, first);
  const visited = new StateStore(program, true);
  const findProgress = () => {
    const { state, messageIds } = run;
    const rank = (move: Move) =>
      move.kind === 'deliver'
        ? messageIds.indexOf(state.messages[move.message]?.id ?? '')
        : messageIds.length;
    const starts = listFreeMoves(program, state).filter(
      ({ kind }) => kind === 'deliver' || (kind === 'tick' && runsTimers),
    );
    for (const move of starts.sort((a, b) => rank(a) - rank(b))) {
      const next = runExecutions(program, run, move);
      if (visited.find(next.state) === undefined) return next;
    }
    return undefined;
  };
  while (visited.add(run.state) < MAX_BACKGROUND_EXECUTIONS) {
    const next = findProgress();
    if (!next) break;
    run = next;
  }
  return { moves: run.moves, state: run.state };
}

/** A run that has just served a user, with the runs that it continues. */
interface SerialRun extends Run {
  readonly earlier: readonly Run[];
  /** Whether a refused request has left something behind. */
  readonly hasLeftovers: boolean;
}

/** Whether a row has changed, or a user has a new call that wasn't undone. */
function leavesTrace({ steps }: Program, before: State, after: State, user: number): boolean {
  const calls = steps.flatMap((step) => (step.kind === 'call' ? step.card : []));
  const made = calls.filter(({ call }) => countEffects(after, call, user) > countEffects(before, call, user));
  return (
    JSON.stringify(before.rows) !== JSON.stringify(after.rows) ||
    made.some(({ call, undoes }) => !undoes && !made.some((other) => other.undoes === call))
  );
}

function serveUsers(program: Program, start: Run, runsTimers: boolean): SerialRun[] {
  const runs: SerialRun[] = [];
  const visited = new StateStore(program, true);
  const serveNext = (run: SerialRun): void => {
    for (const [user, { phase }] of run.state.users.entries()) {
      if (phase !== 'new' || runs.length >= MAX_SERIAL_RUNS) continue;
      const { moves, state } = settle(program, run, { kind: 'request', user }, runsTimers);
      if (visited.find(state) !== undefined) continue;
      visited.add(state);
      const hasLeftovers =
        run.hasLeftovers ||
        (state.users[user]?.told === 'refused' && leavesTrace(program, run.state, state, user));
      const next = { moves, state, earlier: [...run.earlier, run], hasLeftovers };
      runs.push(next);
      serveNext(next);
    }
  };
  serveNext({ ...start, earlier: [], hasLeftovers: false });
  return runs;
}

/**
 * Lists the runs in which some of the users, or none, are served one after another, and timers run after each.
 * Another timing of the timers may well be the bug, so it counts only where the design evidently provides for it.
 */
export function listSerialRuns(program: Program): Run[] {
  const start: Run = { moves: [], state: createInitialState(program) };
  const idle = settle(program, start);
  const usual = [idle, ...serveUsers(program, start, true)];
  if (program.flows.every(({ on }) => on !== 'timer')) return usual;

  const listAnswers = ({ state }: Run) => state.users.map(({ told }) => told);
  const usualAnswers = usual.map(listAnswers);
  // For example, a sweeper comes first, and so a user is refused.
  const early = serveUsers(program, idle, true).filter((run) => {
    const answers = listAnswers(run);
    return answers.includes('refused') && !usualAnswers.some((other) => other.join() === answers.join());
  });
  // For example, a user can only confirm a booking before the sweeper gets to it.
  const late = serveUsers(program, start, false).filter((run) =>
    listAnswers(run).some(
      (told, user) => told === 'ok' && usualAnswers.every((other) => other[user] !== told),
    ),
  );
  const others = [...early, ...late]
    .filter((run) => !run.hasLeftovers)
    .flatMap((run) => [...run.earlier, run]);
  return [...usual, ...[...new Set(others)].map((run) => settle(program, run))];
}
