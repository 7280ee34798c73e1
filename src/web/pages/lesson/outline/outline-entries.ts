/** The entries of a lesson's outline, their ticks, and the time that they take. */

import type { ReactNode } from 'react';
import { MINUTES_PER_QUESTION } from '#/course/list-questions';
import { hasWonPlayground } from '#/course/puzzles/playground-keys';
import { emptyProgress, getPuzzleProgress } from '#/web/progress/progress';
import { useAllProgress } from '#/web/progress/use-progress';
import { useLesson } from '../LessonContext';
import type { LessonMinutes } from '../lesson-module';
import { isPuzzleDone } from '../lesson-tasks';
import { useIsQuizDone } from '../quiz/use-standings';
import type { ReadingPosition } from './use-reading-position';

export interface OutlineLink {
  /** The HTML id of a heading, or of the section's frame if it has one. */
  readonly anchor: string;
  readonly title: ReactNode;
}

/** A section of the page. A puzzle's `title` is its problem, and its `conclusion` gives the answer away. */
export type OutlineEntry = OutlineLink &
  (
    | { readonly kind: 'puzzle'; readonly id: string; readonly conclusion: OutlineLink | undefined }
    | { readonly kind: 'text' | 'playground' | 'quiz' }
  );

/** A section that is only read has nothing to tick. */
export type EntryStatus = 'text' | 'open' | 'done';

export function useEntryStatuses(entries: readonly OutlineEntry[]): EntryStatus[] {
  const lesson = useLesson();
  const isQuizDone = useIsQuizDone(lesson.slug, lesson.data.quiz);
  const progress = useAllProgress() ?? emptyProgress;
  const isWon = (key: string) => Boolean(getPuzzleProgress(progress, key).best);
  const toStatus = (isDone: boolean) => (isDone ? 'done' : 'open');
  function getStatus(entry: OutlineEntry): EntryStatus {
    switch (entry.kind) {
      case 'text':
        return 'text';
      case 'puzzle':
        return toStatus(
          lesson.puzzles.some(
            ({ puzzle }) => puzzle.id === entry.id && isPuzzleDone(progress, lesson.slug, puzzle),
          ),
        );
      case 'playground':
        return toStatus(
          hasWonPlayground(
            lesson.slug,
            lesson.puzzles.map(({ puzzle }) => puzzle.id),
            Object.keys(progress.puzzles).filter(isWon),
          ),
        );
      case 'quiz':
        return toStatus(isQuizDone);
    }
  }
  return entries.map(getStatus);
}

/**
 * Counts only what lies ahead: its text, an equal share for each open puzzle, and the open questions.
 * @param openQuestions For each question of the quiz, whether it waits for an answer.
 */
export function estimateMinutesLeft(
  { reading, practice }: LessonMinutes,
  { index, pathShare }: Pick<ReadingPosition, 'index' | 'pathShare'>,
  entries: readonly { readonly kind: OutlineEntry['kind']; readonly status: EntryStatus | undefined }[],
  openQuestions: readonly boolean[],
): number {
  const puzzleMinutes = practice - openQuestions.length * MINUTES_PER_QUESTION;
  const puzzleCount = entries.filter(({ kind }) => kind === 'puzzle').length;
  const openCount = entries
    .slice(index)
    .filter(({ kind, status }) => kind === 'puzzle' && status === 'open').length;
  const quizMinutes = openQuestions.filter(Boolean).length * MINUTES_PER_QUESTION;
  return Math.max(
    1,
    Math.round(reading * (1 - pathShare) + (puzzleMinutes * openCount) / puzzleCount + quizMinutes),
  );
}
