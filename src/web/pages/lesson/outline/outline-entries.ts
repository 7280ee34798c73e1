/** The entries of a lesson's outline, their ticks, and the time that they take. */

import type { ReactNode } from 'react';
import { hasWonPlayground } from '#/course/puzzles/playground-keys';
import { hasWonSandbox } from '#/course/puzzles/sandbox-keys';
import { getPuzzleProgress } from '#/web/progress/progress';
import { useAllProgress, useLessonProgress } from '#/web/progress/use-progress';
import { useLesson } from '../LessonContext';
import type { LessonMinutes } from '../lesson-module';
import { useLessonTasks } from '../quiz/use-lesson-tasks';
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
    | { readonly kind: 'text' | 'playground' | 'sandbox' | 'quiz' }
  );

/** A section that is only read has nothing to tick. */
export type EntryStatus = 'text' | 'open' | 'done';

export function useEntryStatuses(entries: readonly OutlineEntry[]): EntryStatus[] {
  const lesson = useLesson();
  const tasks = useLessonTasks(lesson.slug, lesson);
  // A finished lesson keeps its ticks, also if it has gained a puzzle since.
  const left = useLessonProgress(lesson.slug).isDone ? [] : tasks.filter(({ isLeftToDo }) => isLeftToDo);
  const progress = useAllProgress();
  const isWon = (key: string) => Boolean(progress && getPuzzleProgress(progress, key).best);
  const toStatus = (isDone: boolean) => (isDone ? 'done' : 'open');
  function getStatus(entry: OutlineEntry): EntryStatus {
    switch (entry.kind) {
      case 'text':
        return 'text';
      case 'puzzle':
        return toStatus(!left.some(({ kind, id }) => kind === 'puzzle' && id === entry.id));
      case 'playground':
        return toStatus(
          hasWonPlayground(
            lesson.slug,
            lesson.puzzles.map(({ puzzle }) => puzzle.id),
            Object.keys(progress?.puzzles ?? {}).filter(isWon),
          ),
        );
      case 'sandbox':
        return toStatus(lesson.sandbox !== null && hasWonSandbox(lesson.sandbox.sandbox, isWon));
      case 'quiz':
        return toStatus(!left.some(({ kind }) => kind === 'question'));
    }
  }
  return entries.map(getStatus);
}

/** Counts only what lies ahead: its text, and an equal share of the practice for each entry that is open. */
export function estimateMinutesLeft(
  { reading, practice }: LessonMinutes,
  { index, pathShare }: ReadingPosition,
  statuses: readonly EntryStatus[],
): number {
  const openCount = statuses.slice(index).filter((status) => status === 'open').length;
  const taskCount = statuses.filter((status) => status !== 'text').length;
  return Math.max(1, Math.round(reading * (1 - pathShare) + (practice * openCount) / taskCount));
}
