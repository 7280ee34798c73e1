/** The frame of the pages under `/play/`. Its slim bar replaces the site's header, so that a panel fits a phone. */

import { chapters, type ListedPuzzle, levels } from 'virtual:lesson-puzzle-index';
import { type ReactNode, useEffect } from 'react';
import { cacheLesson } from '#/web/pages/lesson/lesson-download';
import { emptyProgress, getPuzzleMark, useAllProgress } from '#/web/progress';
import { formatMarkedName, MarkIcon } from '#/web/progress/MarkIcon';
import { ProgressWarning } from '#/web/progress/ProgressWarning';
import { Link } from '#/web/router';
import { Logo } from '#/web/ui';
import styles from './GameFrame.module.css';
import {
  ENDING_PATH,
  findChapterIndex,
  formatChapter,
  GAME_TITLE,
  getPuzzlePath,
  listChapterLevels,
  listLessonPuzzles,
} from './puzzle-order';

interface Props {
  /** The puzzle on the page. If it is no level of the game, the dots are the puzzles of its lesson. */
  current?: ListedPuzzle;
  /** The chapter whose levels are the dots. Defaults to that of `current`. */
  chapterIndex?: number;
  /** False for a page outside the game, whose bar leads to all puzzles. */
  isGame?: boolean;
  /** Hides the current puzzle's mark, which would give the result away while a trial plays. */
  isResultPending?: boolean;
  /** At the end of the bar. */
  links: ReactNode;
  children: ReactNode;
}

export function GameFrame({
  current,
  chapterIndex = current ? findChapterIndex(current.id) : -1,
  isGame = !current || levels.includes(current),
  isResultPending,
  links,
  children,
}: Props) {
  const progress = useAllProgress() ?? emptyProgress;
  const chapter = chapters[chapterIndex];
  const series = isGame || !current ? listChapterLevels(chapterIndex) : listLessonPuzzles(current.lesson);
  useEffect(() => {
    if (isGame) for (const slug of new Set(levels.map(({ lesson }) => lesson))) cacheLesson(slug);
    else if (current) cacheLesson(current.lesson);
  }, [isGame, current]);
  return (
    <div className={styles.frame}>
      <nav aria-label="Game" className={styles.bar}>
        <div className={styles.start}>
          <Link to="/" aria-label="Faultline: home">
            <Logo />
          </Link>
          {chapter ? (
            <Link to={ENDING_PATH} title="All chapters">
              <span className={styles.longName}>{formatChapter(chapterIndex)}</span>
              <span className={styles.shortName}>{chapter.title}</span>
            </Link>
          ) : (
            <Link to={isGame ? '/play/' : '/puzzles/'}>{isGame ? GAME_TITLE : 'All puzzles'}</Link>
          )}
        </div>
        <ol className={styles.dots}>
          {series.map((puzzle) => {
            const mark = isResultPending && puzzle === current ? 'open' : getPuzzleMark(progress, puzzle);
            return (
              <li key={puzzle.id}>
                <Link
                  to={getPuzzlePath(puzzle)}
                  title={puzzle.title}
                  aria-label={formatMarkedName(
                    `Level ${(isGame ? levels : series).indexOf(puzzle) + 1}: ${puzzle.title}`,
                    mark,
                  )}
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
