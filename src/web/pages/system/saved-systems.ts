/**
 * The learner's systems in their progress. Each is stored as its key, a colon, and the text of its link. The key is an
 * example's id, that id with ` won` for the version that met the goal, or a random one.
 */

import { EXAMPLES, type ExampleId } from '#/course/system/examples';
import { decodeSystem, encodeSystem, SystemError } from '#/course/system/parse-system';
import type { System } from '#/course/system/system';
import { getProgressStore } from '#/web/progress';
import { createDraftId } from '#/web/progress/exercise-progress';
import { type StoredDesigns, writeDesign } from '#/web/progress/stored-designs';

export interface SavedSystem {
  readonly key: string;
  /** The id under which the progress has it. */
  readonly storedId: string;
  /** The error is for one that this release can't read. It stays in the progress. */
  readonly system: System | SystemError;
}

export const isExampleId = (key: string): key is ExampleId => Object.hasOwn(EXAMPLES, key);
export const getWinKey = (id: ExampleId): string => `${id} won`;
const isWinKey = (key: string) => key.endsWith(' won');
export const isOwnKey = (key: string): boolean => !isExampleId(key) && !isWinKey(key);

export function readSystem(text: string): System | SystemError {
  try {
    return decodeSystem(text);
  } catch (error) {
    if (error instanceof SystemError) return error;
    throw error;
  }
}

/**
 * Lists what is saved, newest first. Two tabs or an import can leave several versions with one key. The newest keeps
 * it, and each other is listed as a system of its own, so that none is lost.
 */
export function listSaved(stored: StoredDesigns): SavedSystem[] {
  const keys = new Set<string>();
  return stored.toReversed().flatMap(({ id, source }) => {
    if (source === null) return [];
    const colon = source.indexOf(':');
    const key = source.slice(0, Math.max(0, colon));
    const isTaken = key === '' || keys.has(key);
    keys.add(key);
    return isTaken && isWinKey(key)
      ? []
      : { key: isTaken ? id : key, storedId: id, system: readSystem(source.slice(colon + 1)) };
  });
}

/** The id to which this tab saves each key. No other tab writes to it, so a merge never has to drop an edit. */
const ownIds = new Map<string, string>();

function removeVersion(stored: StoredDesigns, key: string): StoredDesigns {
  const storedId = listSaved(stored).find((saved) => saved.key === key)?.storedId;
  return stored.map((entry) => (entry.id === storedId ? { ...entry, source: null } : entry));
}

/** Replaces the version that has this key. */
export function saveSystem(key: string, system: System): void {
  getProgressStore().updateSystems((before, updatedAtMs) => {
    const stored = removeVersion(before, key);
    // If another version has replaced this tab's last one as the newest, that last one must stay.
    const isFree = (id: string | undefined): id is string =>
      stored.some((e) => e.id === id && e.source === null);
    const ownId = ownIds.get(key);
    const id = isFree(ownId) ? ownId : createDraftId();
    ownIds.set(key, id);
    return writeDesign(stored, { id, source: `${key}:${encodeSystem(system)}`, updatedAtMs });
  });
}

/** Saves a system under a new key, and returns that. */
export function addSystem(system: System): string {
  const key = createDraftId();
  saveSystem(key, system);
  return key;
}

export function deleteSystem(key: string): void {
  getProgressStore().updateSystems((stored) => removeVersion(stored, key));
}
