/** Saves and deletes the learner's systems in their progress. */

import { encodeSystem, SystemError } from '#/course/system/parse-system';
import { joinSource, listSaved, type SavedSystem, splitSource } from '#/course/system/stored-systems';
import type { System } from '#/course/system/system';
import { getProgressStore } from '#/web/progress';
import { createDraftId } from '#/web/progress/exercise-progress';
import { type StoredDesigns, writeDesign } from '#/web/progress/stored-designs';

/** The id to which this tab saves each key. No other tab writes to it, so a merge never has to drop an edit. */
const ownIds = new Map<string, string>();

const findSaved = (stored: StoredDesigns, key: string) =>
  listSaved(stored).find((saved) => saved.key === key);

const removeVersion = (stored: StoredDesigns, saved: SavedSystem | undefined): StoredDesigns =>
  stored.map((entry) => (entry.id === saved?.storedId ? { ...entry, source: null } : entry));

/** Replaces the version that has this key, unless that can't be read: the learner has never seen it. */
export function saveSystem(key: string, system: System): void {
  getProgressStore().updateSystems((before, updatedAtMs) => {
    const replaced = findSaved(before, key);
    const stored = replaced?.system instanceof SystemError ? before : removeVersion(before, replaced);
    // If another version has replaced this tab's last one as the newest, that last one must stay.
    const isFree = (id: string | undefined): id is string =>
      stored.some((e) => e.id === id && e.source === null);
    const ownId = ownIds.get(key);
    const id = isFree(ownId) ? ownId : createDraftId();
    ownIds.set(key, id);
    return writeDesign(stored, { id, source: joinSource(key, encodeSystem(system)), updatedAtMs });
  });
}

/** Saves a system under a new key, and returns that. */
export function addSystem(system: System): string {
  const key = createDraftId();
  saveSystem(key, system);
  return key;
}

/** Deletes the version that has this key. Others keep the keys that they are listed under, or an undo would replace one. */
export function deleteSystem(key: string): void {
  getProgressStore().updateSystems((before) => {
    let stored = removeVersion(before, findSaved(before, key));
    for (const saved of listSaved(before)) {
      const entry = stored.find(({ id }) => id === saved.storedId);
      if (!entry?.source || splitSource(entry.source).key !== key) continue;
      const source = joinSource(saved.key, splitSource(entry.source).text);
      stored = writeDesign(removeVersion(stored, saved), { ...entry, id: createDraftId(), source });
    }
    return stored;
  });
}
