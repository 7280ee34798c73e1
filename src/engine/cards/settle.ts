/** Continues a run so that nothing fails and nothing overlaps. */

import { applyMove } from './apply-move';
import { listFreeMoves, type Move } from './moves';
import type { Program } from './program';
import { StateStore } from './search/state-store';
import type { State } from './state';

/** A timer that counts never comes to rest. */
const MAX_BACKGROUND_EXECUTIONS = 60;

/** Some moves from the initial state, and the state after them. */
interface Run {
  readonly moves: readonly Move[];
  readonly state: State;
}

/** A state sorts its messages by content, but here they arrive as they were sent. */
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
export function settle(program: Program, from: Run, first?: Move): Run {
  let run = runExecutions(program, { ...from, messageIds: [] }, first);
  const visited = new StateStore(program, true);
  const findProgress = () => {
    const { state, messageIds } = run;
    const rank = (move: Move) =>
      move.kind === 'deliver'
        ? messageIds.indexOf(state.messages[move.message]?.id ?? '')
        : messageIds.length;
    const starts = listFreeMoves(program, state).filter(({ kind }) => kind === 'deliver' || kind === 'tick');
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
