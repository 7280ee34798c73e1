import { startBreak } from '#/course/puzzles/break';
import { isSolvedBy, type LoadedPuzzle } from '#/course/puzzles/solution';
import type { BreakPuzzle } from '#/course/schema/puzzle';

/** Returns the puzzle with servers that restart from their disks, where it would replace them. */
function keepDisks(puzzle: BreakPuzzle): BreakPuzzle {
  const actions = (puzzle.network.actions ?? []).map((action) => {
    const commands = action.commands.map((command) =>
      command.verb === 'crash' ? { ...command, disk: 'kept' as const } : command,
    );
    const server = commands.find((command) => command.verb === 'crash')?.node;
    return { ...action, label: `Restart ${server}`, commands };
  });
  return { ...puzzle, network: { ...puzzle.network, actions } };
}

/**
 * Plays a win of the last level twice: as it was, and with every move that is still possible if no disk is lost.
 * @param best The learner's moves. Unless they win, the solution's are played.
 */
export function replayRobbery(loaded: LoadedPuzzle<BreakPuzzle>, best: readonly string[] | null) {
  const { puzzle, module, solution } = loaded;
  const isOwn = best !== null && isSolvedBy(loaded, best);
  const moves = isOwn ? best : solution.moves;
  return {
    isOwn,
    robbery: startBreak(puzzle, module).replay(moves),
    rematch: startBreak(keepDisks(puzzle), module).replayPossible(moves),
  };
}
