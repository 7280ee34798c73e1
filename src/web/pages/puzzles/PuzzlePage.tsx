/** One puzzle at its own address, which may be a level of the game. */

import type { ListedPuzzle } from 'virtual:lesson-puzzle-index';
import { useState } from 'react';
import { getHarderGoal } from '#/course/puzzles/harder-goal';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import { Link, useHash, useSearch } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { Notice } from '#/web/ui';
import { AssignmentLink } from '../course/AssignmentLink';
import { GameFrame } from './GameFrame';
import { NextButton } from './NextButton';
import { findActiveFilter, findNext, hasUnreadableSuffix } from './puzzle-order';
import { SavedPuzzle } from './SavedPuzzle';
import { useRemovedGoalNotice } from './use-goal-selection';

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
  const filter = findActiveFilter(listed, search);
  const next = findNext(listed, filter);
  const links = (
    <>
      <Link to={`/learn/${listed.lesson}/`}>Lesson</Link>
      <Link to={next.to}>Skip</Link>
    </>
  );
  return (
    <GameFrame current={listed} filter={filter} isResultPending={isResultPending} links={links}>
      {isDamaged && (
        <Notice tone="warning" isAnnounced>
          <p>
            Part of this link is damaged. This puzzle matches the rest, or you can{' '}
            <Link to="/puzzles/">pick another</Link>.
          </p>
        </Notice>
      )}
      <SavedPuzzle
        loaded={loaded}
        hasSlimTimeline={filter === undefined}
        onPendingChange={setIsResultPending}
        next={<NextButton {...next} />}
        renderTitle={(title) => <PageTitle>{title}</PageTitle>}
      />
      <AssignmentLink kind="puzzles" slug={listed.id} replaces={listed.replaces} />
    </GameFrame>
  );
}
