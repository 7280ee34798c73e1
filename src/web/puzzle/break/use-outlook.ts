import { useEffect, useMemo, useState } from 'react';
import type { Outlook } from '#/course/puzzles/break';
import type { Play } from '#/course/puzzles/play';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import type { BreakPuzzle } from '#/course/schema/puzzle';

/** The searches in order. Cancelling one would restart the worker, which takes longer than most searches do. */
let queue: Promise<unknown> = Promise.resolve();

/** Derives an outlook from that of an earlier position, or returns null if it takes a search. */
function inferOutlook(
  play: Play,
  solution: readonly string[],
  found: ReadonlyMap<Play, Outlook>,
): Outlook | null {
  const known = found.get(play);
  if (known) return known;
  if (!play.previous) return { type: 'winnable', moves: solution };
  const before = inferOutlook(play.previous, solution, found);
  if (before?.type === 'dead end') return before;
  const isOnTheWay = before?.type === 'winnable' && before.moves[0] === play.moves.at(-1)?.id;
  return isOnTheWay ? { type: 'winnable', moves: before.moves.slice(1) } : null;
}

/** Says whether a play can still be won. Returns null while a worker searches. */
export function useOutlook({ puzzle, solution }: LoadedPuzzle<BreakPuzzle>, play: Play): Outlook | null {
  const [found, setFound] = useState<ReadonlyMap<Play, Outlook>>(new Map());
  const outlook = useMemo(() => inferOutlook(play, solution.moves, found), [play, solution, found]);
  const needsSearch = outlook === null;
  useEffect(() => {
    if (!needsSearch) return;
    let isWanted = true;
    queue = queue.then(async () => {
      if (!isWanted) return;
      const result = await import('./search-outlook')
        .then(({ searchOutlook }) => searchOutlook(puzzle, play.moveIds))
        .catch((): Outlook => ({ type: 'unknown' }));
      setFound((earlier) => new Map(earlier).set(play, result));
    });
    return () => {
      isWanted = false;
    };
  }, [puzzle, play, needsSearch]);
  return outlook;
}
