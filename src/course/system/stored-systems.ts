/**
 * How the progress holds systems. Each is stored as its key, a colon, and the text of its link. The key is an
 * example's id, that id with ` won` for the version that met the goal, or a random one.
 */

import { EXAMPLES, type ExampleId } from './examples';
import { decodeSystem, SystemError } from './parse-system';
import type { System } from './system';

/** An entry of the progress. Its source is null once it is deleted or replaced. */
interface StoredSystem {
  readonly id: string;
  readonly revision: number;
  readonly source: string | null;
}

export interface SavedSystem {
  readonly key: string;
  /** The id under which the progress has it. */
  readonly storedId: string;
  /** The error is for one that this release can't read. It stays in the progress. */
  readonly system: System | SystemError;
}

export const isExampleId = (key: string): key is ExampleId => Object.hasOwn(EXAMPLES, key);
export const getWinKey = (id: ExampleId): string => `${id} won`;
export const isWinKey = (key: string): boolean => key.endsWith(' won');
export const isOwnKey = (key: string): boolean => !isExampleId(key) && !isWinKey(key);

export const joinSource = (key: string, text: string): string => `${key}:${text}`;

/** The key is empty if the source has none. */
export function splitSource(source: string): { readonly key: string; readonly text: string } {
  const colon = source.indexOf(':');
  return { key: source.slice(0, Math.max(0, colon)), text: source.slice(colon + 1) };
}

export function readSystem(text: string): System | SystemError {
  try {
    return decodeSystem(text);
  } catch (error) {
    if (error instanceof SystemError) return error;
    throw error;
  }
}

/** Each edit lists all saved systems several times, and decoding one is most of that. */
const systemsByEntry = new WeakMap<StoredSystem, System | SystemError>();

function readStored(entry: StoredSystem): System | SystemError {
  const system = systemsByEntry.get(entry) ?? readSystem(splitSource(entry.source ?? '').text);
  systemsByEntry.set(entry, system);
  return system;
}

/**
 * Lists what is saved, newest first. Two tabs or an import can leave several versions with one key. The newest keeps
 * it, and each other is listed as a system of its own, so that none is lost.
 * @param stored Oldest first.
 */
export function listSaved(stored: readonly StoredSystem[]): SavedSystem[] {
  const keys = new Set<string>();
  return stored.toReversed().flatMap((entry) => {
    const { id, revision, source } = entry;
    if (source === null) return [];
    const { key } = splitSource(source);
    const isTaken = key === '' || keys.has(key);
    keys.add(key);
    if (isTaken && isWinKey(key)) return [];
    // A tab uses its id again, so the id alone may already be the key of an earlier version.
    return { key: isTaken ? `${id}-${revision}` : key, storedId: id, system: readStored(entry) };
  });
}
