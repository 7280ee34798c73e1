import { useEffect, useSyncExternalStore } from 'react';
import { addDoneTasks } from '#/web/progress/progress';
import { useLessonProgress } from '#/web/progress/use-progress';
import { useEntrySnapshot, useToast } from '#/web/ui';
import { useLesson, useStory } from '../LessonContext';
import { takeOpeningSnapshot } from './opening-snapshot';

/** Runs the tasks of the lesson's opening. Saves their ticks, and keeps the active task and the stage across Back and reload. */
export function useTasks() {
  const { introPlayer: player, taskRunner: runner } = useStory();
  const { slug, updateProgress } = useLesson();
  useEffect(() => runner.watch(), [runner]);

  const toast = useToast();
  const stored = useEntrySnapshot<unknown>(() => takeOpeningSnapshot(player, runner));
  useEffect(() => {
    if (stored === undefined) return;
    void import('./restore-opening').then(
      ({ restoreOpening }) => {
        // Links within the page have history entries of their own, and going back to one must not undo anything.
        if (takeOpeningSnapshot(player, runner) !== null || restoreOpening(player, runner, stored)) return;
        toast({ text: 'Your last try no longer fits this lesson, so the figure starts again.' });
      },
      // Offline, the figure still works from its start.
      () => {},
    );
  }, [player, runner, stored, toast]);

  const { subscribe, getState } = runner.store;
  const state = useSyncExternalStore(subscribe, getState, getState);
  const { active, status } = state;
  useEffect(() => {
    if (status === 'answered' && active > 0) updateProgress((lesson) => addDoneTasks(lesson, [active]));
  }, [active, status, updateProgress]);
  const { isStoryFinished, doneTasks } = useLessonProgress(slug);
  return { ...state, runner, done: isStoryFinished ? [0, ...doneTasks] : doneTasks };
}
