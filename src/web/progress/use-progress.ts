/**
 * React hooks for the learner's progress. They return empty progress during prerendering and hydration, and
 * stored progress right after.
 */

import { useEffect, useState, useSyncExternalStore } from 'react';
import type { SavedPlay } from '#/course/puzzles/solution';
import { getEntryKey } from '#/web/ui/browser-history-entry';
import { createSafeStorage } from '#/web/ui/safe-storage';
import type { Setting } from './choices';
import { hasWorkToKeep } from './persistent-storage';
import {
  getLessonProgress,
  getLessonStatus,
  getPuzzleProgress,
  hasStartedCourse,
  type LessonProgress,
  type LessonStatus,
  type Progress,
} from './progress';
import { createProgressStore, initialState, type ProgressState, type ProgressStore } from './progress-store';
import type { PuzzleProgress } from './puzzle-progress';
import { hasRemovedWork } from './removed-work';
import type { StorageStatus } from './storage-status';

let instance: ProgressStore | null = null;
/** The history entry that was open during the last deletion. */
let deletionEntryKey: string | null = null;

/** Returns the page's progress store, creating it on first use. */
export function getProgressStore(): ProgressStore {
  if (instance === null) {
    instance = createProgressStore(
      createSafeStorage(() => window.localStorage),
      createSafeStorage(() => window.sessionStorage),
    );
    instance.listen(window);
    instance.store.subscribe((state, previous) => {
      if (state.deletionCount === previous.deletionCount) return;
      deletionEntryKey = getEntryKey();
      dispatchEvent(new Event('faultline:deleted'));
    });
  }
  return instance;
}

/** Calls `save` once progress has loaded, unless the page is only being mounted again after a deletion. */
export async function saveVisit(save: (progress: Progress) => void): Promise<void> {
  const { ready, store } = getProgressStore();
  await ready;
  if (getEntryKey() !== deletionEntryKey) save(store.getState().progress);
}

/** Saves the play of a harder goal, a playground or the tour, which earns no credit. */
export const saveUngradedPlay = (key: string, play: SavedPlay): void =>
  getProgressStore().savePlay(key, play, { isWin: () => false, isUnaided: () => true });

const subscribe = (listener: () => void) => getProgressStore().store.subscribe(listener);

function useProgress<T>(selector: (state: ProgressState) => T): T {
  return useSyncExternalStore(
    subscribe,
    () => selector(getProgressStore().store.getState()),
    () => selector(initialState),
  );
}

export function useLessonProgress(slug: string): LessonProgress {
  return useProgress((state) => getLessonProgress(state.progress, slug));
}

export function useLessonStatus(slug: string): LessonStatus {
  return useProgress((state) => getLessonStatus(getLessonProgress(state.progress, slug)));
}

export function usePuzzleProgress(id: string): PuzzleProgress {
  return useProgress((state) => getPuzzleProgress(state.progress, id));
}

/** Returns how many hints an unanswered question of a review or of the final test has had. */
export function useOpenHints(key: string): number {
  return useProgress((state) => state.progress.openHints[key]?.count ?? 0);
}

/** Returns undefined until the learner has chosen a value. */
export function useSetting(setting: Setting): string | undefined {
  return useProgress((state) => state.progress.settings[setting]?.value);
}

export function useDeletionCount(): number {
  return useProgress((state) => state.deletionCount);
}

/** Returns a storage problem to show to the learner, or null. */
export function useProgressWarning(): string | null {
  return useProgress((state) => state.warning);
}

export function useProgressNotice(): string | null {
  return useProgress((state) => state.notice);
}

export function useHasRemovedWork(): boolean {
  return useProgress((state) => hasRemovedWork(state.progress));
}

export function useHasWorkToKeep(): boolean {
  return useProgress((state) => hasWorkToKeep(state.progress));
}

export function useStorageStatus(): StorageStatus {
  return useProgress((state) => state.storageStatus);
}

/** Returns the learner's runs by scenario name, oldest first. */
export function useSavedRuns(): Progress['runs'] {
  return useProgress((state) => state.progress.runs);
}

/** Returns all progress, or null while it loads, so that returning learners aren't mistaken for new ones. */
export function useAllProgress(): Progress | null {
  const [isLoaded, setIsLoaded] = useState(false);
  useEffect(() => {
    let isMounted = true;
    void getProgressStore().ready.then(() => isMounted && setIsLoaded(true));
    return () => {
      isMounted = false;
    };
  }, []);
  const progress = useProgress((state) => state.progress);
  return isLoaded ? progress : null;
}

/** Returns whether any lesson was started, or null while progress loads. */
export function useHasStartedCourse(): boolean | null {
  const progress = useAllProgress();
  return progress && hasStartedCourse(progress);
}

/**
 * Returns a React key that changes when a lesson is started again in any tab. Restarts from
 * earlier visits don't change it, so that loading progress remounts nothing.
 */
export function useRestartKey(slug: string): number {
  const [key, setKey] = useState(0);
  useEffect(() => {
    const { ready, store } = getProgressStore();
    const getCount = ({ progress }: ProgressState) => getLessonProgress(progress, slug).restarts;
    const subscription = ready.then(() =>
      store.subscribe((state, previous) => {
        if (getCount(state) > getCount(previous)) setKey((value) => value + 1);
      }),
    );
    return () => void subscription.then((unsubscribe) => unsubscribe());
  }, [slug]);
  return key;
}
