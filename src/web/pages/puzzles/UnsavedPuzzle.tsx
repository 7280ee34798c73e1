import { type ComponentProps, useState } from 'react';
import type { SavedPlay } from '#/course/puzzles/solution';
import { AnyPuzzlePanel } from './AnyPuzzlePanel';

/** A puzzle that always starts unsolved, and neither reads nor changes the learner's progress. */
export function UnsavedPuzzle(props: Omit<ComponentProps<typeof AnyPuzzlePanel>, 'saved' | 'onChange'>) {
  const [play, setPlay] = useState<SavedPlay>({ moves: [], hints: 0, best: null });
  return <AnyPuzzlePanel {...props} saved={play} onChange={setPlay} />;
}
