/** The list of all puzzles, by lesson. */
import { levels, puzzles } from 'virtual:lesson-puzzle-index';
import { lessons } from 'virtual:lessons';
import { getLessonDrawing, Thumbnail } from '#/web/pages/course/Thumbnail';
import { emptyProgress, getPuzzleProgress, useAllProgress } from '#/web/progress';
import { Link } from '#/web/router';
import { PageHeader } from '#/web/router/PageHeader';
import { Notice } from '#/web/ui';
import { PuzzleLink } from './PuzzleLink';
import styles from './PuzzlesPage.module.css';
import { listLessonPuzzles } from './puzzle-order';

/** @param isFallback True if the list stands in for a puzzle that doesn't exist. */
export function PuzzlesPage({ isFallback = false }: { isFallback?: boolean }) {
  const progress = useAllProgress() ?? emptyProgress;
  const getBest = (id: string) => getPuzzleProgress(progress, id).best;
  const solvedCount = puzzles.filter(({ id }) => getBest(id)).length;
  return (
    <>
      {isFallback && (
        <Notice tone="warning" title="There is no puzzle at this address">
          The link may be cut short or misspelt. All puzzles are listed here.
        </Notice>
      )}
      <PageHeader title="Puzzles" status={`${solvedCount} of ${puzzles.length} solved`}>
        Break a system, or defend it against the lab. New here? Start with{' '}
        <Link to="/play/">{`the game of ${levels.length} levels`}</Link>.
      </PageHeader>
      <div className={styles.lessons}>
        {lessons
          .filter(({ slug }) => listLessonPuzzles(slug).length > 0)
          .map(({ slug, term }) => (
            <section key={slug}>
              <h2>
                <Thumbnail drawing={getLessonDrawing(slug)} />
                <Link to={`/learn/${slug}/`}>{term}</Link>
              </h2>
              <ul>
                {listLessonPuzzles(slug).map((puzzle) => (
                  <li key={puzzle.id}>
                    <PuzzleLink puzzle={puzzle} best={getBest(puzzle.id)} />
                  </li>
                ))}
              </ul>
            </section>
          ))}
      </div>
    </>
  );
}
