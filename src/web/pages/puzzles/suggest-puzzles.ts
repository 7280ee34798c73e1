import { type ListedPuzzle, levels, puzzles } from 'virtual:lesson-puzzle-index';
import { getPuzzleMark, type Progress } from '#/web/progress';

/** They come first after the game, because each defeats something that sounds safe. */
export const FEATURED_IDS = ['lose-an-order', 'cheese-returns', 'forgotten-promise'];

/** Lists what to play next: the open puzzles, and then those to revisit. Each group starts with the game's levels. */
export function suggestPuzzles(progress: Progress): readonly ListedPuzzle[] {
  const featured = puzzles.filter(({ id }) => FEATURED_IDS.includes(id));
  const ordered = [...new Set([...levels, ...featured, ...puzzles])];
  return ['open', 'revisit'].flatMap((mark) =>
    ordered.filter((puzzle) => getPuzzleMark(progress, puzzle) === mark),
  );
}
