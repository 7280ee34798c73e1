/**
 * The learner's progress while the page is open. It is read once, written at each change, and put together with what
 * other tabs have written before anything is written over that. Every trouble is a sentence somebody can read.
 */

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Cupboard } from '#/storage/cupboard';
import type { Checklist } from '../checklist/checklist-state';
import type { KeptRun } from '../questions/answer';
import { Keeper, type LoadReader, type Reader } from './keeper';
import { fitting, MOST_RUNS } from './limits';
import { broughtIn, merge } from './merge';
import { withRun } from './own-runs';
import { KEY, OLD_KEY } from './places';
import { type LessonProgress, nothing, own, type Progress, progressOf } from './progress';
import type { Read } from './reading';
import { allWell, type Keeping, troubleOf } from './troubles';

export interface ProgressState {
  readonly progress: Progress;
  readonly keeping: Keeping;
  /** What a learner should know about how their progress is kept, or null. */
  readonly trouble: string | null;
  /** Something that was let go, said once, or null. */
  readonly remark: string | null;
}

export interface ProgressStore {
  readonly store: StoreApi<ProgressState>;
  /** Done when what was kept has been read. Until then changes are held in memory, and written with it. */
  readonly ready: Promise<void>;
  lesson(slug: string): LessonProgress;
  update(slug: string, change: (lesson: LessonProgress) => LessonProgress): void;
  /** Which way through the course "next" follows from now on; null for none. */
  chooseRoute(name: string | null): void;
  /** The change is made to what is kept now, so that two tabs add to each other's work. */
  changeChecklist(make: (checklist: Checklist) => Checklist): void;
  /** Keeps a run of the learner's, by the name of its scenario; the oldest goes when there are too many. */
  saveRun(scenario: string, run: KeptRun): void;
  /** Makes room. What was answered stays. */
  deleteRuns(): void;
  exported(): string;
  /** Adds what a file holds to what is here. A file that cannot be read changes nothing. */
  imported(text: string): Promise<Read>;
  /** A text that could not be read whole, as it was. */
  asideText(name: string): string | null;
  deleteAside(name: string): void;
  /** Reads again what could not be read. */
  tryAgain(): Promise<void>;
  forget(): void;
  /** Follows what other tabs of the same browser write. Returns how to stop. */
  listen(target: Pick<Window, 'addEventListener' | 'removeEventListener'>): () => void;
}

/** The day where the learner is, as 2026-03-09. */
function dayOf(ms: number): string {
  const at = new Date(ms);
  const two = (n: number) => String(n).padStart(2, '0');
  return `${at.getFullYear()}-${two(at.getMonth() + 1)}-${two(at.getDate())}`;
}

export function createProgressStore(
  cupboard: Cupboard,
  load: LoadReader = () => import('./reading'),
  now: () => number = Date.now,
): ProgressStore {
  const store = createStore<ProgressState>(() => ({
    progress: nothing,
    keeping: allWell,
    trouble: null,
    remark: null,
  }));
  const get = () => store.getState().progress;
  const keeper = new Keeper(cupboard, load, {
    get,
    set: (progress) => store.setState({ progress }),
    tell: (keeping) => store.setState({ keeping, trouble: troubleOf(keeping) }),
  });

  function change(make: (progress: Progress) => Progress, remark: () => string | null = () => null): void {
    void keeper.catchUp();
    const before = get();
    const progress = make(before);
    if (progress === before) return;
    store.setState({ progress, remark: remark() });
    keeper.write();
  }

  function changeLesson(slug: string, make: (lesson: LessonProgress) => LessonProgress): void {
    change((progress) => {
      const before = progressOf(progress, slug);
      const after = make(before);
      if (after === before) return progress;
      const at = now();
      const finishedOn = after.finishedOn ?? (after.done && !before.done ? dayOf(at) : null);
      const lesson = fitting({ ...after, at, finishedOn });
      return { ...progress, lessons: { ...progress.lessons, [slug]: lesson } };
    });
  }

  return {
    store,
    ready: keeper.catchUpWithAll(),
    lesson: (slug) => progressOf(get(), slug),
    update: changeLesson,
    chooseRoute: (name) =>
      change((progress) =>
        progress.route.name === name ? progress : { ...progress, route: { name, at: now() } },
      ),
    changeChecklist: (make) =>
      change((progress) => {
        const at = Math.max(now(), progress.checklist.at + 1);
        return { ...progress, checklist: { ...make(progress.checklist), at } };
      }),
    saveRun(scenario, run) {
      if (keeper.isFullOfRuns) return;
      let gone = 0;
      change(
        (progress) => {
          const before = own(progress.runs, scenario) ?? [];
          const kept = withRun(before, run, now());
          gone = kept.gone;
          return kept.runs === before
            ? progress
            : { ...progress, runs: { ...progress.runs, [scenario]: kept.runs } };
        },
        () => (gone > 0 ? `The lab keeps ${MOST_RUNS} runs of a scenario; the oldest was let go.` : null),
      );
    },
    deleteRuns() {
      change(
        (progress) => merge({ ...progress, runsDeleted: now() }, progress),
        () => 'Your saved runs were deleted.',
      );
    },
    exported: () => `${JSON.stringify(get())}\n`,
    async imported(text) {
      let reader: Reader;
      try {
        reader = await keeper.fetchReader();
      } catch {
        return {
          ok: false,
          why: 'What reads it could not be fetched. Reload the page and try again.',
          newer: false,
        };
      }
      await keeper.catchUpWithAll();
      const read = reader.readProgress(text);
      if (read.ok) change((mine) => merge(mine, broughtIn(read.progress, mine)));
      return read;
    },
    asideText: (name) => keeper.textOf(name),
    deleteAside: (name) => keeper.deleteAside(name),
    tryAgain: () => keeper.tryAgain(),
    forget() {
      const forgotten = Math.max(now(), get().forgotten + 1);
      keeper.clear();
      store.setState({ progress: { ...nothing, forgotten }, remark: null });
      keeper.write();
    },
    listen(target) {
      const hear = ({ key }: StorageEvent): void => {
        // A null key is a whole storage that was emptied.
        if (key === null) {
          keeper.wasCleared();
          store.setState({ progress: nothing });
        } else if (key === KEY || key === OLD_KEY) void keeper.catchUp([key]);
      };
      // A page that was put away heard nothing meanwhile.
      const back = (): void => void keeper.catchUp();
      target.addEventListener('storage', hear);
      target.addEventListener('pageshow', back);
      return () => {
        target.removeEventListener('storage', hear);
        target.removeEventListener('pageshow', back);
      };
    },
  };
}
