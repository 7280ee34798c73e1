import { formatArrangement, getStartArrangement, parseArrangement } from '#/course/briefs/arrangement';
import { compileBrief } from '#/course/briefs/compile-brief';
import { getCurrentDesign } from '#/course/briefs/saved-designs';
import type { LoadedBrief, SavedPlay } from '#/course/puzzles/solution';
import type { Program } from '#/engine/designs/program';

export interface ShopDesign {
  readonly id: string;
  readonly program: Program;
  readonly source: 'first' | 'learner' | 'sample';
  /** The search's verdict, which no sample can give. */
  readonly holds: boolean;
}

function compile(
  { puzzle, solution }: LoadedBrief,
  id: string | undefined,
  source: ShopDesign['source'],
): ShopDesign | null {
  const arrangement = id && parseArrangement(puzzle, id);
  if (!arrangement) return null;
  const program = compileBrief(puzzle, arrangement);
  if (typeof program === 'string') return null;
  return { id, program, source, holds: solution.holding?.includes(id) ?? false };
}

/**
 * Returns the brief's first design, and the one to compare with it: that on the learner's board, or else their best
 * win, or else the recorded solution. Cards that are unchanged or can't run are passed over.
 */
export function chooseDesigns(loaded: LoadedBrief, { moves, best }: Pick<SavedPlay, 'moves' | 'best'>) {
  const firstId = formatArrangement(loaded.puzzle, getStartArrangement(loaded.puzzle));
  const first = compile(loaded, firstId, 'first');
  const own = [getCurrentDesign(moves), best?.findLast((id) => loaded.solution.holding?.includes(id))]
    .filter((id) => id !== firstId)
    .flatMap((id) => compile(loaded, id, 'learner') ?? []);
  const second = own[0] ?? compile(loaded, loaded.solution.moves[0], 'sample');
  if (!first || !second) throw new Error(`${loaded.puzzle.id} needs a first design and a solution that run.`);
  return { first, second };
}
