import type { ReactNode } from 'react';
import type { LoadedBrief, LoadedPuzzle, SavedPlay } from '#/course/puzzles/solution';
import type { SimulatedPuzzle } from '#/course/schema/puzzle';

export interface PuzzlePanelProps<Kind extends SimulatedPuzzle = SimulatedPuzzle> {
  loaded: LoadedPuzzle<Kind>;
  saved: SavedPlay;
  onChange: (saved: SavedPlay) => void;
  /** For a Break in a test: it has no hints, and can be given up. */
  isExam?: boolean | undefined;
  /** See `usePendingResult`. Must keep its identity between renders. */
  onPendingChange?: ((isResultPending: boolean) => void) | undefined;
  /** The main button after a success, which leads on. */
  next: ReactNode;
  /** Returns the address of the unsolved puzzle. */
  getShareUrl: () => string;
  /** Wraps the title in a heading. Defaults to an `h3`. */
  renderTitle?: ((title: string) => ReactNode) | undefined;
}

export interface BriefPanelProps extends Omit<PuzzlePanelProps, 'loaded' | 'getShareUrl'> {
  loaded: LoadedBrief;
}
