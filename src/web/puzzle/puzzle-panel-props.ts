import type { ReactNode } from 'react';
import type { LoadedPuzzle, SavedPlay } from '#/course/puzzles/solution';
import type { Puzzle } from '#/course/schema/puzzle';

export interface PuzzlePanelProps<Kind extends Puzzle = Puzzle> {
  loaded: LoadedPuzzle<Kind>;
  saved: SavedPlay;
  onChange: (saved: SavedPlay) => void;
  /** The main button after a success, which leads on. */
  next: ReactNode;
  /** Returns the address of the unsolved puzzle. */
  getShareUrl: () => string;
  /** Wraps the title in a heading. Defaults to an `h3`. */
  renderTitle?: ((title: string) => ReactNode) | undefined;
}
