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
import { getListPath, listPuzzles, type PuzzleFilter } from './puzzle-filter';
import {
  ENDING_PATH,
  findChapterIndex,
  formatChapter,
  GAME_TITLE,
  getPuzzlePath,
  listChapterLevels,
} from './puzzle-order';

/** As many as a chapter has levels. A longer list shows the group that has the current puzzle. */
const LIST_DOT_COUNT = 3;

interface Props {
  /** The puzzle on the page. */
  current?: ListedPuzzle;
  /** The chapter whose levels are the dots. Defaults to that of `current`. */
  chapterIndex?: number;
  /** The list that the page belongs to. Without it, the page is part of the game. */
  filter?: PuzzleFilter | undefined;
  /** Hides the current puzzle's mark, which would give the result away while a trial plays. */
  isResultPending?: boolean;
  /** At the end of the bar. */
  links: ReactNode;
  children: ReactNode;
}

export function GameFrame({
  current,
  filter,
  chapterIndex = current && !filter ? findChapterIndex(current.id) : -1,
  isResultPending,
  links,
  children,
}: Props) {
  const progress = useAllProgress() ?? emptyProgress;
  const chapter = chapters[chapterIndex];
  const isGame = !filter;
  const list = isGame ? levels : listPuzzles(filter);
  const position = current ? list.indexOf(current) : 0;
  const firstDot = position - (position % LIST_DOT_COUNT);
  const series = isGame ? listChapterLevels(chapterIndex) : list.slice(firstDot, firstDot + LIST_DOT_COUNT);
  useEffect(() => {
    if (isGame) for (const slug of new Set(levels.map(({ lesson }) => lesson))) cacheLesson(slug);
    else if (current) cacheLesson(current.lesson);
  }, [isGame, current]);
  return (
    <div className={styles.frame}>
      <nav aria-label="Game" className={styles.bar}>
        <div className={styles.start}>
          <Link to="/" className={styles.home} aria-label="Faultline: home">
            <Logo />
          </Link>
          {chapter ? (
            <Link to={ENDING_PATH} title="All chapters">
              <span className={styles.longName}>{formatChapter(chapterIndex)}</span>
              <span className={styles.shortName}>{chapter.title}</span>
            </Link>
          ) : (
            <Link to={isGame ? '/play/' : getListPath(filter)}>{isGame ? GAME_TITLE : 'Puzzles'}</Link>
          )}
        </div>
        <ol className={styles.dots}>
          {series.map((puzzle) => {
            const mark = isResultPending && puzzle === current ? 'open' : getPuzzleMark(progress, puzzle);
            return (
              <li key={puzzle.id}>
                <Link
                  to={getPuzzlePath(puzzle, filter)}
                  title={puzzle.title}
                  aria-label={formatMarkedName(`Level ${list.indexOf(puzzle) + 1}: ${puzzle.title}`, mark)}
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
      <ProgressWarning isAnnounced isDismissible />
      {children}
    </div>
  );
}
