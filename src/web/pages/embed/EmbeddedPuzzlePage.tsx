/** One puzzle, for embedding in an iframe. The fragment is its id. It saves nothing. */

import { puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lessons';
import { useEffect, useState } from 'react';
import { findCurrent } from '#/course/grading/successors';
import { getHarderGoal } from '#/course/puzzles/harder-goal';
import type { LoadedPuzzle } from '#/course/puzzles/solution';
import { loadPuzzle } from '#/web/pages/puzzles/load-puzzles';
import { UnsavedPuzzle } from '#/web/pages/puzzles/UnsavedPuzzle';
import { useRemovedGoalNotice } from '#/web/pages/puzzles/use-goal-selection';
import { usePuzzleTools } from '#/web/pages/puzzles/use-puzzle-tools';
import { Link, useHash } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { Notice, Status } from '#/web/ui';
import styles from './Embed.module.css';

function EmbeddedPuzzle({ loaded }: { loaded: LoadedPuzzle }) {
  const { presentation, ...tools } = usePuzzleTools(loaded, { isEmbedded: true });
  useRemovedGoalNotice([getHarderGoal(loaded.puzzle)?.id]);
  return (
    <>
      <UnsavedPuzzle loaded={loaded} {...tools} renderTitle={(title) => <PageTitle>{title}</PageTitle>} />
      {presentation}
    </>
  );
}

export function EmbeddedPuzzlePage() {
  const hash = useHash();
  const [loaded, setLoaded] = useState<LoadedPuzzle | 'loading' | 'missing' | 'failed'>('loading');
  const listed = findCurrent(puzzles, hash.slice(1));
  const lesson = lessons.find(({ slug }) => slug === listed?.lesson);
  useEffect(() => {
    // The first render has no fragment yet.
    if (hash !== location.hash) return;
    let isCurrent = true;
    setLoaded('loading');
    Promise.resolve(listed && loadPuzzle(listed)).then(
      (puzzle) => isCurrent && setLoaded(puzzle ?? 'missing'),
      () => isCurrent && setLoaded('failed'),
    );
    return () => {
      isCurrent = false;
    };
  }, [hash, listed]);
  return (
    <div className={styles.puzzle}>
      {typeof loaded === 'object' ? (
        <EmbeddedPuzzle key={loaded.puzzle.id} loaded={loaded} />
      ) : (
        <PageTitle className="visually-hidden">A puzzle</PageTitle>
      )}
      {loaded === 'loading' && <Status>Loading the puzzle…</Status>}
      {loaded === 'failed' && (
        <Notice tone="error">The puzzle didn’t load. Check your connection, and reload the page.</Notice>
      )}
      {loaded === 'missing' && (
        <Notice tone="warning">
          This puzzle is not in the course. Pick another, and copy its embed code.
        </Notice>
      )}
      <p className={styles.credit}>
        <Link to={lesson ? `/learn/${lesson.slug}/` : '/practice/#puzzles'} target="_blank">
          {lesson ? `From the lesson “${lesson.term}” on Faultline` : 'Faultline’s puzzles'}
        </Link>
      </p>
    </div>
  );
}
