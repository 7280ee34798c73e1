/**
 * The learner's progress in components. While a page is prerendered, and in the first render that takes it over,
 * nothing has been done yet; what was kept follows right after.
 */

import { useEffect, useState, useSyncExternalStore } from 'react';
import { cupboardOn } from '#/storage/cupboard';
import { type LessonProgress, type Mark, markOf, nothing, type Progress, progressOf } from './progress';
import { createProgressStore, type ProgressState, type ProgressStore } from './progress-store';
import { hasBegun } from './standing';
import { allWell, type Keeping } from './troubles';

let opened: ProgressStore | null = null;

/** The one store of this page, opened when it is first asked for. */
export function learnersProgress(): ProgressStore {
  if (opened === null) {
    opened = createProgressStore(cupboardOn(() => window.localStorage));
    opened.listen(window);
  }
  return opened;
}

const atFirst: ProgressState = { progress: nothing, keeping: allWell, trouble: null, remark: null };

const subscribe = (hear: () => void) => learnersProgress().store.subscribe(hear);

function useProgress<T>(pick: (state: ProgressState) => T): T {
  return useSyncExternalStore(
    subscribe,
    () => pick(learnersProgress().store.getState()),
    () => pick(atFirst),
  );
}

export function useLessonProgress(slug: string): LessonProgress {
  return useProgress((state) => progressOf(state.progress, slug));
}

/** For the course map: whether a lesson is new, started or done. */
export function useLessonMark(slug: string): Mark {
  return useProgress((state) => markOf(progressOf(state.progress, slug)));
}

/** What a learner should know about how their progress is kept; null when all is well. */
export function useProgressTrouble(): string | null {
  return useProgress((state) => state.trouble);
}

export function useProgressRemark(): string | null {
  return useProgress((state) => state.remark);
}

/** How progress is kept just now: what could not be read, what has no room. */
export function useKeeping(): Keeping {
  return useProgress((state) => state.keeping);
}

/** The way through the course that "next" follows; null where none was chosen. */
export function useRoute(): string | null {
  return useProgress((state) => state.progress.route.name);
}

/** The learner's runs by scenario, oldest first, whether they were made in a lesson or in the lab. */
export function useKeptRuns(): Progress['runs'] {
  return useProgress((state) => state.progress.runs);
}

/** All that is kept; null until it has been read, so that nobody is taken for new who is not. */
export function useAllProgress(): Progress | null {
  const [read, setRead] = useState(false);
  useEffect(() => {
    let here = true;
    void learnersProgress().ready.then(() => here && setRead(true));
    return () => {
      here = false;
    };
  }, []);
  const progress = useProgress((state) => state.progress);
  return read ? progress : null;
}

/** Whether a lesson has been begun; null until that is known. */
export function useBegun(): boolean | null {
  const all = useAllProgress();
  return all && hasBegun(all);
}
