import { useEffect, useState, useSyncExternalStore } from 'react';
import type { Task } from '#/course/schema/lesson';
import type { Player } from '#/web/player';
import { useEntrySnapshot, useToast } from '#/web/ui';
import { takeOpeningSnapshot } from './opening-snapshot';
import { TaskRunner } from './task-runner';

/** Runs the tasks of an opening, and keeps them and the stage across Back and reload. */
export function useTasks(player: Player, tasks: readonly Task[]) {
  const [runner] = useState(() => new TaskRunner(player, tasks));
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
  return { runner, ...useSyncExternalStore(subscribe, getState, getState) };
}
