/**
 * The learner's place in the tour, and its screens that only the tour has. Like a sandbox's rounds, they are saved
 * among the puzzles, under keys that no puzzle can have. It needs none of the tour's data, so Home can read it.
 */

import { getProgressStore, getPuzzleProgress, type Progress } from '#/web/progress';
import { saveUngradedPlay } from '#/web/progress/use-progress';

export const MAP_ID = 'map';
export const SUMMARY_ID = 'summary';

/** @param id Null for the opening. */
export const getTourPath = (id: string | null): string => (id === null ? '/tour/' : `/tour/${id}/`);

const PLACE_KEY = 'tour/last place';
export const getScreenKey = (id: string): string => `tour/${id}`;

/** Returns the id of the page that the learner saw last, which may not exist. Null before the first stop. */
export const getPlace = (progress: Progress): string | null =>
  getPuzzleProgress(progress, PLACE_KEY).moves[0] ?? null;

export const isWon = (progress: Progress, key: string): boolean =>
  getPuzzleProgress(progress, key).best !== null;

export const hasFinishedTour = (progress: Progress): boolean => isWon(progress, getScreenKey(SUMMARY_ID));

async function readProgress(): Promise<Progress> {
  const { ready, store } = getProgressStore();
  await ready;
  return store.getState().progress;
}

export async function savePlace(id: string): Promise<void> {
  if (getPlace(await readProgress()) !== id)
    saveUngradedPlay(PLACE_KEY, { moves: [id], hints: 0, best: null });
}

/** Saves a win without moves, and keeps whatever else is saved under the key. */
export async function saveWin(key: string): Promise<void> {
  const play = getPuzzleProgress(await readProgress(), key);
  if (play.best === null) saveUngradedPlay(key, { ...play, best: [] });
}
