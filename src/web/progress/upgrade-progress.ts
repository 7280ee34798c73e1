/** Converts what earlier releases saved to the present format. */

import { creditAttempt, emptyCredit } from './credit';
import { wasUnaidedInFirstRelease } from './first-release';
import type { LessonProgress, Progress } from './progress';
import type { PuzzleProgress } from './puzzle-progress';
import { getQuestionProgress } from './question-progress';
import { mergeDesigns } from './stored-designs';
import { formatLocalDate } from './timestamps';
import { unpackDesigns } from './unpack-designs';

/** A damaged timestamp must still give a date that can be read back. */
const MAX_DATE_MS = Date.UTC(9999, 0);
const toDate = (ms: number): string => formatLocalDate(Math.min(ms, MAX_DATE_MS));

function upgradeLesson(lesson: LessonProgress): LessonProgress {
  const credits = Object.entries(lesson.firstAnswers).map(([id, { isCorrect, hints }]) => {
    // A restart has cleared `questions`, but not the date on which the lesson was finished.
    const isFinished = isCorrect || getQuestionProgress(lesson, id).isFinished || lesson.finishedOn !== null;
    const attempt = { isFinished, isUnaided: isCorrect && hints === 0 };
    return [id, creditAttempt(emptyCredit, attempt, toDate(lesson.updatedAtMs))];
  });
  return { ...lesson, credits: Object.fromEntries(credits) };
}

function upgradePuzzle(id: string, play: PuzzleProgress): PuzzleProgress {
  const { moves, best, hints, movedAtMs } = play;
  const isFinished = best !== null;
  const isUnaided = wasUnaidedInFirstRelease(id, best, hints);
  return {
    ...play,
    // Starting over after a win used to keep the hints.
    hints: isFinished && moves.length === 0 ? 0 : hints,
    firstAttempt: { hints, isUnaided },
    credit: creditAttempt(emptyCredit, { isFinished, isUnaided }, toDate(movedAtMs)),
  };
}

/** 1.0.0 has no marks. */
const addMarks = (progress: Progress): Progress => ({
  ...progress,
  lessons: Object.fromEntries(
    Object.entries(progress.lessons).map(([slug, lesson]) => [slug, upgradeLesson(lesson)]),
  ),
  puzzles: Object.fromEntries(
    Object.entries(progress.puzzles).map(([id, play]) => [id, upgradePuzzle(id, play)]),
  ),
});

/** 1.2.0 saves designs as an exercise's drafts. They keep their ids, so the edits of a tab that still runs it merge. */
function moveDesigns(progress: Progress): Progress {
  const { 'card-designs': old, ...exercises } = progress.exercises;
  if (!old) return progress;
  const saved = old.drafts.map(({ id, revision, source, updatedAtMs }) => ({
    id,
    revision,
    source,
    updatedAtMs,
  }));
  const deleted = old.removed.map(({ id, revision }) => ({ id, revision, source: null, updatedAtMs: 0 }));
  return { ...progress, exercises, designs: mergeDesigns(progress.designs, [...saved, ...deleted]) };
}

/** @param version The format in which `progress` was saved. */
export function upgradeProgress(progress: Progress, version: number): Progress {
  const upgraded = moveDesigns(version < 6 ? addMarks(progress) : progress);
  return { ...upgraded, designs: unpackDesigns(upgraded.designs) };
}
