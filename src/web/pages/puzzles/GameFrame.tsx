/** The frame of the pages under `/play/`. Its slim bar replaces the site's header, so that a panel fits a phone. */

import { type ListedPuzzle, levels } from 'virtual:lesson-puzzle-index';
import { type ReactNode, useEffect } from 'react';
import { cacheLesson } from '#/web/pages/lesson/lesson-download';
import { emptyProgress, getPuzzleMark, useAllProgress } from '#/web/progress';
import { formatMarkedName, MarkIcon } from '#/web/progress/MarkIcon';
import { ProgressWarning } from '#/web/progress/ProgressWarning';
import { Link } from '#/web/router';
import { Logo } from '#/web/ui';
import styles from './GameFrame.module.css';
import { GAME_TITLE, getPuzzlePath, listLessonPuzzles } from './puzzle-order';

interface Props {
  /** The puzzle on the page. If it is no level of the game, the dots are the puzzles of its lesson. */
  current?: ListedPuzzle;
  /** Hides the current puzzle's mark, which would give the result away while a trial plays. */
  isResultPending?: boolean;
  /** At the end of the bar. */
  links: ReactNode;
  children: ReactNode;
}

export function GameFrame({ current, isResultPending, links, children }: Props) {
  const progress = useAllProgress() ?? emptyProgress;
  const isGame = !current || levels.includes(current);
  const series = isGame ? levels : listLessonPuzzles(current.lesson);
  useEffect(() => {
    for (const slug of new Set(isGame ? levels.map(({ lesson }) => lesson) : [current.lesson]))
      cacheLesson(slug);
  }, [isGame, current]);
  return (
    <div className={styles.frame}>
      <nav aria-label="Game" className={styles.bar}>
        <div className={styles.start}>
          <Link to="/" aria-label="Faultline: home">
            <Logo />
          </Link>
          {isGame ? (
            <Link to="/play/" className={styles.name}>
              {GAME_TITLE}
            </Link>
          ) : (
            <Link to="/puzzles/">All puzzles</Link>
          )}
        </div>
        <ol className={styles.dots}>
          {series.map((puzzle, i) => {
            const mark = isResultPending && puzzle === current ? 'open' : getPuzzleMark(progress, puzzle);
            return (
              <li key={puzzle.id}>
                <Link
                  to={getPuzzlePath(puzzle)}
                  title={puzzle.title}
                  aria-label={formatMarkedName(`Level ${i + 1}: ${puzzle.title}`, mark)}
                  aria-current={puzzle === current ? 'page' : undefined}
                >
                  <MarkIcon mark={mark} />
                </Link>
              </li>
            );
          })}
        </ol>
        <div className={styles.links}>{links}</div>
      </nav>
      <noscript>
        <p>The puzzles need JavaScript. You can read the lessons without it.</p>
      </noscript>
      <ProgressWarning isLive isDismissible />
      {children}
    </div>
  );
}
