/** The game's chapters and results: what the learner broke, what it is called, and where to go on. */
import { chapters, levels, puzzles } from 'virtual:lesson-puzzle-index';
import { coreLessons } from '#/web/pages/course/course-outline';
import {
  emptyProgress,
  getProgressStore,
  getPuzzleMark,
  getPuzzleProgress,
  useAllProgress,
} from '#/web/progress';
import { ShareButton } from '#/web/puzzle/frame/ShareButton';
import { hrefTo, Link, useRouteContext } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { ArrowRightIcon, ButtonLink } from '#/web/ui';
import styles from './EndingPage.module.css';
import { GameFrame } from './GameFrame';
import { PuzzleCard } from './PuzzleCard';
import { PuzzleLink } from './PuzzleLink';
import { formatChapter, GAME_TITLE } from './puzzle-order';
import { suggestPuzzles } from './suggest-puzzles';

const SUGGESTION_COUNT = 3;

export function EndingPage() {
  const { path } = useRouteContext();
  const progress = useAllProgress() ?? emptyProgress;
  const results = levels.map((level) => ({
    level,
    mark: getPuzzleMark(progress, level),
    best: getPuzzleProgress(progress, level.id).best,
  }));
  const solvedCount = results.filter(({ mark }) => mark !== 'open').length;
  const unaidedCount = results.filter(({ mark }) => mark === 'unaided').length;
  const tally = `${solvedCount} of ${levels.length} levels, ${unaidedCount} unaided`;
  const suggestions = suggestPuzzles(progress)
    .filter((puzzle) => !levels.includes(puzzle))
    .slice(0, SUGGESTION_COUNT);
  const advice =
    unaidedCount < solvedCount
      ? 'The others have a bookmark. Solve them on another day to earn their ticks.'
      : 'Real networks make your moves by accident. The course shows how to survive them.';
  return (
    <GameFrame links={<Link to="/course/">Course</Link>}>
      <div className={styles.ending}>
        <div className={styles.summary}>
          <PageTitle>{solvedCount > 0 ? 'You were the network' : 'Nothing is broken yet'}</PageTitle>
          <p className={styles.score}>{`You solved ${tally}.`}</p>
          <p>{solvedCount > 0 ? advice : 'Pick any level. Each win reveals what engineers call it.'}</p>
        </div>
        <ol className={styles.results} aria-label="Your results">
          {chapters.map((chapter, i) => (
            <li key={chapter.title}>
              <div className={styles.chapter}>
                <h2>{formatChapter(i)}</h2>
                <Link to={`/play/${chapter.ending}/`} aria-label={`Ending of chapter ${i + 1}`}>
                  Ending
                </Link>
              </div>
              {results
                .filter(({ level }) => chapter.levels.includes(level.id))
                .map(({ level, mark, best }) => (
                  <PuzzleLink key={level.id} puzzle={level} mark={mark} best={best} concept={level.concept} />
                ))}
            </li>
          ))}
        </ol>
        <div className={styles.actions}>
          {suggestions.length > 0 && <h2>What will you break next?</h2>}
          {suggestions.map((puzzle) => (
            <PuzzleCard key={puzzle.id} puzzle={puzzle} />
          ))}
          <ButtonLink isLarge variant="primary" href={hrefTo(path, `/learn/${coreLessons[0]?.slug}/`)}>
            Start the course <ArrowRightIcon size={18} />
          </ButtonLink>
          <div className={styles.more}>
            <ButtonLink
              variant="quiet"
              href={hrefTo(path, '/puzzles/')}
            >{`All ${puzzles.length} puzzles`}</ButtonLink>
            {solvedCount > 0 && (
              <>
                <ButtonLink
                  variant="quiet"
                  href={hrefTo(path, '/play/')}
                  onClick={() => getProgressStore().restartPuzzles(levels.map(({ id }) => id))}
                >
                  Play again
                </ButtonLink>
                <ShareButton
                  dare={`Can you rob a bank just by delaying messages? In “${GAME_TITLE}” I solved ${tally}. Your turn:`}
                  getUrl={() => new URL(hrefTo(path, '/play/'), location.href).href}
                />
              </>
            )}
          </div>
        </div>
      </div>
    </GameFrame>
  );
}
