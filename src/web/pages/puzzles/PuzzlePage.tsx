/** One puzzle at its own address. */

import type { ListedPuzzle } from 'virtual:lesson-puzzle-index';
import { useEffect, useState } from 'react';
import { getHarderGoal } from '#/course/puzzles/harder-goal';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import { emptyProgress, getPuzzleMark, useAllProgress } from '#/web/progress';
import { formatMarkedName } from '#/web/progress/MarkIcon';
import { Link, useHash, useSearch } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { Notice } from '#/web/ui';
import { AssignmentLink } from '../course/AssignmentLink';
import { cacheLesson } from '../lesson/lesson-download';
import { NextButton } from './NextButton';
import { findPlace } from './puzzle-list';
import { hasUnreadableSuffix } from './puzzle-order';
import { SavedPuzzle } from './SavedPuzzle';
import { SlimFrame } from './SlimFrame';
import { useRemovedGoalNotice } from './use-goal-selection';

/** The bar shows the group of this many puzzles that has the current one. */
const DOT_COUNT = 3;

interface Props {
  listed: ListedPuzzle;
  loaded: LoadedPuzzle;
  /** True if the address only resembles this puzzle's. */
  isGuess: boolean;
}

export function PuzzlePage({ listed, loaded, isGuess }: Props) {
  const search = useSearch();
  const isDamaged = hasUnreadableSuffix(search, useHash()) || isGuess;
  useRemovedGoalNotice([getHarderGoal(loaded.puzzle)?.id]);
  const [isResultPending, setIsResultPending] = useState(false);
  const { list, index, next, listPath } = findPlace(listed.id);
  // Only a brief's button has a row of its own, with room for the word.
  const prefix = listed.kind === 'brief' && list[index + 1] ? 'Next: ' : '';
  useEffect(() => cacheLesson(listed.lesson), [listed]);
  const progress = useAllProgress() ?? emptyProgress;
  const firstDot = index - (index % DOT_COUNT);
  const dots = list.slice(firstDot, firstDot + DOT_COUNT).map((puzzle) => {
    const isCurrent = puzzle.id === listed.id;
    // The mark would give the result away while a trial plays.
    const mark = isResultPending && isCurrent ? 'open' : getPuzzleMark(progress, puzzle);
    return {
      to: puzzle.path,
      label: formatMarkedName(puzzle.title, mark),
      mark,
      isCurrent,
    };
  });
  const links = (
    <>
      <Link to={`/learn/${listed.lesson}/`}>Lesson</Link>
      <Link to={next.to}>Skip</Link>
    </>
  );
  return (
    <SlimFrame label="Puzzles" title={<Link to={listPath}>Practice</Link>} dots={dots} links={links}>
      {isDamaged && (
        <Notice tone="warning" isAnnounced>
          <p>
            Part of this link is damaged. This puzzle matches the rest, or you can{' '}
            <Link to="/practice/#puzzles">pick another</Link>.
          </p>
        </Notice>
      )}
      <SavedPuzzle
        loaded={loaded}
        onPendingChange={setIsResultPending}
        next={<NextButton to={next.to} label={prefix + next.label} />}
        renderTitle={(title) => <PageTitle>{title}</PageTitle>}
      />
      <AssignmentLink kind="puzzles" slug={listed.id} />
    </SlimFrame>
  );
}
