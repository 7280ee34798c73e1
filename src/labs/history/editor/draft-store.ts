/**
 * Saves drafts in localStorage, each under its own key, so that tabs never overwrite each other's work.
 * Unreadable data is quarantined until the user deletes it.
 */

import { createSafeStorage, type SafeStorage } from '#/storage/safe-storage';
import type { Draft } from './draft';
import { parseDraft, serializeDraft } from './draft-serialization';

/** The first draft's key. Further drafts use `faultline.history.2` and so on. */
export const STORAGE_KEY = 'faultline.history';
export const QUARANTINE_KEY = `${STORAGE_KEY}.unreadable`;
/** Holds the key that was written last. */
const LATEST_KEY = `${STORAGE_KEY}.latest`;

export const STORAGE_WARNINGS = {
  forbidden:
    'This browser does not let the lab keep anything. Your drawing lasts until you leave this page; download it to take it with you.',
  full: 'This browser has no room left to keep your drawing. It lasts until you leave this page. Download it, or delete other drawings to make room.',
  unreadable:
    'A drawing that this browser kept could not be read whole. What could be read is here, and the rest is kept as it was: download it to be safe.',
  newer:
    'This browser also keeps a drawing from a newer version of the lab. It was left as it is. Reload the page to get the newer version.',
} as const;

interface SavedDraftInfo {
  readonly key: string;
  readonly name: string;
  readonly operationCount: number;
}

/** Everything in storage besides the open draft. */
export interface SavedItems {
  readonly others: readonly SavedDraftInfo[];
  /** The keys of data that could not be fully read. */
  readonly quarantined: readonly string[];
}

export interface DraftStore {
  /** Loads the most recently saved draft, with a warning if anything was unreadable. */
  read(): { readonly draft: Draft | null; readonly warning: string | null };
  /**
   * Saves the open draft. Returns an error message, or null.
   * @param isEdited True if the user has edited it, so that it must not be replaced later.
   */
  write(draft: Draft, isEdited: boolean): string | null;
  /** The open draft's key, or null if it isn't saved yet. */
  currentKey(): string | null;
  /** Leaves the open draft saved under its key, so that the next write uses a new one. */
  detach(): void;
  listSaved(): SavedItems;
  /** Loads another saved draft, and makes its key the current one. */
  open(key: string): Draft | null;
  readRaw(name: string): string | null;
  remove(name: string): void;
  /** Returns whether another tab's write to `name` replaced the open draft. */
  isOverwritten(name: string | null): boolean;
}

const isDraftKey = (name: string): boolean => /^\.?\d*$/.test(name.slice(STORAGE_KEY.length));

/** `getStorage` may throw, as reading `window.localStorage` does when storage is blocked. */
export function createDraftStore(getStorage: () => Storage | null): DraftStore {
  const storage: SafeStorage = createSafeStorage(getStorage);
  /** The open draft's key, and the text last seen under it. */
  let currentKey: string | null = null;
  let lastText: string | null = null;
  let wasEdited = false;

  const listKeys = (): string[] => storage.keys(STORAGE_KEY).filter(isDraftKey);
  function findFreeKey(): string {
    const usedKeys = listKeys();
    for (let n = 2; ; n++) {
      const name = n === 2 && !usedKeys.includes(STORAGE_KEY) ? STORAGE_KEY : `${STORAGE_KEY}.${n}`;
      if (!usedKeys.includes(name)) return name;
    }
  }
  function setCurrent(name: string | null, text: string | null, isEdited: boolean): void {
    [currentKey, lastText, wasEdited] = [name, text, isEdited];
  }

  /** Restores quarantined drafts that this version can read. */
  function recoverQuarantined(): void {
    for (const name of storage.keys(QUARANTINE_KEY)) {
      const text = storage.read(name);
      const parsed = text === null ? null : parseDraft(text);
      if (text === null || !parsed || parsed === 'newer' || parsed.skipped > 0) continue;
      if (storage.write(findFreeKey(), text) === null) storage.remove(name);
    }
  }

  return {
    read() {
      recoverQuarantined();
      const latest = storage.read(LATEST_KEY);
      const keys = listKeys().sort((a, b) => Number(b === latest) - Number(a === latest));
      let warning: string | null = null;
      let loaded: Draft | null = null;
      for (const name of keys) {
        const text = storage.read(name) as string;
        const parsed = parseDraft(text);
        if (parsed === 'newer') warning ??= STORAGE_WARNINGS.newer;
        else if (!parsed || parsed.skipped > 0) {
          warning = STORAGE_WARNINGS.unreadable;
          const isMoved = storage.quarantine(name, QUARANTINE_KEY);
          if (!loaded && parsed) {
            loaded = parsed.draft;
            // If it couldn't be quarantined, save under a new key instead of overwriting it.
            setCurrent(isMoved ? name : null, null, true);
          }
        } else if (!loaded) {
          loaded = parsed.draft;
          setCurrent(name, text, true);
        }
      }
      return { draft: loaded, warning };
    },
    write(draft, isEdited) {
      const text = serializeDraft(draft);
      const storedText = currentKey === null ? null : storage.read(currentKey);
      // Another tab has written to this key, so use a new one.
      if (storedText !== null && storedText !== lastText) currentKey = null;
      if (text !== storedText) {
        const duplicateKey = listKeys().find((name) => name !== currentKey && storage.read(name) === text);
        if (duplicateKey !== undefined) {
          if (currentKey !== null && !wasEdited) storage.remove(currentKey);
          setCurrent(duplicateKey, text, true);
        }
      }
      const name = currentKey ?? findFreeKey();
      const warning = storage.write(name, text);
      if (warning !== null) return STORAGE_WARNINGS[warning];
      setCurrent(name, text, isEdited);
      if (storage.read(LATEST_KEY) !== name) storage.write(LATEST_KEY, name);
      return null;
    },
    currentKey: () => currentKey,
    detach: () => setCurrent(null, null, false),
    listSaved() {
      const others = listKeys().flatMap((name) => {
        const parsed = name === currentKey ? null : parseDraft(storage.read(name) ?? '');
        if (!parsed || parsed === 'newer') return [];
        return [{ key: name, name: parsed.draft.name, operationCount: parsed.draft.operations.length }];
      });
      return { others, quarantined: storage.keys(QUARANTINE_KEY) };
    },
    open(name) {
      const text = storage.read(name);
      const parsed = text === null ? null : parseDraft(text);
      if (!parsed || parsed === 'newer') return null;
      setCurrent(name, text, true);
      return parsed.draft;
    },
    readRaw: storage.read,
    remove: storage.remove,
    isOverwritten: (name) => name === currentKey && name !== null && storage.read(name) !== lastText,
  };
}
