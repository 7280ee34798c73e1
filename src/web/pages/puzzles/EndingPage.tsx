/** The end of the game: what the learner broke, what it is called, and where to go on. */
import { levels, puzzles } from 'virtual:lesson-puzzle-index';
import { countMoves } from '#/course/puzzles/count-moves';
import { formatCount } from '#/engine/text';
import { coreLessons } from '#/web/pages/course/learning-paths';
import { emptyProgress, getPuzzleMark, getPuzzleProgress, useAllProgress } from '#/web/progress';
import { hrefTo, Link, useRouteContext } from '#/web/router';
import { PageTitle } from '#/web/router/PageTitle';
import { ArrowRightIcon, ButtonLink, CopyButton, LinkIcon } from '#/web/ui';
import styles from './EndingPage.module.css';
import { GameFrame } from './GameFrame';
import { PuzzleLink } from './PuzzleLink';
import { GAME_TITLE } from './puzzle-order';

export function EndingPage() {
  const { path } = useRouteContext();
  const progress = useAllProgress() ?? emptyProgress;
  const results = levels.map((level) => ({
    level,
    mark: getPuzzleMark(progress, level),
    best: getPuzzleProgress(progress, level.id).best,
  }));
  const solvedCount = results.filter(({ mark }) => mark !== 'open').length;
  const scores = results.flatMap(({ level: { par }, best }) =>
    best && par !== null ? { moves: countMoves(best), par } : [],
  );
  const sum = (key: 'moves' | 'par') => scores.reduce((total, score) => total + score[key], 0);
  const tally = `${solvedCount} of ${levels.length} levels`;
  const getShareText = () =>
    `I solved ${tally} of “${GAME_TITLE}”. Your turn: ${new URL(hrefTo(path, '/play/'), location.href)}`;
  return (
    <GameFrame links={<Link to="/course/">Course</Link>}>
      <div className={styles.ending}>
        <div className={styles.summary}>
          <PageTitle>{solvedCount > 0 ? 'You were the network' : 'Nothing is broken yet'}</PageTitle>
          <p className={styles.score}>
            {`You solved ${tally}.`}
            {scores.length > 0 &&
              ` Your attacks took ${formatCount(sum('moves'), 'move')}. The fewest possible is ${sum('par')}.`}
          </p>
          <p>
            {solvedCount > 0
              ? 'You never changed a message. Real networks and servers make your moves by accident, and the course shows how to build systems that survive them.'
              : 'Pick any level. Each win reveals what engineers call it.'}
          </p>
        </div>
        <div className={styles.actions}>
          <ButtonLink isLarge variant="primary" href={hrefTo(path, `/learn/${coreLessons[0]?.slug}/`)}>
            Start the core course <ArrowRightIcon size={18} />
          </ButtonLink>
          <ButtonLink isLarge href={hrefTo(path, '/puzzles/')}>{`All ${puzzles.length} puzzles`}</ButtonLink>
          {solvedCount > 0 && (
            <CopyButton
              variant="quiet"
              icon={<LinkIcon />}
              text={getShareText}
              successMessage="Copied, with a link to the game’s start."
            >
              Share your result
            </CopyButton>
          )}
        </div>
        <ol className={styles.results} aria-label="Your results">
          {results.map(({ level, mark, best }) => (
            <li key={level.id}>
              <PuzzleLink puzzle={level} mark={mark} best={best} concept={level.concept} />
            </li>
          ))}
        </ol>
      </div>
    </GameFrame>
  );
}
